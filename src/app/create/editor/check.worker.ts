/** Checks lessons off the main thread, so that no input can block the page. */
import { messageOf } from '../../../engine/words.ts';
import { problemAt } from '../../../course/lesson/problem.ts';
import type { CheckRequest, CheckResponse } from './check-messages.ts';
import { type CheckOutcome, checkText } from './check-text.ts';
import { loadProject } from '../../parts/project/project.ts';

self.addEventListener('message', ({ data }: MessageEvent<CheckRequest>) => {
  const { id, text } = data;
  void loadProject()
    .then(() => checkText(text, () => performance.now()))
    .catch((error: unknown): CheckOutcome => ({
      lesson: undefined,
      problems: [problemAt(1, 1, `this lesson cannot be read: ${messageOf(error)}`)],
      hints: [],
      claims: 0,
    }))
    .then((outcome) => self.postMessage({ id, outcome } satisfies CheckResponse));
});
