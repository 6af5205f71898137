/** A sample of verdicts.test.ts: the scripted tests alone, without the model checker and the sandbox. */
import { expect, it } from 'vitest';
import { type TestReport, testStage } from '../../src/exercise/testing/run-tests.ts';
import { nativeProgram, references, wrongPrograms } from './sample-programs.ts';

function scriptedVerdict({ exercise, source, stage }: (typeof references)[number]): TestReport {
  const stages = exercise.stages.map((one) => ({
    ...one,
    tests: one.tests.filter(({ kind }) => kind !== 'search'),
  }));
  return testStage({ ...exercise, stages }, nativeProgram(source), stage, {
    skipsEarlier: true,
    effort: 0.1,
  });
}

it.each(references)('the reference $name passes every scenario', (reference) => {
  expect(new Set(scriptedVerdict(reference).rows.map(({ status }) => status))).toEqual(new Set(['passed']));
});

const checkOf = ({ exercise, stage, caughtBy }: (typeof wrongPrograms)[number]) =>
  `${caughtBy} in stage ${stage} of ${exercise.id}`;

// Only the sandbox turns an exception into the violation RUNS.
it.each([...new Set(wrongPrograms.filter(({ caughtBy }) => caughtBy !== 'RUNS').map(checkOf))])(
  '%s fails a wrong program',
  (check) => {
    const caught = wrongPrograms
      .filter((wrong) => checkOf(wrong) === check)
      .find((wrong) => {
        const { failure } = scriptedVerdict(wrong);
        return (failure?.property ?? failure?.test) === wrong.caughtBy;
      });
    expect(caught).toBeDefined();
  },
);
