import { expect, it } from 'vitest';
import { act, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { cutsOf, networkActions } from './network-options.ts';

const threeServers = () => startRun(raft, setupOf(raft, { nodes: { server: 3 } }));
const healthy = latest(threeServers()).world;

it('accepts settings up to their limits', () => {
  expect(networkActions({}, healthy)).toEqual([]);
  expect(networkActions({ 'lab.latency': '1-5000', 'lab.loss': 0, 'lab.duplication': 1 }, healthy)).toEqual([
    { kind: 'network', latencyMin: 1, latencyMax: 5000, loss: 0, duplication: 1 },
  ]);
  expect(networkActions({ 'lab.latency': 7 }, healthy)).toEqual([
    { kind: 'network', latencyMin: 7, latencyMax: 7 },
  ]);
});

it.each([
  ['latency', '0-5'],
  ['latency', '9-8'],
  ['latency', '5001'],
  ['latency', 'x'],
  ['loss', '-0.1'],
  ['duplication', '1.1'],
  ['cut', 'S1>S4'],
  ['cut', 'S1>S2>S3'],
])('rejects %s=%s', (name, value) => {
  expect(() => networkActions({ [`lab.${name}`]: value }, healthy)).toThrow(
    name === 'cut' ? 'not a link' : name,
  );
});

it('replaces the cuts of a scenario, one direction at a time', () => {
  const run = threeServers();
  const cutsAfter = (cut: string) => {
    for (const action of networkActions({ 'lab.cut': cut }, latest(run).world)) act(run, action);
    return cutsOf(latest(run).world);
  };
  expect(['S1>S2_S3>S1', 'S2>S1', ''].map(cutsAfter)).toEqual([['S1>S2', 'S3>S1'], ['S2>S1'], []]);
});
