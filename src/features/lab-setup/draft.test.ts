import { expect, it } from 'vitest';
import { createCluster, type World } from '../../engine/world.ts';
import type { StateModel } from '../../protocols/kit/states/model.ts';
import { type Draft, networkOptionsOf, networkProblem, seedProblem, typedGrid } from './draft.ts';

const TYPED_NETWORK = { latencyMin: '10', latencyMax: '20', loss: '0', duplication: '7' };

it('accepts numbers up to their limits, and no empty field', () => {
  const valid = (field: keyof Draft['network'], texts: readonly string[]) =>
    texts.filter((text) => networkProblem({ ...TYPED_NETWORK, [field]: text }, field) === undefined);
  expect(valid('loss', [' ', '-1', '0', '100', '101', 'x'])).toEqual(['0', '100']);
  expect(valid('latencyMin', ['0', '1', '5000', '5001'])).toEqual(['1', '5000']);
  expect(valid('latencyMax', ['9', '10'])).toEqual(['10']);
  expect(
    [' 0 ', '999999999', '1000000000', '1.5', ''].map((seed) => seedProblem(seed) === undefined),
  ).toEqual([true, true, false, false, false]);
});

it('writes only the network settings that differ, and no cut to a node that is gone', () => {
  const world = {
    network: { latencyMin: 10, latencyMax: 20, loss: 0, duplication: 0.07 },
    cuts: [0, 0],
    setup: {
      cluster: createCluster([
        ['A', 'server'],
        ['B', 'server'],
      ]),
    },
  } as unknown as World;
  const optionsFor = (changes: object, cuts: readonly string[]) =>
    networkOptionsOf({ network: { ...TYPED_NETWORK, ...changes }, cuts } as Draft, world);
  expect(optionsFor({}, ['A>C'])).toEqual({});
  expect(optionsFor({ latencyMax: '30', loss: '5', duplication: '0' }, ['A>B', 'C>A', 'B>A'])).toEqual({
    'lab.latency': '10-30',
    'lab.loss': 0.05,
    'lab.duplication': 0,
    'lab.cut': 'A>B_B>A',
  });
});

it('pads or trims the typed rows to the size of the cluster', () => {
  const model = { kind: 'server', columns: [{}, {}] } as unknown as StateModel;
  expect([1, 3].map((server) => typedGrid(model, { nodes: { server }, rows: [['a', 'b'], ['c']] }))).toEqual([
    [['a', 'b']],
    [
      ['a', 'b'],
      ['c', ''],
      ['', ''],
    ],
  ]);
});
