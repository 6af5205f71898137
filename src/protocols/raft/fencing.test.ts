import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { roll } from '../../engine/random.ts';
import { nodeOf } from '../../engine/world.ts';
import { mixedOptions } from '../../features/checker/logic/models.ts';
import { monitored, withLemmas } from '../../simulator/drivers/monitor.ts';
import { act, advance, latest, startRun, tick } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { raft } from './raft.ts';
import type { StorageState } from './storage.ts';
import { serversOf } from './history.ts';
import { TAKE_SNAPSHOT } from './snapshots.ts';

it.each([
  [{}, 'old token 2'],
  [{ fencing: true }, 'new token 3'],
])('with the options %j, descending tokens leave X=%s, and no check objects', async (chosen, value) => {
  const options = { ...chosen, snapshotEvery: 1 };
  const run = monitored(
    startRun(await withLemmas(raft), setupOf(raft, { nodes: { server: 3, client: 1 }, options })),
  );
  for (const [i, command] of ['X=new token 3', 'X=plain', 'X=old token 2', 'X?'].entries()) {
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

const WITH_STORAGE = { server: 3, client: 2, storage: 1 };

it.each([0, 2])(
  'with %d sessions, the storage keeps its fence through losses, duplicates and restarts',
  async (sessions) => {
    const network = { loss: 0.2, duplication: 0.2 };
    const run = monitored(
      startRun(
        await withLemmas(raft),
        setupOf(raft, { nodes: WITH_STORAGE, options: { sessions }, network }),
      ),
    );
    let expected = { machine: {}, highestToken: 0 };
    for (let i = 0; i < 16; i++) {
      const [node, token] = [`C${1 + (i % 2)}`, Math.floor(roll(sessions, i, 0, 0) * i)];
      act(run, { kind: 'command', node, command: `file=${i}${token ? ` token ${token}` : ''}`, to: 'DB' });
      playLines(run, ['wait 20ms', 'crash DB', 'restart DB']);
      while (raft.waiting!(latest(run).world).length > 0 && latest(run).index < 5000) tick(run);
      if (token >= expected.highestToken) expected = { machine: { file: `${i}` }, highestToken: token };
      expect(nodeOf(latest(run).world, 'DB').state as StorageState).toMatchObject(expected);
    }
    const { world, broken, monitor } = latest(run);
    expect(JSON.stringify(world.nodes.slice(0, 3))).not.toContain('file');
    expect([broken, monitor?.wrong]).toEqual([[], []]);
  },
);

it('offers a client the token of its own grant, once it has been told of it', () => {
  const run = startRun(raft, setupOf(raft, { nodes: WITH_STORAGE, held: true }));
  const reads = () =>
    ['C1', 'C2', 'DB'].map((id) => raft.commands!(latest(run).world, id, latest(run).history).at(-1));
  playLines(run, ['elect S1', 'ask C1 to write L=C1 at S1', 'settle', 'ask C2 to write L=C2 at S1']);
  expect(reads()).toEqual(['file? token 1', 'L?', undefined]);
  playLines(run, ['settle']);
  expect(reads()).toEqual(['file? token 1', 'file? token 2', undefined]);
  const servers = ['S1', 'S2', 'S3'];
  playLines(run, ['beat S1', 'settle']);
  for (const node of servers) act(run, { kind: 'command', node, command: TAKE_SNAPSHOT });
  expect(serversOf(latest(run).world).map(({ state }) => state.log.base)).toEqual([2, 2, 2]);
  expect(reads()).toEqual(['file? token 1', 'file? token 2', undefined]);
  playLines(run, ['ask C1 to write L=C1 at S1', 'settle', ...servers.map((id) => `crash ${id}`)]);
  expect(reads()).toEqual(['file? token 3', 'file? token 2', undefined]);
});
