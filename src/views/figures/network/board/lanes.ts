/** A message takes the first free lane of its acceptor's row when it is sent, and keeps it. */
import type { Message, NodeId } from '../../../../engine/world.ts';
import { endOf } from '../../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';

/** The row of a message's acceptor. A message that has none, or two, belongs to the row after the last. */
export function rowOf({ from, to }: Pick<Message, 'from' | 'to'>, acceptors: readonly NodeId[]): number {
  const [sender, receiver] = [acceptors.indexOf(from), acceptors.indexOf(to)];
  return sender < 0 === receiver < 0 ? acceptors.length : Math.max(sender, receiver);
}

/** The same for the copies of a message that go to several receivers, which may share a token. */
export const copyKey = ({ from, sentAt, body }: Message): string =>
  `${from} ${sentAt} ${JSON.stringify(body)}`;

export interface Lanes {
  /** By the id of each message in flight. There may be more lanes than a row has room for. */
  readonly taken: ReadonlyMap<number, number>;
  /** By row, the latest moments at which a message and its copies ended. */
  readonly ended: ReadonlyMap<number, readonly Moment[]>;
}

const EMPTY: Lanes = { taken: new Map(), ended: new Map() };

function lanesAfter(
  before: Lanes,
  moment: Moment,
  acceptors: readonly NodeId[],
  joinsCopies: boolean,
): Lanes {
  const { world, message, action } = moment;
  const was = action?.kind === 'again' ? EMPTY : before;
  const taken = new Map<number, number>();
  for (const { id } of world.inFlight) if (was.taken.has(id)) taken.set(id, was.taken.get(id)!);
  for (const sent of world.inFlight) {
    if (taken.has(sent.id)) continue;
    const row = rowOf(sent, acceptors);
    const rivals = world.inFlight.filter((one) => taken.has(one.id) && rowOf(one, acceptors) === row);
    const copy =
      joinsCopies && rivals.find((one) => one.sentAt === sent.sentAt && copyKey(one) === copyKey(sent));
    const used = new Set(rivals.map(({ id }) => taken.get(id)));
    let lane = 0;
    while (used.has(lane)) lane++;
    taken.set(sent.id, copy ? taken.get(copy.id)! : lane);
  }
  if (!message || !endOf(moment)) return { taken, ended: was.ended };
  const row = rowOf(message, acceptors);
  const copies = (was.ended.get(row) ?? []).filter((one) => copyKey(one.message!) === copyKey(message));
  return { taken, ended: new Map(was.ended).set(row, [...copies, moment]) };
}

/** How many events are replayed after a seek, which bounds its cost. */
const LOOKBACK = 40;

const [joined, apart] = [new WeakMap<Moment, Lanes>(), new WeakMap<Moment, Lanes>()];

/** `earlier` are the moments of the run, if they are known. */
export function lanesAt(
  moment: Moment,
  earlier: readonly Moment[] | undefined,
  acceptors: readonly NodeId[],
  joinsCopies: boolean,
): Lanes {
  const known = joinsCopies ? joined : apart;
  const missing: Moment[] = [];
  let at: Moment | undefined = moment;
  for (; at && !known.has(at) && missing.length < LOOKBACK; at = earlier?.[at.index - 1]) missing.push(at);
  const lanes = missing.reduceRight(
    (before, next) => lanesAfter(before, next, acceptors, joinsCopies),
    (at && known.get(at)) ?? EMPTY,
  );
  known.set(moment, lanes);
  return lanes;
}
