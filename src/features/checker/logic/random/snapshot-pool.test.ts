import { expect, it } from 'vitest';
import { Rng } from '../rng.ts';
import { SnapshotPool } from './snapshot-pool.ts';
import type { Snapshot } from './trace.ts';

const at = (index: number) => ({ moment: { index } }) as Snapshot;
function firstPick(
  favored: 'rare' | 'early',
  ...filed: readonly (readonly [situation: number, priority: number, index: number])[]
) {
  const pool = new SnapshotPool(new Rng(1));
  for (const [situation, priority, index] of filed) pool.file(situation, priority, at(index));
  return pool.pick(favored)?.moment.index;
}
it('favors high priority and rarity, or else brevity', () => {
  expect(firstPick('rare')).toBeUndefined();
  expect(firstPick('rare', [1, 1, 5], [2, 9, 6])).toBe(6);
  expect(firstPick('rare', [1, 1, 5], [1, 1, 5], [1, 1, 5], [2, 1, 6])).toBe(6);
  expect(firstPick('early', [1, 1, 5], [2, 9, 6])).toBe(5);
});

it('takes turns between situations, and drops a long way to a known one', () => {
  const pool = new SnapshotPool(new Rng(1));
  pool.file(1, 1, at(10));
  pool.file(1, 1, at(26));
  pool.file(2, 1, at(11));
  expect(new Set(Array.from({ length: 30 }, () => pool.pick('early')!.moment.index))).toEqual(
    new Set([10, 11]),
  );
});
