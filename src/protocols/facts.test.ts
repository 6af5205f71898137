/** The facts of each protocol agree with its picture, which some of them write separately. */
import { expect, it } from 'vitest';
import { testRandomRuns } from '../../tools/testing/random-runs.ts';
import { mixedOptions } from '../features/checker/logic/models.ts';
import { randomWalk } from '../simulator/drivers/random-walk.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { act, latest, startRun } from '../simulator/drivers/run.ts';
import type { Protocol } from '../engine/protocol.ts';
import { waitsOf } from '../engine/waits.ts';
import type { World } from '../engine/world.ts';
import { allProtocols } from './index.ts';

function* disagreements(protocol: Protocol, world: World): Generator<string> {
  const { facts, viewModel } = protocol;
  for (const node of world.nodes) {
    const { leads, epoch, decision } = facts.node(node, world);
    const display = viewModel.nodeDisplay(node, world);
    if (leads !== (display.mark === 'crown')) yield `${node.id}: the crown`;
    if (epoch !== undefined && epoch !== display.epoch?.number) yield `${node.id}: the epoch`;
    if (display.decision && display.decision.text !== decision) yield `${node.id}: the decision`;
    const [log, row] = [facts.log(node), viewModel.log(node)];
    if (log?.first !== row?.first || log?.last !== row?.last || log?.committed !== row?.commit)
      yield `${node.id}: the log`;
    if (log && node.up && log.last >= log.first && log.entry(log.last)?.epoch !== row!.cell(log.last)?.epoch)
      yield `${node.id}: the last entry`;
    const { tally } = display;
    if (tally && tally.had.length > 0 && tally.had.length < tally.needed && !(node.id in world.byzantine)) {
      const waits = waitsOf(protocol, world, node.id);
      if (!waits.some(({ needed, had }) => needed === tally.needed && had.length === tally.had.length))
        yield `${node.id}: the tally`;
    }
  }
  for (const message of world.inFlight)
    if (facts.isRefusal(message, world) !== (viewModel.messageDisplay(message, world).shape === 'refusal'))
      yield `${message.body.type}: the refusal`;
}

for (const protocol of Object.values(await allProtocols()))
  testRandomRuns(`${protocol.id} draws its facts`, { all: 16, quick: 4 }, ({ first, last }) => {
    const found = new Set<string>();
    for (let seed = first; seed <= last; seed++) {
      const nodes = protocol.searchClusters[seed % protocol.searchClusters.length]!;
      randomWalk(
        protocol,
        setupOf(protocol, { nodes, seed, options: mixedOptions(protocol, seed) }),
        seed,
        150,
        {
          visit({ world }) {
            for (const one of disagreements(protocol, world)) found.add(one);
          },
        },
      );
    }
    expect([...found]).toEqual([]);
  });

it.each([
  ['raft', 'SW-QUORUM'],
  ['multi-paxos', 'PSW-MAJ'],
])('%s draws the smaller quorum that it needs without %s', async (id, rule) => {
  const protocol = (await allProtocols())[id]!;
  const run = startRun(protocol, setupOf(protocol, { nodes: { server: 4 } }));
  act(run, { kind: 'fire', node: 'S1', timer: 'election' });
  const { world } = latest(run);
  const tallyWithout = (...off: string[]) =>
    protocol.viewModel.nodeDisplay(world.nodes[0]!, { ...world, off }).tally;
  expect([tallyWithout()?.needed, tallyWithout(rule)?.needed]).toEqual([3, 2]);
});
