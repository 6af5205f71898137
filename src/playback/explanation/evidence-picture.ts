/** Turns evidence into the subject of a figure. */
import { isActive } from '../../engine/node-faults.ts';
import { isCut, nodeOf, type World } from '../../engine/world.ts';
import { endOf, type MessageRecord, messagesUpTo } from '../../simulator/timeline/messages.ts';
import { emptySubject, type Subject } from '../../simulator/timeline/subject.ts';
import type { Branch, Moment } from '../../simulator/timeline/timeline.ts';

/** More arrows than this cannot be read. */
const MOST_ARROWS = 6;

export function pictureOf(at: number, parts: Partial<Subject>): Subject {
  const messages = parts.messages?.slice(-MOST_ARROWS) ?? [];
  return { ...emptySubject(at), ...parts, messages, isNamed: messages.length > 0 };
}

/** The messages that ended at these moments. Each link keeps only its latest, or with `isFirst` its first. */
export function messagesAt(
  branch: Branch,
  moments: readonly Moment[],
  isFirst = false,
): readonly MessageRecord[] {
  if (moments.length === 0) return [];
  const records = messagesUpTo(branch, Math.max(...moments.map(({ index }) => index))).filter(
    ({ ended }) => ended && moments.includes(ended),
  );
  return [
    ...new Map(
      (isFirst ? records.toReversed() : records).map((one) => [`${one.message.from} ${one.message.to}`, one]),
    ).values(),
  ];
}

/** A sentence for arrows that the faults of `world` would stop, if there are any. */
export function outdatedNote({ messages }: Subject, world: World): string | false {
  const outdated = messages.filter(
    ({ message: { from, to }, ended }) =>
      ended &&
      endOf(ended) === 'delivered' &&
      (isCut(world, from, to) || !isActive(nodeOf(world, from)) || !nodeOf(world, to).up),
  );
  const [first] = outdated.map(({ message }) => message);
  if (!first) return false;
  const shared = [first.from, first.to].find((id) =>
    outdated.every(({ message }) => message.from === id || message.to === id),
  );
  if (outdated.length === 1)
    return `The message from ${first.from} to ${first.to} was sent before the latest fault.`;
  return `${shared ? `${shared}’s messages in the figure` : 'Some messages in the figure'} were sent before the latest fault.`;
}
