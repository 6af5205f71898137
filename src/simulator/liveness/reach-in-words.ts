/** Says why a node has no quorum. */
import { listInWords, pluralOf, withVerb } from '../../engine/words.ts';
import type { NodeId } from '../../engine/world.ts';
import type { Absentee, QuorumReach } from './reach.ts';

/** `S3 and S4 are down, and S5 is cut off from S1`. */
export function absenceInWords(
  absent: readonly Absentee[],
  from: NodeId | undefined = absent.find(({ onlyFrom }) => onlyFrom)?.onlyFrom,
): string {
  const states = {
    'cut off': from ? `cut off from ${from}` : 'cut off',
    inactive: 'inactive after a restart',
    recovering: 'still recovering',
    down: 'down',
    paused: 'paused',
    silent: 'silent',
  };
  const stateOf = ({ node, obstacle, oneWay }: Absentee): string => {
    if (!oneWay) return states[obstacle];
    const [sender, receiver] = oneWay;
    return sender === node ? `unable to send to ${receiver}` : `unable to hear from ${sender}`;
  };
  const clauses = [...new Set(absent.map(stateOf))].map(
    (state) =>
      `${withVerb(
        absent.flatMap((one) => (stateOf(one) === state ? one.node : [])),
        'is',
        'are',
      )} ${state}`,
  );
  return [clauses.slice(0, -1).join(', '), clauses.at(-1)].filter(Boolean).join(', and ');
}

/** `replies` and `purpose` complete “needs votes from 3 of the 5 servers to be elected”. */
export function shortfallInWords(
  { node, need, present, absent, isJoint, hasOutsiders, hasOneWayLink }: QuorumReach,
  replies?: string,
  purpose?: string,
): string {
  const voters = hasOutsiders ? listInWords(need.voters) : `the ${need.voters.length} ${pluralOf(need.noun)}`;
  const needs = [replies && `${replies} from`, `${need.needed} of ${voters}`, purpose]
    .filter(Boolean)
    .join(' ');
  const reached = [...(present.includes(node) ? ['itself'] : []), ...present.filter((id) => id !== node)];
  const verb = hasOneWayLink ? (need.isBroadcast ? 'hear from' : 'exchange messages with') : 'reach';
  const reach =
    present.join() === node && !hasOutsiders && !hasOneWayLink
      ? 'it is alone'
      : `${hasOutsiders ? 'of these ' : ''}it can ${verb} ${reached.length > 0 ? `only ${listInWords(reached)}` : 'none'}`;
  return `${absenceInWords(absent, node)}. ${isJoint ? 'In its joint configuration, ' : ''}${node} needs ${needs}, but ${reach}.`;
}
