/** In some designs, such as etcd's, the election timer is a tick, and a server counts several before it acts. */
import { perform } from '../../../../engine/perform.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import type { TestCluster } from '../testing/cluster.ts';
import { ELECTION } from './state.ts';

const MOST_TICKS = 300;

export interface ElectionTimeout {
  /** How often the timer expires before the slowest server sends something. 1 if it counts no ticks. */
  readonly ticks: number;
  /** How long that takes. 0 if it counts no ticks. */
  readonly ms: number;
}

function timeoutAt(protocol: Protocol, start: World, node: NodeId): ElectionTimeout {
  let world: World = { ...start, inFlight: [] };
  for (let ticks = 1; ticks <= MOST_TICKS; ticks++) {
    const timer = nodeOf(world, node).timers[ELECTION];
    if (!timer) break;
    ({ world } = perform(
      protocol,
      world,
      { kind: 'fire', node, timer: ELECTION },
      Math.max(world.now, timer.dueAt),
    ));
    if (world.inFlight.length > 0) return { ticks, ms: ticks > 1 ? world.now : 0 };
  }
  return { ticks: 1, ms: 0 };
}

/** How often a server's timer has yet to expire before it sends something. */
export const ticksLeft = (c: TestCluster, id: NodeId): number => timeoutAt(c.run.protocol, c.world, id).ticks;

const measured = new WeakMap<TestCluster, ElectionTimeout>();

export function electionTimeoutOf(c: TestCluster): ElectionTimeout {
  if (!measured.has(c)) {
    const all = c.ids.map((id) => timeoutAt(c.run.protocol, c.run.branch.moments[0]!.world, id));
    measured.set(c, {
      ticks: Math.max(...all.map(({ ticks }) => ticks)),
      ms: Math.max(...all.map(({ ms }) => ms)),
    });
  }
  return measured.get(c)!;
}
