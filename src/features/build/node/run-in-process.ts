/** Tests a file in a process of its own, so that nothing it does can affect another file's result. */
import { fork } from 'node:child_process';
import {
  type FileResults,
  type Interruption,
  type Job,
  outOfTime,
  type PartialResult,
  type TestResult,
} from './result.ts';
import { packagePath } from '../../../node/files/package-path.ts';

/** The limit on the process's JavaScript heap, which holds the simulated runs. */
const HEAP_MB = 512;

/** A process that is stuck cannot watch its processor time, so it is also ended by the clock. */
const clockSeconds = ({ seconds }: Job): number => Math.min(seconds * 3 + 10, 1e6);

export interface ProcessOptions {
  readonly onTest?: (test: TestResult) => void;
  /** The bundle of stages.process.ts. */
  readonly script?: string;
  readonly heapMb?: number;
}

/** Never rejects: whatever goes wrong is the result. */
export function runInProcess(
  job: Job,
  { onTest, script = packagePath('lib/stages.process.js'), heapMb = HEAP_MB }: ProcessOptions = {},
): Promise<FileResults> {
  return new Promise((resolve) => {
    const child = fork(script, {
      execArgv: [`--max-old-space-size=${heapMb}`],
      env: {},
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    const tests: TestResult[] = [];
    let resemblance: string | undefined;
    let isOutOfMemory = false;
    const finish = (interruption: Interruption | undefined): void => {
      clearTimeout(timer);
      child.kill('SIGKILL');
      resolve({ tests, interruption, resemblance });
    };
    const stop = (message: string): void => finish({ status: 'stopped', message });
    const timer = setTimeout(() => finish(outOfTime(job)), clockSeconds(job) * 1000);
    child.stderr?.on('data', (text) => (isOutOfMemory ||= String(text).includes('out of memory')));
    child.on('message', (message: PartialResult | Pick<FileResults, 'interruption'>) => {
      if ('test' in message) {
        tests.push(message.test);
        onTest?.(message.test);
      } else if ('resemblance' in message) resemblance = message.resemblance;
      else finish(message.interruption);
    });
    child.on('error', ({ message }) => stop(`The process for this file failed: ${message}`));
    child.on('close', (code, signal) =>
      stop(
        isOutOfMemory
          ? `The tests needed more than ${heapMb} MB. Look for a state or a message that keeps growing.`
          : `The process for this file ended early (${signal ?? `exit code ${code}`}). Check the file again on its own.`,
      ),
    );
    child.send(job);
  });
}
