/** Checks lessons off the main thread, so that no input can block the page. */
import { messageOf } from '../../engine/words.ts';
import { problemAt } from '../../course/lesson/problem.ts';
import { type CheckOutcome, checkText } from './check-text.ts';
import { loadProject } from '../../app/project/project.ts';
import { withHeartbeat } from '../../app/shell/workers/heartbeat.ts';

self.addEventListener('message', ({ data: text }: MessageEvent<string>) => {
  void withHeartbeat(() => loadProject().then(() => checkText(text)))
    .catch((error: unknown): CheckOutcome => ({
      lesson: undefined,
      problems: [problemAt(1, 1, `this lesson cannot be read: ${messageOf(error)}`)],
      hints: [],
      claims: 0,
      isUnchecked: true,
    }))
    .then((outcome) => self.postMessage(outcome));
});
