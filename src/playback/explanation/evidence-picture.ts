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
  return { ...emptySubject(at), ...parts, messages, isNamed: messages.length > 0, keepsOthers: true };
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

/** Whether the faults of `world` would stop a message that was delivered before them. Its arrow would contradict the picture. */
export const isOutdated = ({ message: { from, to }, ended }: MessageRecord, world: World): boolean =>
  ended !== undefined &&
  endOf(ended) === 'delivered' &&
  (isCut(world, from, to) || !isActive(nodeOf(world, from)) || !nodeOf(world, to).up);
