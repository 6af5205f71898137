import { expect, it } from 'vitest';
import { createCluster } from '../../../../engine/world.ts';
import { fingerprintUnder, renamingsOf, Unordered } from './symmetry.ts';

const clusterOf = (servers: number, clients: number) =>
  createCluster([
    ...Array.from({ length: servers }, (_, i) => [`S${i}`, 'server'] as const),
    ...Array.from({ length: clients }, (_, i) => [`C${i}`, 'client'] as const),
  ]);

it.each([
  [3, 0, 6],
  [3, 2, 12],
  [4, 2, 24],
  [5, 2, 2],
  [6, 1, 1],
])('permutes %i servers and %i clients in %i ways, the identity first', (servers, clients, count) => {
  const renamings = renamingsOf(clusterOf(servers, clients), ['server', 'client']);
  expect(new Set(renamings.map((one) => [...one.values()].join())).size).toBe(count);
  expect([...renamings[0]!.keys()]).toEqual([...renamings[0]!.values()]);
});

const [same, swap] = renamingsOf(clusterOf(2, 0), ['server']);
const print = (value: unknown) => fingerprintUnder(same!, value);

it('renames values and keys at any depth', () => {
  const state = (a: string, b: string) => ({
    vote: a,
    next: { [a]: 1, [b]: 2 },
    seen: new Map([[a, [b, 1]]]),
  });
  expect(fingerprintUnder(swap!, state('S0', 'S1'))).toBe(print(state('S1', 'S0')));
  expect(fingerprintUnder(swap!, state('S0', 'S1'))).not.toBe(print(state('S0', 'S1')));
});

it('ignores order only in lists of nodes and in lists marked as unordered', () => {
  expect(print(['S0', 'S1'])).toBe(print(['S1', 'S0']));
  expect(print(new Unordered([1, 2]))).toBe(print(new Unordered([2, 1])));
  expect(print(new Unordered([1, 2]))).not.toBe(print(new Unordered([1, 3])));
  expect(print(['S0', 'x'])).not.toBe(print(['x', 'S0']));
  expect(print({ a: 1, b: undefined })).toBe(print({ a: 1 }));
});
