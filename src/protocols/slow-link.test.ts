/** With one server behind a slow link and steady requests, the number of messages in flight levels off. */
import { expect, it } from 'vitest';
import { act, advance, latest, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { linksBetween } from '../engine/action.ts';
import type { Options } from '../engine/world.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

/** In virtual ms. */
const PERIOD = 2000;
const PACE = 100;

const MODELS: readonly (readonly [protocol: string, options: Options])[] = [
  ['raft', {}],
  ['raft', { preVote: true, checkQuorum: true }],
  ['raft', { batch: 1 }],
  ['raft', { snapshotEvery: 1 }],
  ['raft', { snapshotEvery: 1, chunk: 1 }],
  ['raft', { snapshotEvery: 3, chunk: 1, sessions: 2 }],
  ['raft', { followerReads: true, lease: 50 }],
  ['multi-paxos', {}],
  ['vr', {}],
  ['pbft', {}],
  ['tangaroa', {}],
];

it.each(MODELS.flatMap((model) => [50, 120].map((by) => [...model, by] as const)))(
  '%s with %j, and a link slower by %d ms',
  (id, options, by) => {
    const protocol = protocols[id]!;
    const server = protocol.searchClusters[0]!.server!;
    const run = startRun(protocol, setupOf(protocol, { nodes: { server, client: 1 }, options }));
    const world = () => latest(run).world;
    advance(run, 1000);
    const servers = world().nodes.filter(({ kind }) => kind === 'server');
    const slow = servers.findLast((node) => protocol.viewModel.nodeDisplay(node, world()).mark !== 'crown')!;
    const others = servers.filter((node) => node !== slow).map((node) => node.id);
    act(run, { kind: 'slow', links: linksBetween([slow.id], others), by });
    const [early, , late] = [1, 2, 3].map(() => {
      const from = latest(run).index;
      for (let n = 0; n < PERIOD / PACE; n++) {
        act(run, { kind: 'command', node: 'C1', command: n % 4 === 3 ? 'K0?' : `K${n % 4}=${n}` });
        const until = world().now + PACE;
        advance(run, until);
        act(run, { kind: 'wait', until });
      }
      return Math.max(...run.branch.moments.slice(from).map((moment) => moment.world.inFlight.length));
    });
    expect(late).toBeLessThanOrEqual(1.5 * early!);
    expect(latest(run).broken).toEqual([]);
  },
);
