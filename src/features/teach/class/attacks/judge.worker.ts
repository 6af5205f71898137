/** Judges attacks off the projector's main thread. */
import { loadProject } from '../../../../app/project/project.ts';
import { createJudge, type JudgeRequest } from './judge.ts';

const judge = createJudge((verdicts) => self.postMessage(verdicts));

self.addEventListener('message', ({ data }: MessageEvent<JudgeRequest>) => {
  // The page learns of an error that is reported, but not of a rejection.
  loadProject()
    .then(() => judge(data))
    .catch(reportError);
});
