/** What the tests of an exercise found in one file, as plain data. */
import type { FailureCause } from '../logic/testing/failure.ts';

export interface Job {
  readonly source: string;
  readonly exercise: string;
  /** The stages up to this one are tested. */
  readonly stages: number;
  readonly seed: number;
  /** The limit on processor time. */
  readonly seconds: number;
}

export interface TestResult {
  /** Counted from 1. */
  readonly stage: number;
  readonly id: string;
  readonly title: string;
  readonly status: 'passed' | 'failed' | 'skipped' | 'not run';
  readonly message?: string | undefined;
  readonly line?: number | undefined;
  readonly wrongStep?: FailureCause | undefined;
  /** The violation that the run reached, in a sentence. */
  readonly harm?: string | undefined;
  /** The failing run, in lines. Only a file's first failure has it. */
  readonly run?: readonly string[] | undefined;
}

/** Why not every test ran. */
export interface Interruption {
  /** `invalid`: the file could not be tested at all. `stopped`: its process exceeded a limit. */
  readonly status: 'invalid' | 'stopped';
  readonly message: string;
  readonly line?: number | undefined;
}

export interface FileResults {
  /** The tests that ran to their end. */
  readonly tests: readonly TestResult[];
  readonly interruption?: Interruption | undefined;
  /** A sentence, if the file is close to a reference solution. */
  readonly resemblance?: string | undefined;
}

/** Each is reported as soon as it is known, so that it outlives the file's process. */
export type PartialResult = { readonly test: TestResult } | { readonly resemblance: string };

export const invalid = (message: string): FileResults => ({
  tests: [],
  interruption: { status: 'invalid', message },
});

export const outOfTime = ({ seconds }: Job): Interruption => ({
  status: 'stopped',
  message: `The tests took more than ${seconds} s. Look for a slow handler, or raise --seconds.`,
});
