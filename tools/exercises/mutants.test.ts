// @module-tag slow
/** Every guard and effect of a reference solution has a check that fails without it, whatever the seed. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import type { BuildExercise } from '../../src/features/build/logic/exercise.ts';
import { paxos } from '../../src/features/build/logic/paxos/paxos.ts';
import { raft } from '../../src/features/build/logic/raft/raft.ts';
import { containedProgram } from '../../src/features/build/logic/sandbox/contained-program.ts';
import { wasmEngine } from '../../src/features/build/logic/sandbox/wasm-engine.ts';
import { testStage } from '../../src/features/build/logic/testing/run-tests.ts';
import { type Mutant, mutantsOf } from './mutants.ts';
import { nativeProgram } from './sample-programs.ts';
import { withSmallSizes } from './seedless.ts';
import { HARMLESS, NEEDED_FROM } from './surviving-mutants.ts';

/** Whether one of these stages fails it, in the runs that ignore the seed. */
async function fails(
  exercise: BuildExercise,
  { source, mayLoop }: Mutant,
  stages: readonly number[],
): Promise<boolean> {
  const program = mayLoop ? await containedProgram(source, wasmEngine) : nativeProgram(source);
  const options = { skipsEarlier: true, effort: 0, needsNoRun: true };
  return stages.some((stage) => testStage(exercise, program, stage, options).failure);
}

/** The stages up to `last`, beginning with the one that is likely to fail. */
const upTo = (last: number, likely = last): readonly number[] => [
  ...new Set([likely, ...Array.from({ length: last }, (_, i) => i + 1)]),
];

describe.each([raft, paxos])('the mutants of $name', { timeout: 600_000 }, (whole) => {
  const { exercise } = withSmallSizes({ name: '', exercise: whole, source: '' });
  const byStage = exercise.stages.map(
    ({ reference }) => new Map(mutantsOf(reference).map((one) => [one.name, one])),
  );
  const names = [...new Set(byStage.flatMap((mutants) => [...mutants.keys()]))];
  const [harmless, neededFrom] = [HARMLESS[exercise.id]!, NEEDED_FROM[exercise.id]!];

  it('include all that are listed', () => {
    expect(names).toEqual(expect.arrayContaining(Object.keys({ ...harmless, ...neededFrom })));
  });

  it.each(names)('%s', async (name) => {
    const first = neededFrom[name] ?? byStage.findIndex((mutants) => mutants.has(name)) + 1;
    const last = byStage.findLastIndex((mutants) => mutants.has(name)) + 1;
    const isWrong = !(name in harmless);
    expect(await fails(exercise, byStage[last - 1]!.get(name)!, upTo(last, first)), `in stage ${last}`).toBe(
      isWrong,
    );
    if (isWrong && first < last)
      expect(await fails(exercise, byStage[first - 1]!.get(name)!, upTo(first)), `in stage ${first}`).toBe(
        true,
      );
  });
});
