/** Follows the messages of a recorded run from their sending to their end. */
import { findInFlight, type Message, nodeOf, type World } from '../../engine/world.ts';
import type { Branch, Moment } from './timeline.ts';

/** How a message ended. `undeliverable`: it reached a crashed node. */
export type MessageEnd = 'delivered' | 'lost' | 'undeliverable';

/** How the moment's message ended, if it did. */
export function endOf({ action, message, world }: Moment): MessageEnd | undefined {
  if (!message) return undefined;
  if (action?.kind === 'lose' || action?.kind === 'drop') return 'lost';
  if (action?.kind !== 'deliver') return undefined;
  return nodeOf(world, message.to).up ? 'delivered' : 'undeliverable';
}

/** The messages that were sent between two consecutive states. */
export function sentBetween(before: World, after: World): readonly Message[] {
  if (after.nodes.every((node, i) => node.sent === before.nodes[i]!.sent)) return [];
  const known = new Set(before.inFlight.map(({ id }) => id));
  return after.inFlight.filter(({ id }) => !known.has(id));
}

/** The moment at which a message was sent that is in flight at moment `index`. */
export function sendingOf({ moments }: Branch, index: number, { id, sentAt }: Message): Moment {
  let [before, after] = [-1, index];
  while (after - before > 1) {
    const middle = (before + after) >> 1;
    const { world } = moments[middle]!;
    if (world.now >= sentAt && findInFlight(world, id)?.sentAt === sentAt) after = middle;
    else before = middle;
  }
  return moments[after]!;
}

export interface MessageRecord {
  readonly message: Message;
  /** The moment at which it was sent. */
  readonly sent: Moment;
  /** The message whose arrival made its sender send it. */
  readonly cause: MessageRecord | undefined;
  /** Absent while it is in flight. */
  readonly ended?: Moment;
}

/** How many moments a picture looks back, which bounds its cost. */
const LOOKBACK = 2000;

/** The moment of the last reset at or before `index`, as far as pictures look back. */
export function runStart({ moments }: Branch, index: number): number {
  let start = index;
  while (start > Math.max(0, index - LOOKBACK) && moments[start]!.action?.kind !== 'again') start--;
  return start;
}

/** An explanation asks about the same moment many times. */
const lastAsked = new WeakMap<
  Branch,
  { readonly moment: Moment; readonly records: readonly MessageRecord[] }
>();

/** The messages between different nodes since the last reset, in the order of sending, as of moment `to`. */
export function messagesUpTo(branch: Branch, to: number): readonly MessageRecord[] {
  const { moments } = branch;
  const last = lastAsked.get(branch);
  if (last && last.moment === moments[to]) return last.records;
  const start = runStart(branch, to);
  const records = new Map<number, MessageRecord>();
  for (const moment of moments.slice(start, to + 1)) {
    const { index, world, message } = moment;
    const known = message && records.get(message.id);
    const end = endOf(moment);
    if (known)
      Object.assign(known, end ? { ended: moment } : { message: findInFlight(world, message.id) ?? message });
    for (const sent of index === start ? world.inFlight : sentBetween(moments[index - 1]!.world, world))
      records.set(sent.id, { message: sent, sent: moment, cause: end ? known : known?.cause });
  }
  const found = [...records.values()].filter(({ message }) => message.from !== message.to);
  lastAsked.set(branch, { moment: moments[to]!, records: found });
  return found;
}
