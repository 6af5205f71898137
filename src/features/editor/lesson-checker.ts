/** Checks lessons in a worker, and terminates one that hangs. */
import { problemAt } from '../../course/lesson/problem.ts';
import CheckWorker from './check.worker.ts?worker';
import type { CheckOutcome } from './check-text.ts';
import { projectUrl } from '../../app/project/project.ts';
import { watchWorker } from '../../app/shell/workers/watch-worker.ts';

/** A check is limited by counting its work. This ends one that a project's protocol has sent into an endless loop. */
const TIMEOUT_MS = 60_000;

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
  /** Terminates the worker and reports the message, which says nothing about the lesson. */
  const giveUp = (message: string): void => {
    end();
    settle({
      lesson: undefined,
      problems: [problemAt(1, 1, message)],
      hints: [],
      claims: 0,
      isUnchecked: true,
    });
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
          onStuck: () => giveUp('The check did not finish. Close other programs, and reload the page.'),
          onUnavailable: () =>
            giveUp('The lesson checker could not be started. Check your connection, and reload the page.'),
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
