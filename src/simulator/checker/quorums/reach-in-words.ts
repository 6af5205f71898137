/** Says why a node has no quorum. */
import { listInWords, pluralOf, withVerb } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { Absentee, QuorumReach } from './reach.ts';

/** `S3 and S4 are down, and S5 is cut off from S1`. */
export function absenceInWords(absent: readonly Absentee[], from?: NodeId): string {
  const states = {
    'cut off': from ? `cut off from ${from}` : 'cut off',
    inactive: 'inactive after a restart',
    recovering: 'still recovering',
    down: 'down',
    paused: 'paused',
    silent: 'silent',
  };
  const clauses = [...new Set(absent.map(({ obstacle }) => obstacle))].map(
    (obstacle) =>
      `${withVerb(
        absent.flatMap((one) => (one.obstacle === obstacle ? one.node : [])),
        'is',
        'are',
      )} ${states[obstacle]}`,
  );
  return [clauses.slice(0, -1).join(', '), clauses.at(-1)].filter(Boolean).join(', and ');
}

/** `replies` and `purpose` complete “needs votes from 3 of the 5 servers to be elected”. */
export function shortfallInWords(
  { node, need, present, absent, isJoint, hasOutsiders }: QuorumReach,
  replies?: string,
  purpose?: string,
): string {
  const voters = hasOutsiders ? listInWords(need.voters) : `the ${need.voters.length} ${pluralOf(need.noun)}`;
  const needs = [replies && `${replies} from`, `${need.needed} of ${voters}`, purpose]
    .filter(Boolean)
    .join(' ');
  const reached = [...(present.includes(node) ? ['itself'] : []), ...present.filter((id) => id !== node)];
  const reach =
    present.join() === node && !hasOutsiders
      ? 'it is alone'
      : `${hasOutsiders ? 'of these ' : ''}it can reach ${reached.length > 0 ? `only ${listInWords(reached)}` : 'none'}`;
  return `${absenceInWords(absent, node)}. ${isJoint ? 'In its joint configuration, ' : ''}${node} needs ${needs}, but ${reach}.`;
}
