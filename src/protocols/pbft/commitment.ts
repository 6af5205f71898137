/**
 * Which requests are committed, whether or not any replica knows it yet. committed(m, v, n) holds once f + 1 correct replicas have
 * prepared m with sequence number n in view v (Castro & Liskov 1999 §4.2).
 */
import type { RunEvent } from '../../engine/view-model.ts';
import type { Node, NodeId, Setup } from '../../engine/world.ts';
import { type CommitHistory, type CommittedRequest, isSameRequest, withDisplaced } from '../kit/committed.ts';
import { lostCopies, withLosses } from '../kit/durability.ts';
import { changedServer } from '../kit/judging.ts';
import { Slots } from '../kit/slots.ts';
import { orderAt } from './facts.ts';
import { assumedFaults } from './quorums.ts';
import { isSameOrder, type Prepare, type ReplicaState } from './state.ts';

/** What each correct replica has prepared with one sequence number, oldest first. */
type Preparers = Readonly<Record<NodeId, readonly Prepare[]>>;

export interface Commitment extends CommitHistory {
  readonly preparers: Slots<Preparers>;
}

function committedAmong(preparers: Preparers, setup: Setup): CommittedRequest | undefined {
  const f = assumedFaults(setup, setup.cluster.byKind.get('server')!.length);
  const all = Object.values(preparers);
  const [first] = all
    .flat()
    .filter((vote) => all.filter((own) => own.some((other) => isSameOrder(other, vote))).length > f)
    .sort((a, b) => a.view - b.view);
  return first && { request: first.request, epoch: first.view };
}

/** A replica that becomes Byzantine can hide its certificates, so it stops counting for requests that are not executed yet. */
function recounted<H extends Commitment>(past: H, { after: { byzantine, setup } }: RunEvent): H {
  let [preparers, committed] = [Slots.of<Preparers>(), Slots.of<CommittedRequest>()];
  for (const [n, all] of past.preparers.entries()) {
    const correct = Object.fromEntries(Object.entries(all).filter(([by]) => !(by in byzantine)));
    const request = past.requests.at(n) ? past.committed.at(n) : committedAmong(correct, setup);
    preparers = preparers.with(n, correct);
    if (request) committed = committed.with(n, request);
  }
  return { ...past, preparers, committed };
}

/** A replica that leaves a view drops what it has not prepared, so only another request in its place is a loss. */
function withLostCopies<H extends Commitment>(past: H, event: RunEvent): H {
  const { was, is } = changedServer<Node<ReplicaState>>(event) ?? {};
  if (!was || !is || (is.state.orders === was.state.orders && is.state.prepared === was.state.prepared))
    return past;
  const { committed } = past;
  const losses = lostCopies<ReplicaState>(event, {
    from: Math.min(was.state.executed, is.state.executed) + 1,
    to: committed.length,
    status: 'committed at sequence number',
    committedAt: (n) => committed.at(n)?.request,
    holds(state, n) {
      const order = orderAt(state, n);
      return (
        n <= state.stable || (order !== undefined && isSameRequest(order.request, committed.at(n)!.request))
      );
    },
    hadToKeep: (state, n) => (orderAt(state, n)?.view ?? -1) >= committed.at(n)!.epoch,
  });
  return withLosses(past, losses);
}

/** Without water marks, a Byzantine primary can use any sequence number. Those this far ahead of execution are not tracked. */
const MAX_LEAD = 10_000;

export function withCommitment<H extends Commitment>(past: H, event: RunEvent): H {
  const { before, after, fired, action } = event;
  if (action.kind === 'turn' && before.byzantine !== after.byzantine) return recounted(past, event);
  let now = withLostCopies(past, event);
  const newlyCommitted: number[] = [];
  for (const { node, rule, proof } of fired) {
    if (rule !== 'PR.2' || node in after.byzantine) continue;
    const vote = proof![0]!.body as Prepare;
    const { n } = vote;
    if (n < 1 || n > past.requests.length + MAX_LEAD) continue;
    const earlier = now.preparers.at(n);
    const preparers = { ...earlier, [node]: [...(earlier?.[node] ?? []), vote] };
    const request = !now.committed.at(n) && committedAmong(preparers, after.setup);
    if (request) newlyCommitted.push(n);
    now = {
      ...now,
      preparers: now.preparers.with(n, preparers),
      committed: request ? now.committed.with(n, request) : now.committed,
    };
  }
  return withDisplaced(now, event, newlyCommitted);
}
