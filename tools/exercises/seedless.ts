/** The runs of a stage that ignore the seed, outside the interpreter. What they catch is caught with every seed. */
import type { Failure } from '../../src/features/build/logic/testing/failure.ts';
import {
  type TestOptions,
  type TestReport,
  testStage,
} from '../../src/features/build/logic/testing/run-tests.ts';
import { nativeProgram, type SampleProgram } from './sample-programs.ts';

type Staged = SampleProgram & { readonly stage: number };

export const seedlessReport = ({ exercise, source, stage }: Staged, options?: TestOptions): TestReport =>
  testStage(exercise, nativeProgram(source), stage, {
    skipsEarlier: true,
    effort: 0,
    needsNoRun: true,
    ...options,
  });

/** The exercise without its large schedules, which take most of the time. */
export const withSmallSizes = <P extends SampleProgram>(program: P): P => ({
  ...program,
  exercise: {
    ...program.exercise,
    stages: program.exercise.stages.map((stage) => ({
      ...stage,
      tests: stage.tests.map((test) => ({ ...test, large: {} })),
    })),
  },
});

/** What a mistake's `caughtBy` names. */
export const checkThatFailed = (failure: Failure | undefined): string | undefined =>
  failure?.wrong?.lemma ?? failure?.property ?? failure?.test;

/** The designs in which a mistake is not caught. The test that caught it in the reference is tried first. */
export const designsThatPass = (
  programs: readonly (Staged & { readonly design: string })[],
  likely: string,
): readonly string[] =>
  programs
    .filter((varied) => !seedlessReport(varied, { only: likely }).failure && !seedlessReport(varied).failure)
    .map(({ design }) => design);
