import { describe, expect, it } from 'vitest';
import {
  disjointPair,
  availability,
  fano,
  grid,
  load,
  majority,
  disjointPairs,
  setOf,
  sizeOf,
  survives,
  tree,
  weighted,
} from './quorums.ts';

/** Smallest and largest quorum, resilience, load, and availability at failure rates of 10, 20 and 30%. */
const measured = (quorums: readonly number[], n: number) => {
  const sizes = quorums.map(sizeOf);
  return [
    Math.min(...sizes),
    Math.max(...sizes),
    survives(quorums, n),
    Number(load(quorums, n).toFixed(6)),
    ...[0.1, 0.2, 0.3].map((down) => Number(availability(quorums, n, down).toFixed(6))),
  ];
};
const part = (a: number, b: number): number => Number((a / b).toFixed(6));

describe('a quorum system', () => {
  it.each([
    ['majority of 3', majority(3), 3, [2, 2, 1, part(2, 3), 0.972, 0.896, 0.784]],
    ['majority of 4', majority(4), 4, [3, 3, 1, 0.75, 0.9477, 0.8192, 0.6517]],
    ['majority of 5', majority(5), 5, [3, 3, 2, 0.6, 0.99144, 0.94208, 0.83692]],
    ['majority of 7', majority(7), 7, [4, 4, 3, part(4, 7), 0.997272, 0.966656, 0.873964]],
    ['majority of 9', majority(9), 9, [5, 5, 4, part(5, 9), 0.999109, 0.980419, 0.901191]],
    ['votes 3 1 1 1 1', weighted([3, 1, 1, 1, 1]), 5, [2, 4, 1, part(4, 7), 0.96552, 0.88064, 0.76636]],
    ['votes 2 1 1', weighted([2, 1, 1]), 3, [2, 2, 0, 1, 0.891, 0.768, 0.637]],
    ['votes 2 1 1 1', weighted([2, 1, 1, 1]), 4, [2, 3, 1, 0.6, 0.972, 0.896, 0.784]],
    ['votes 3 2 2 1 1', weighted([3, 2, 2, 1, 1]), 5, [2, 3, 1, part(5, 9), 0.97848, 0.91136, 0.80164]],
    ['a row and a column of 9', grid(9), 9, [5, 5, 2, part(5, 9), 0.966691, 0.818414, 0.589438]],
  ])('%s has its known metrics', (_, quorums, n, known) => {
    expect(measured(quorums, n)).toEqual(known);
  });

  it('has a load of 3/7 on the Fano plane', () => {
    expect(disjointPair(fano())).toBeUndefined();
    expect(load(fano(), 7)).toBeCloseTo(3 / 7);
    expect(survives(fano(), 7)).toBe(2);
  });

  it('of every preset and size intersects', () => {
    for (let n = 3; n <= 9; n++)
      for (const quorums of [majority(n), grid(n), tree(n)]) expect(disjointPairs(quorums), `${n}`).toBe(0);
  });

  it('reports a disjoint pair', () => {
    expect(disjointPair([setOf([0, 1]), setOf([1, 2]), setOf([2, 3])])).toEqual([
      setOf([0, 1]),
      setOf([2, 3]),
    ]);
  });
});
