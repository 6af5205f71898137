// @module-tag slow
/** The exercises' tests catch every wrong program with any seed, and pass every correct one. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { STAGE } from '../../src/features/build/logic/raft/state.ts';
import { containedProgram } from '../../src/features/build/logic/sandbox/contained-program.ts';
import { wasmEngine } from '../../src/features/build/logic/sandbox/wasm-engine.ts';
import { runOf } from '../../src/features/build/logic/testing/failure.ts';
import { type TestReport, testStage } from '../../src/features/build/logic/testing/run-tests.ts';
import { MASKED_IN } from './masked-mistakes.ts';
import { checkThatFailed, designsThatPass, seedlessReport, withSmallSizes } from './seedless.ts';
import {
  designs,
  inEachDesign,
  nativeProgram,
  references,
  strainedDesigns,
  wrongPrograms,
  wrongSubmissions,
  wrongWhenLarge,
} from './sample-programs.ts';

const unfinished = ({ rows, failure }: TestReport): readonly string[] =>
  rows
    .filter(({ status }) => status !== 'passed')
    .map(({ id, status }) => `${id}: ${failure?.says ?? status}`);

describe('the tests of a stage', { timeout: 600_000 }, () => {
  it.each(wrongPrograms)('catch $name, also in other designs', (wrong) => {
    const { exercise, source, stage, caughtBy, name } = wrong;
    const failure = seedlessReport(wrong, { needsNoRun: false }).failure!;
    expect(checkThatFailed(failure)).toBe(caughtBy);
    const { moments } = runOf(exercise.protocol(nativeProgram(source), stage), failure).branch;
    expect(moments.at(-1)!.broken[0]?.property).toBe(failure.property);
    expect(moments[failure.focus]).toBeDefined();
    expect(failure.steps.length).toBeLessThan(failure.wrong ? 40 : 100);
    const designs = inEachDesign(wrong).filter(({ design }) => !MASKED_IN[name]?.includes(design));
    expect(designsThatPass(designs.map(withSmallSizes), failure.test)).toEqual([]);
  });

  it.each(wrongWhenLarge)('catch $name, which needs large numbers', (wrong) => {
    const { exercise, source, stage, caughtBy } = wrong;
    const failure = seedlessReport(wrong, { needsNoRun: false }).failure!;
    expect(checkThatFailed(failure)).toBe(caughtBy);
    const { moments } = runOf(exercise.protocol(nativeProgram(source), stage), failure).branch;
    expect(moments.at(-1)!.broken[0]?.property).toBe(failure.property);
    expect(moments[failure.focus]).toBeDefined();
  });

  // The benchmark's part `large` plays every stage of these, and of the reference in each design.
  it.each(strainedDesigns)('pass $name', (design) => {
    const stage = Math.min(design.exercise.stages.length, STAGE.commitment);
    expect(unfinished(seedlessReport({ ...design, stage }))).toEqual([]);
  });

  it.each(wrongSubmissions)(
    'catch $name in the interpreter',
    async ({ exercise, source, stage, caughtBy }) => {
      const program = await containedProgram(source, wasmEngine);
      const { failure } = testStage(exercise, program, stage, { skipsEarlier: true, effort: 0 });
      expect(checkThatFailed(failure)).toBe(caughtBy);
      expect(failure!.steps.length).toBeLessThan(70);
    },
  );

  it.each(references)('pass the reference $name in each design', (reference) => {
    const { exercise, source, stage } = reference;
    expect(unfinished(testStage(exercise, nativeProgram(source), stage))).toEqual([]);
    for (const varied of inEachDesign(reference)) {
      expect(varied.source, varied.design).not.toBe(source);
      expect(unfinished(seedlessReport(withSmallSizes(varied))), varied.design).toEqual([]);
    }
  });

  it.each(designs)('pass the finished $name', (design) => {
    // These differ little from the reference in how they treat a long log. The benchmark's part `large` plays them too.
    const { exercise, source } = /reference|ok-/.test(design.name) ? withSmallSizes(design) : design;
    const program = nativeProgram(source);
    for (let stage = 1; stage <= exercise.stages.length; stage++)
      expect(unfinished(testStage(exercise, program, stage, { skipsEarlier: true, effort: 0.2 }))).toEqual(
        [],
      );
  });
});
