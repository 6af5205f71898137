/** Checks lessons in a worker, and terminates it if a check takes too long. */
import { problemAt } from '../../../course/lesson/problem.ts';
import type { CheckRequest, CheckResponse } from './check-messages.ts';
import CheckWorker from './check.worker.ts?worker';
import type { CheckOutcome } from './check-text.ts';
import { projectUrl } from '../../parts/project/project.ts';

/** The timeout for one check, in ms. */
const TIMEOUT_MS = 8_000;

/** Checks one text at a time. */
export interface LessonChecker {
  /** Resolves to undefined if a newer request superseded this one. Never rejects. */
  readonly check: (text: string) => Promise<CheckOutcome | undefined>;
  readonly close: () => void;
}

interface Loading {
  readonly id: number;
  readonly done: (outcome: CheckOutcome | undefined) => void;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** The worker starts with the first request. */
export function createLessonChecker(timeoutMs = TIMEOUT_MS): LessonChecker {
  let worker: Worker | undefined;
  let waiting: Loading | undefined;
  let count = 0;

  const settle = (outcome: CheckOutcome | undefined): void => {
    if (!waiting) return;
    clearTimeout(waiting.timer);
    const { done } = waiting;
    waiting = undefined;
    done(outcome);
  };
  const end = (): void => {
    worker?.terminate();
    worker = undefined;
  };
  /** Terminates the worker and reports the message as a problem. */
  const giveUp = (message: string): void => {
    end();
    settle({ lesson: undefined, problems: [problemAt(1, 1, message)], hints: [], claims: 0 });
  };
  const begin = (): Worker => {
    const begun = new CheckWorker({ name: projectUrl() });
    begun.addEventListener('message', ({ data }: MessageEvent<CheckResponse>) => {
      if (waiting?.id === data.id) settle(data.outcome);
    });
    begun.addEventListener('error', () =>
      giveUp('The lesson checker could not be started. Reload the page to try again.'),
    );
    return begun;
  };

  return {
    check(text) {
      // Abort the superseded check.
      if (waiting) end();
      settle(undefined);
      count++;
      const id = count;
      return new Promise((done) => {
        const timer = setTimeout(
          () =>
            giveUp(
              `this lesson was stopped after ${timeoutMs / 1000} seconds: it takes too long to read or to play`,
            ),
          timeoutMs,
        );
        waiting = { id, done, timer };
        worker ??= begin();
        worker.postMessage({ id, text } satisfies CheckRequest);
      });
    },
    close() {
      end();
      settle(undefined);
    },
  };
}
