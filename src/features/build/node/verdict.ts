/** Turns the results of a file's tests into its points. docs/reference/grading.md states the rule. */
import { plural } from '../../../engine/words.ts';
import type { Stage } from '../logic/exercise.ts';
import type { FileResults, Interruption, TestResult } from './result.ts';

/** The message, line and run belong to the first thing that went wrong. */
export interface FileVerdict extends Pick<TestResult, 'message' | 'line' | 'run'> {
  readonly status: 'passed' | 'failed' | Interruption['status'];
  /** How many stages came before the first that failed or was cut short. */
  readonly passed: number;
  /** The title of the first test that failed. */
  readonly test: string | undefined;
  /** The tests that were skipped in the stages that it passed. */
  readonly skipped: readonly TestResult[];
  /** Every test of the stages, whether it ran or not. */
  readonly tests: readonly (TestResult & { readonly points: number })[];
  readonly points: number;
  /** What a lecturer should know before using the points. */
  readonly notes: readonly string[];
}

/**
 * Code that does nothing violates no safety property, so it passes searches and some schedules. Only a timed scenario
 * shows that a stage has been written, and no stage can work without the first.
 */
function stagesThatCount(stages: readonly Stage[], results: readonly TestResult[]): number {
  const hasPassed = (id: string): boolean => results.some((one) => one.id === id && one.status === 'passed');
  const working = stages.map(({ tests }) => tests.some(({ id, kind }) => kind === 'timed' && hasPassed(id)));
  return working[0] ? working.lastIndexOf(true) + 1 : 0;
}

/** `stages` are those that were to be tested. */
export function verdictOf(
  stages: readonly Stage[],
  { tests: results, interruption, resemblance }: FileResults,
): FileVerdict {
  const counted = stagesThatCount(stages, results);
  const tests = stages.flatMap((stage, i) =>
    stage.tests.map(({ id, title }) => {
      const result = results.find((one) => one.id === id) ?? { stage: i + 1, id, title, status: 'not run' };
      return { ...result, points: result.status === 'passed' && i < counted ? 1 : 0 };
    }),
  );
  const failure = results.find(({ status }) => status === 'failed');
  const unfinished = tests.filter(({ status }) => status === 'not run');
  const passed = ((failure ?? unfinished[0])?.stage ?? stages.length + 1) - 1;
  const uncounted = tests.filter(({ status, points }) => status === 'passed' && points === 0).length;
  const notes = [
    failure && interruption && `${plural(unfinished.length, 'test')} did not run. ${interruption.message}`,
    uncounted > 0 &&
      `${plural(uncounted, 'passed test')} earned no point, because no timed scenario passes ${counted > 0 ? `after stage ${counted}` : 'in stage 1'}.`,
    resemblance,
  ];
  return {
    status: failure ? 'failed' : (interruption?.status ?? 'passed'),
    passed,
    test: failure?.title,
    message: (failure ?? interruption)?.message,
    line: (failure ?? interruption)?.line,
    run: failure?.run,
    skipped: tests.filter(({ stage, status }) => status === 'skipped' && stage <= passed),
    tests,
    points: tests.reduce((sum, { points }) => sum + points, 0),
    notes: notes.filter((note) => typeof note === 'string'),
  };
}
