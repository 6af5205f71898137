/** When a committed entry is lost. The picture's mark and the property read the same record, so neither appears without the other. */
import type { RunEvent } from '../../engine/event.ts';
import type { Property } from '../../engine/property.ts';
import type { Node } from '../../engine/world.ts';
import { changedNode, changedServer, type Finding, propertyOf, serversOf } from './judging.ts';
import { commandOrNoOp, type ServiceRequest } from './machine.ts';

export interface EntryLoss {
  readonly index: number;
  readonly says: string;
}

export interface LossHistory {
  /** The first loss at each index, oldest first. */
  readonly losses: readonly EntryLoss[];
}

export const isLost = ({ losses }: LossHistory, index: number): boolean =>
  losses.some((loss) => loss.index === index);

export function withLosses<H extends LossHistory>(past: H, found: readonly EntryLoss[]): H {
  const fresh = found.filter(({ index }) => !isLost(past, index));
  return fresh.length > 0 ? { ...past, losses: [...past.losses, ...fresh] } : past;
}

/** How a protocol's servers keep the committed entries `from` to `to`. */
export interface Copies<S> {
  readonly from: number;
  readonly to: number;
  /** The rest of "X=1, which is …", without the number. */
  readonly status: string;
  committedAt(this: void, index: number): ServiceRequest | undefined;
  /** A snapshot counts. */
  holds(this: void, state: S, index: number): boolean;
  /** Whether a server that is left in this state had to keep its copy. One that lags behind may still obey an earlier leader. */
  hadToKeep?(this: void, state: S, index: number): boolean;
}

/** The entries that a correct server gives up in this step, although it had to keep them or had the last copy. */
export function lostCopies<S>(
  event: RunEvent,
  { from, to, status, committedAt, holds, hadToKeep }: Copies<S>,
): readonly EntryLoss[] {
  const { was, is } = changedServer<Node<S>>(event)!;
  const losses: EntryLoss[] = [];
  if (is.id in event.after.byzantine) return losses;
  for (let index = from; index <= to; index++) {
    const request = committedAt(index);
    if (!request || !holds(was.state, index) || holds(is.state, index)) continue;
    const isDiscarded = event.fired.length > 0 && hadToKeep?.(is.state, index);
    if (isDiscarded || !serversOf(event.after).some(({ state }) => holds(state as S, index)))
      losses.push({
        index,
        says: `${is.id} ${isDiscarded ? 'discards' : 'loses the last copy of'} ${commandOrNoOp(request)}, which is ${status} ${index}.`,
      });
  }
  return losses;
}

/** The violation that a step causes by adding to a list of losses. */
export function newLoss(
  event: RunEvent,
  is: readonly EntryLoss[],
  was: readonly EntryLoss[],
): Finding | undefined {
  const loss = is[was.length];
  const node = loss && changedNode(event)?.is.id;
  return loss && { ...loss, nodes: node ? [node] : [] };
}

export const durability = <H extends LossHistory>(id: string, cite: string, says: string): Property<H> =>
  propertyOf<H>(id, { name: 'Durability', cite, says }, (event, is, was) =>
    newLoss(event, is.losses, was.losses),
  );
