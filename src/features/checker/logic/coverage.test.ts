import { expect, it } from 'vitest';
import type { Action } from '../../../engine/action.ts';
import { ProtocolError } from '../../../engine/fingerprint.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Fired } from '../../../engine/event.ts';
import { createCluster, type World } from '../../../engine/world.ts';
import { type Coverage, CoverageRecorder, mergeCoverage, mergeTimedCoverage } from './coverage.ts';

const recorderOf = (more = {}) =>
  new CoverageRecorder({
    options: { a: { value: 1 }, b: { value: 1 } },
    waiting: ({ now }: World) => (now === 1 ? ['C'] : []),
    ...more,
  } as unknown as Protocol);
/** The client waits at time 1 only. */
function step(recorder: CoverageRecorder, kind: Action['kind'], from = 0): Coverage {
  recorder.recordStep({ now: from } as World, { kind } as Action, { now: from + 1 } as World, [
    { node: 'C', notes: [] } as unknown as Fired,
  ]);
  return recorder.snapshot();
}
it('records clusters, the options that varied, and faults that are there from the start', () => {
  const recorder = recorderOf();
  const cluster = createCluster([
    ['A', 'process'],
    ['B', 'process'],
    ['C', 'client'],
  ]);
  const faultsAfter = (a: number, cuts: readonly number[], byzantine = {}) => {
    recorder.recordStart({ setup: { cluster, options: { a, b: 1 } }, cuts, byzantine } as unknown as World);
    return recorder.snapshot().faults;
  };
  expect([faultsAfter(1, [0]), faultsAfter(2, [0, 1]), faultsAfter(1, [0], { A: '' })]).toEqual([
    [],
    ['partition'],
    ['partition', 'byzantine'],
  ]);
  expect(recorder.snapshot().clusters).toEqual(['2 processes and 1 client']);
  expect(recorder.snapshot().options).toEqual({ a: ['1', '2'] });
});

it('counts a chosen delivery as reordering and loss, except in rounds', () => {
  expect(step(recorderOf(), 'deliver').faults).toEqual(['reordering', 'loss']);
  expect(step(recorderOf({ inRounds: true }), 'deliver').faults).toEqual([]);
});

it('counts a request as completed once its wait ends without a fault', () => {
  const recorder = recorderOf();
  expect(step(recorder, 'fire', 5)).toMatchObject({ requested: false, completed: false });
  expect(step(recorder, 'command')).toMatchObject({ requested: true, completed: false });
  expect(step(recorder, 'crash', 1).completed).toBe(false);
  expect([step(recorder, 'deliver', 1).completed, step(recorder, 'fire', 5).completed]).toEqual([true, true]);
  expect(step(recorderOf({ waiting: undefined }), 'deliver').completed).toBeNull();
});

it('keeps the first error that a switch explains, and rethrows any other', () => {
  const recorder = recorderOf();
  expect(() => recorder.recordError(new Error('bug'), { off: [] })).toThrow('bug');
  expect(() => recorder.recordError(new ProtocolError('invalid'), { off: ['A'] })).toThrow('invalid');
  for (const text of ['first', 'second']) recorder.recordError(new Error(text), { off: ['A'] });
  expect(recorder.snapshot().error).toBe('first');
});

it('merges what two searches explored', () => {
  const a: Coverage = {
    clusters: ['x'],
    options: { a: ['1'] },
    faults: ['crash'],
    completed: true,
    requested: true,
    error: 'e',
  };
  const b: Coverage = {
    clusters: ['x', 'y'],
    options: { a: ['2'], b: ['3'] },
    faults: ['loss'],
    completed: false,
    requested: false,
    error: null,
  };
  const both = { clusters: ['x', 'y'], options: { a: ['1', '2'], b: ['3'] } };
  expect(mergeCoverage(a, b)).toEqual({ ...a, ...both, faults: ['loss', 'crash'] });
  expect(mergeCoverage(b, a)).toMatchObject({ completed: true, requested: true, error: 'e' });
  expect(
    mergeTimedCoverage(
      { ...a, runs: 2, unreported: 1, progress: ['p'], safety: undefined },
      { ...b, runs: 3, unreported: 6, progress: ['q'], safety: undefined },
    ),
  ).toEqual({ ...both, runs: 5, unreported: 7, progress: ['p', 'q'] });
});
