import { expect, it } from 'vitest';
import { mixedOptions } from '../../simulator/checker/models.ts';
import { monitored, withLemmas } from '../../simulator/drivers/monitor.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { raft } from './raft.ts';

it.each([
  [{}, 'old token 2'],
  [{ fencing: true }, 'new token 3'],
])('with the options %j, descending tokens leave X=%s, and no check objects', async (chosen, value) => {
  const options = { ...chosen, snapshotEvery: 1 };
  const run = monitored(
    startRun(await withLemmas(raft), setupOf(raft, { nodes: { server: 3, client: 1 }, options })),
  );
  for (const [i, command] of ['X=new token 3', 'X=old token 2', 'X?'].entries()) {
    act(run, { kind: 'command', node: 'C1', command });
    advance(run, 2000 * (i + 1));
  }
  const { world, broken, monitor } = latest(run);
  for (const { state } of world.nodes.slice(0, 3)) expect(state).toMatchObject({ machine: { X: value } });
  expect([broken, monitor?.wrong]).toEqual([[], []]);
});

it('leaves fencing out of the options that searches vary', () => {
  expect(mixedOptions(raft, 1)).not.toHaveProperty('fencing');
});
