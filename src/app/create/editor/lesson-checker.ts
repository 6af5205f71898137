/** Checks lessons in a worker, and terminates it if a check takes too long. */
import { problemAt } from '../../../course/lesson/problem.ts';
import CheckWorker from './check.worker.ts?worker';
import type { CheckOutcome } from './check-text.ts';
import { projectUrl } from '../../parts/project/project.ts';
import { watchWorker } from '../../shell/workers/watch-worker.ts';

/** How long one check may compute without a pause, in ms. Downloads do not count. */
const TIMEOUT_MS = 8_000;

/** Checks one text at a time. */
export interface LessonChecker {
  /** Resolves to undefined if a newer request superseded this one. Never rejects. */
  readonly check: (text: string) => Promise<CheckOutcome | undefined>;
  readonly close: () => void;
}

interface PendingCheck {
  readonly done: (outcome: CheckOutcome | undefined) => void;
  readonly stopWatching: () => void;
}

/** The worker starts with the first request. */
export function createLessonChecker(timeoutMs = TIMEOUT_MS): LessonChecker {
  let worker: Worker | undefined;
  let waiting: PendingCheck | undefined;

  const settle = (outcome: CheckOutcome | undefined): void => {
    if (!waiting) return;
    waiting.stopWatching();
    const { done } = waiting;
    waiting = undefined;
    done(outcome);
  };
  const end = (): void => {
    worker?.terminate();
    worker = undefined;
  };
  /** Terminates the worker and reports the message as a problem. */
  const giveUp = (message: string, isUnchecked: boolean): void => {
    end();
    settle({ lesson: undefined, problems: [problemAt(1, 1, message)], hints: [], claims: 0, isUnchecked });
  };

  return {
    check(text) {
      // Abort the superseded check.
      if (waiting) end();
      settle(undefined);
      return new Promise((done) => {
        worker ??= new CheckWorker({ name: projectUrl() });
        const stopWatching = watchWorker(worker, {
          silenceMs: timeoutMs,
          onMessage: settle,
          onStuck: () =>
            giveUp(
              `this lesson was stopped after ${timeoutMs / 1000} seconds: it takes too long to read or to play`,
              false,
            ),
          onUnavailable: () =>
            giveUp(
              'The lesson checker could not be started. Check your connection, and reload the page.',
              true,
            ),
        });
        waiting = { done, stopWatching };
        worker.postMessage(text);
      });
    },
    close() {
      end();
      settle(undefined);
    },
  };
}
