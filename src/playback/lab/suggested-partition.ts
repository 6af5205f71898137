/** The partition that the dialog suggests. */
import type { Protocol } from '../../engine/protocol.ts';
import { commonQuorum } from '../../engine/quorum.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { leaderIn } from './workload.ts';

/**
 * Separates the largest minority of the most numerous kind of node from the rest. The minority gets the leader, and
 * one node of each other kind that has several, so that one side has a quorum and the other tries in vain.
 */
export function suggestedPartition(protocol: Protocol, world: World): readonly (readonly NodeId[])[] {
  const { ids, byKind } = world.setup.cluster;
  const kinds = [...byKind].filter(([, some]) => some.length > 0);
  const quorum = commonQuorum(protocol, world);
  const isVoter = ([kind, some]: (typeof kinds)[number]): number =>
    Number(quorum ? some.includes(quorum.voters[0]!) : kind === 'server' || kind === 'acceptor');
  const [main, ...others] = kinds.toSorted((a, b) => isVoter(b) - isVoter(a) || b[1].length - a[1].length);
  const voters = quorum?.voters ?? main?.[1] ?? [];
  const leader = leaderIn(protocol, world)?.id;
  // The figure can draw one line around neighbors on the ring and the client that is nearest to them.
  const place = Math.max(0, voters.indexOf(leader ?? ''));
  const isNearLast = 2 * place >= voters.length;
  const distanceOf = (id: NodeId): number => (voters.indexOf(id) - place + voters.length) % voters.length;
  const rank = (id: NodeId): number => (id === leader ? 0 : nodeOf(world, id).up ? 2 + distanceOf(id) : 1);
  const spare = quorum ? voters.length - quorum.needed : (protocol.tolerates?.(world.setup) ?? Infinity);
  const tolerated = Math.min(spare, Math.floor((voters.length - 1) / 2));
  const minority = [
    ...voters.toSorted((a, b) => rank(a) - rank(b)).slice(0, Math.max(1, tolerated)),
    ...others.flatMap(([, some]) => (some.length > 1 ? some.at(isNearLast ? -1 : 0)! : [])),
  ];
  return [ids.filter((id) => minority.includes(id)), ids.filter((id) => !minority.includes(id))];
}
