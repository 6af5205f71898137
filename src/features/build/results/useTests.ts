/** Starts and stops the tests of a stage, each run in a worker of its own. */
import { useEffect, useRef, useState } from 'react';
import type { CodeMistake } from '../../../api/handlers/types.ts';
import type { BuildExercise } from '../logic/exercise.ts';
import type { Failure } from '../logic/testing/failure.ts';
import type { TestReport } from '../logic/testing/run-tests.ts';
import { useStableCallback } from '../../../views/shared/drawing/memo.ts';
import { watchWorker } from '../../../app/shell/workers/watch-worker.ts';
import type { TestRequest, TestResponse } from './test-messages.ts';
import TestWorker from './test.worker.ts?worker';

/** A worker that has been silent for this long is stuck in something that the interpreter cannot interrupt. */
const SILENCE_MS = 45_000;

const STUCK: CodeMistake = {
  says: `One step took more than ${SILENCE_MS / 1000} s, so the tests were stopped. Look for a very large array or string.`,
};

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
  /** Why the tests stopped without a verdict, unless the student stopped them. */
  readonly interruption?: string;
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
    const interrupt = (what: string): void => {
      cancel.current();
      const interruption = `${what}. Check your connection, and reload the page to try again. Your code is saved.`;
      setRun({ code, status: 'stopped', interruption });
    };
    const stopWatching = watchWorker<TestResponse>(worker, {
      silenceMs: SILENCE_MS,
      onMessage(data) {
        if ('error' in data) interrupt(`The tests could not finish (${data.error})`);
        else if ('mistake' in data) end({ status: 'failed', mistake: data.mistake });
        else if (data.isDone) end({ status: statusOf(data.report), report: data.report });
        else setRun({ code, status: 'running', report: data.report });
      },
      onStuck: () => end({ status: 'failed', mistake: STUCK }),
      onUnavailable: () => interrupt('The tests could not be started'),
    });
    cancel.current = () => {
      stopWatching();
      worker.terminate();
    };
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
