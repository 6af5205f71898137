/** Starts and stops the tests of a stage, each run in a worker of its own. */
import { useEffect, useRef, useState } from 'react';
import type { CodeMistake } from '../../../../api/handlers/types.ts';
import type { BuildExercise } from '../../../../course/exercise/exercise.ts';
import type { Failure } from '../../../../course/exercise/testing/failure.ts';
import type { TestReport } from '../../../../course/exercise/testing/run-tests.ts';
import { useStableCallback } from '../../../../views/shared/drawing/memo.ts';
import type { TestRequest, TestResponse } from './test-messages.ts';
import TestWorker from './test.worker.ts?worker';

/** A worker that has been silent for this long is stuck in something that the interpreter cannot interrupt. */
const SILENCE_MS = 45_000;

/** How many times as long a longer search is. */
const LONGER = 8;

export interface TestRun {
  /** The code that is or was tested. */
  readonly code: string;
  /** `partial`: no test failed, but some were skipped. */
  readonly status: 'running' | 'stopped' | 'passed' | 'partial' | 'failed';
  readonly report?: TestReport | undefined;
  /** Why the code could not be tested at all. */
  readonly mistake?: CodeMistake;
}

export interface Tests {
  readonly run: TestRun | undefined;
  readonly start: (code: string, isLonger?: boolean) => void;
  readonly stop: () => void;
}

const statusOf = ({ failure, skipped }: TestReport): TestRun['status'] =>
  failure ? 'failed' : skipped.length > 0 ? 'partial' : 'passed';

export function useTests(exercise: BuildExercise, stage: number, onEnd: (run: TestRun) => void): Tests {
  const [run, setRun] = useState<TestRun>();
  const cancel = useRef(() => {});
  const previous = useRef<Failure>(undefined);
  const longerRuns = useRef(0);
  useEffect(() => () => cancel.current(), []);
  const ended = useStableCallback(onEnd);

  const start = useStableCallback((code: string, isLonger?: boolean) => {
    cancel.current();
    const worker = new TestWorker();
    const end = (result: Omit<TestRun, 'code'>): void => {
      cancel.current();
      if (result.report) previous.current = result.report.failure;
      setRun({ code, ...result });
      ended({ code, ...result });
    };
    const giveUp = (says: string): void => end({ status: 'failed', mistake: { says } });
    const watch = () =>
      setTimeout(
        () =>
          giveUp(
            `One step took more than ${SILENCE_MS / 1000} s, so the tests were stopped. Look for a very large array or string.`,
          ),
        SILENCE_MS,
      );
    let timer = watch();
    const listening = new AbortController();
    cancel.current = () => {
      clearTimeout(timer);
      listening.abort();
      worker.terminate();
    };
    const onMessage = ({ data }: MessageEvent<TestResponse>): void => {
      clearTimeout(timer);
      timer = watch();
      if ('mistake' in data) end({ status: 'failed', mistake: data.mistake });
      else if (data.isDone) end({ status: statusOf(data.report), report: data.report });
      else setRun({ code, status: 'running', report: data.report });
    };
    const { signal } = listening;
    worker.addEventListener('message', onMessage, { signal });
    worker.addEventListener(
      'error',
      () => giveUp('The tests could not be started. Reload the page to try again. Your code is saved.'),
      { signal },
    );
    const options = {
      previous: previous.current,
      ...(isLonger && { seed: 1 + ++longerRuns.current, effort: LONGER }),
    };
    worker.postMessage({ exercise: exercise.id, stage, code, options } satisfies TestRequest);
    setRun({ code, status: 'running' });
  });

  const stop = (): void => {
    cancel.current();
    setRun((now) => now && { ...now, status: 'stopped' });
  };
  return { run, start, stop };
}
