// @slow
/** The exercises' tests catch every wrong program, and pass every correct one. */
import { describe, expect, it } from 'vitest';
import { containedProgram } from '../../src/exercise/sandbox/contained-program.ts';
import { wasmEngine } from '../../src/exercise/sandbox/wasm-engine.ts';
import { runOf } from '../../src/exercise/testing/failure.ts';
import { type TestReport, testStage } from '../../src/exercise/testing/run-tests.ts';
import { designs, nativeProgram, references, wrongPrograms } from './sample-programs.ts';

const stages = designs.flatMap((design) =>
  design.exercise.stages.map((_, i) => ({ ...design, stage: i + 1 })),
);

const unfinished = ({ rows, failure }: TestReport): readonly string[] =>
  rows
    .filter(({ status }) => status !== 'passed')
    .map(({ id, status }) => `${id}: ${failure?.says ?? status}`);

describe('the tests of a stage', { timeout: 300_000 }, () => {
  it.each(wrongPrograms)('catch $name', async ({ exercise, source, stage, caughtBy }) => {
    const program = await containedProgram(source, wasmEngine);
    const { failure } = testStage(exercise, program, stage, { skipsEarlier: true });
    expect(failure?.property ?? failure?.test).toBe(caughtBy);
    const { moments } = runOf(exercise.protocol(program, stage), failure!).branch;
    expect(moments.at(-1)!.broken[0]?.property).toBe(failure!.property);
    expect(moments[failure!.focus]).toBeDefined();
  });

  it.each(references)('pass the reference $name', ({ exercise, source, stage }) => {
    expect(unfinished(testStage(exercise, nativeProgram(source), stage))).toEqual([]);
  });

  it.each(stages)('pass the finished $name at stage $stage', async ({ exercise, source, stage }) => {
    const program = await containedProgram(source, wasmEngine);
    expect(unfinished(testStage(exercise, program, stage, { skipsEarlier: true, effort: 0.2 }))).toEqual([]);
  });
});
