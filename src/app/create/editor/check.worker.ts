/** Checks lessons off the main thread, so that no input can block the page. */
import { messageOf } from '../../../engine/words.ts';
import { problemAt } from '../../../course/lesson/problem.ts';
import { type CheckOutcome, checkText } from './check-text.ts';
import { loadProject } from '../../parts/project/project.ts';

export interface CheckRequest {
  readonly id: number;
  readonly text: string;
}

export interface CheckResponse {
  readonly id: number;
  readonly outcome: CheckOutcome;
}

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
