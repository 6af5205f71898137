/** Names the period of leadership to which a moment belongs. */
import type { Protocol } from '../../engine/protocol.ts';
import { nodeOf } from '../../engine/world.ts';
import { leaderIn } from '../../playback/lab/workload.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';

interface Leadership {
  /** `term 2`, or `S1 leads` in a protocol without epochs. Absent while nobody leads. */
  readonly label?: string;
  readonly epoch?: number;
}

const known = new WeakMap<Moment, Leadership>();

function find(protocol: Protocol, { world }: Moment): Leadership {
  const leader = leaderIn(protocol, world);
  if (!leader) return {};
  const { epoch } = protocol.facts.node(nodeOf(world, leader.id), world);
  return epoch === undefined
    ? { label: `${leader.id} leads` }
    : { label: `${protocol.epoch} ${epoch}`, epoch };
}

export function leadershipAt(protocol: Protocol, moment: Moment): Leadership {
  if (!known.has(moment)) known.set(moment, find(protocol, moment));
  return known.get(moment)!;
}
