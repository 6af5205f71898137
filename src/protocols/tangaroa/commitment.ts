/**
 * Which entries are committed, whether or not any server knows it yet: those in a log prefix whose hash n − f servers have
 * acknowledged. Unlike in Raft, this does not make an entry permanent.
 */
import type { History } from '../../engine/property.ts';
import type { RunEvent } from '../../engine/view-model.ts';
import type { Node, NodeId } from '../../engine/world.ts';
import { sameContent } from '../../engine/fingerprint.ts';
import { type CommitHistory, withDisplaced } from '../kit/committed.ts';
import { lostCopies, withLosses } from '../kit/durability.ts';
import { changedServer, serversOf } from '../kit/judging.ts';
import { serviceHistory } from '../kit/service.ts';
import { Slots } from '../kit/slots.ts';
import { quorum } from './checks.ts';
import type { ServerState, TangaroaBody } from './state.ts';

export interface TangaroaHistory extends CommitHistory {
  /** The acknowledgments sent for indexes that are not committed yet, sorted so that their order makes no other state. */
  readonly acks: readonly { readonly by: NodeId; readonly n: number; readonly print: number }[];
}

const mayAcknowledge = ({ action, fired }: RunEvent): boolean =>
  action.kind === 'forge' || action.kind === 'tamper' || fired.length > 0;

function withAcks(past: TangaroaHistory, event: RunEvent): TangaroaHistory {
  const { after } = event;
  let { committed, acks } = past;
  for (const { from: by, body: sent } of after.inFlight) {
    const body = sent as TangaroaBody;
    if (body.type !== 'Stored' || body.n <= committed.length) continue;
    const { n, print } = body;
    if (!acks.some((ack) => ack.by === by && ack.n === n && ack.print === print))
      acks = [...acks, { by, n, print }];
  }
  if (acks.length === 0) return past;
  const servers = serversOf(after) as readonly Node<ServerState>[];
  for (const { n, print } of acks) {
    const signers = acks.filter((ack) => ack.n === n && ack.print === print).map(({ by }) => by);
    if (signers.length < quorum({ size: servers.length })) continue;
    const holder = servers.find(({ state: { log } }) => n <= log.length && log.printAt(n) === print);
    if (!holder) continue;
    const terms = servers
      .filter(({ id }) => signers.includes(id) && !(id in after.byzantine))
      .map(({ state }) => state.term);
    for (let index = committed.length + 1; index <= n; index++)
      committed = committed.with(index, {
        request: holder.state.log.at(index)!,
        epoch: Math.max(0, ...terms),
      });
  }
  if (acks === past.acks && committed === past.committed) return past;
  return {
    ...past,
    committed,
    acks: acks
      .filter(({ n }) => n > committed.length)
      .sort((a, b) => a.print - b.print || (a.by < b.by ? -1 : 1)),
  };
}

function withLostCopies(past: TangaroaHistory, event: RunEvent): TangaroaHistory {
  const change = changedServer<Node<ServerState>>(event);
  if (!change || change.is.state.log.extends(change.was.state.log)) return past;
  const { committed } = past;
  const losses = lostCopies<ServerState>(event, {
    from: 1,
    to: committed.length,
    status: 'committed at index',
    committedAt: (index) => committed.at(index)?.request,
    holds: ({ log }, index) => sameContent(log.at(index), committed.at(index)!.request),
    hadToKeep: ({ term }, index) => term >= committed.at(index)!.epoch,
  });
  return withLosses(past, losses);
}

export const history: History<TangaroaHistory> = {
  start: (event) => ({ ...serviceHistory.start(event), committed: Slots.of(), acks: [], losses: [] }),
  next(past, event) {
    const kept = withLostCopies(serviceHistory.next(past, event) as TangaroaHistory, event);
    const now = mayAcknowledge(event) ? withAcks(kept, event) : kept;
    const from = past.committed.length + 1;
    return withDisplaced(
      now,
      event,
      Array.from({ length: now.committed.length - from + 1 }, (_, i) => from + i),
    );
  },
};
