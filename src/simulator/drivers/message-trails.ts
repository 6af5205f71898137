/** Everything that each node has sent, or received, by type. */
import type { RecordedMessage } from '../../engine/lemma.ts';
import { Trail } from '../../engine/trail.ts';

/** By the index of the node. */
export type MessageTrails = readonly ReadonlyMap<string, Trail<RecordedMessage>>[];

export const recordedIn = (record: MessageTrails, node: number, type: string): Trail<RecordedMessage> =>
  record[node]!.get(type) ?? Trail.EMPTY;

export function withMessages(
  record: MessageTrails,
  node: number,
  at: number,
  messages: readonly Omit<RecordedMessage, 'at'>[],
): MessageTrails {
  if (messages.length === 0) return record;
  const byType = new Map(record[node]);
  for (const { from, to, body, sentAt } of messages) {
    const earlier: Trail<RecordedMessage> = byType.get(body.type) ?? Trail.EMPTY;
    byType.set(body.type, earlier.with({ at, from, to, body, sentAt }));
  }
  return record.with(node, byType);
}
