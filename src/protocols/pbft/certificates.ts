/** Whose votes a replica holds for a sequence number, for the figures. */
import { sizeContext } from '../../engine/quorum.ts';
import type { EntryCertificate, EntryVotes } from '../../engine/view-model.ts';
import type { Body, Node, NodeId, World } from '../../engine/world.ts';
import { certificateFor, orderAt } from './facts.ts';
import { tentativeOf } from './fields.ts';
import { names } from './messages.ts';
import { commitQuorum, prepareQuorum, primaryOf } from './quorums.ts';
import { isSameOrder, type Order, type ReplicaState } from './state.ts';

/** The PREPAREs for the replica's request in its view, and the COMMITs once another replica's has arrived. */
export function certificatesAt(
  { id, state, heard = [] }: Node<ReplicaState>,
  index: number,
  world: World,
): readonly EntryCertificate[] {
  const order = orderAt(state, index);
  if (order?.view !== state.view || !state.active) return [];
  const c = sizeContext(world);
  const primary = primaryOf(order.view, c.idsOf('server'));
  const collected = (
    type: 'Prepare' | 'Commit',
    known: readonly NodeId[],
    needed: number,
  ): EntryCertificate => {
    const votes = heard.flatMap(({ by, body }) => {
      const vote = body as Body & Order;
      return body.type === type && vote.n === index && vote.view === order.view
        ? { by, matches: isSameOrder(vote, order) }
        : [];
    });
    const signers = new Set([...known, ...votes.flatMap(({ by, matches }) => (matches ? by : []))]);
    const dissenters = new Set(votes.flatMap(({ by }) => (signers.has(by) ? [] : by)));
    return { name: names[type], needed, signers: [...signers], dissenters: [...dissenters] };
  };
  // The PRE-PREPARE is the primary's vote. A restarted replica has lost the messages, but has the certificate on disk.
  const prepared = certificateFor(state, order);
  const prepares = collected('Prepare', [primary], prepareQuorum(c) + 1);
  const signers = [...new Set([...prepares.signers, ...(prepared?.by ?? [])])];
  const commits = collected('Commit', [], commitQuorum(c));
  const hasCommits = prepared !== undefined && commits.signers.some((by) => by !== id);
  // A replica that has caught up from others has counted nothing itself.
  if (!prepared && index <= state.executed) return [];
  return [{ ...prepares, signers, isProposedByFirst: true }, ...(hasCommits ? [commits] : [])];
}

/** The matching votes of the phase that a request is in, without the PRE-PREPARE. */
export function votesAt(replica: Node<ReplicaState>, index: number, world: World): EntryVotes | undefined {
  const last = certificatesAt(replica, index, world).at(-1);
  if (!last || index <= replica.state.executed || tentativeOf(replica.state).length > 0) return undefined;
  const proposals = last.isProposedByFirst ? 1 : 0;
  return { had: last.signers.length - proposals, needed: last.needed - proposals, name: `${last.name}s` };
}
