/** The words that a picture puts on the parts of its subject. */
import type { MessageDisplay } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import type { Marks } from './marks.ts';

type Scope = Pick<Marks, 'subject' | 'hidesHints'>;

/** What a message says instead of its own label at moment `now`: the author's words, or the reason for a refusal. */
export function relabeled(
  { subject, hidesHints }: Scope,
  now: number,
  id: number,
  { reasons }: MessageDisplay,
  sent?: Moment,
): string | undefined {
  const record = subject?.messages.find(({ message }) => message.id === id);
  if (record?.label !== undefined && subject!.at === now) return record.label;
  if (!reasons || hidesHints) return undefined;
  const notes = (sent ?? record?.sent)?.fired.flatMap((rule) => rule.notes);
  return reasons[notes?.find(({ what }) => what === 'refused')?.because ?? ''];
}

export const nodeLabel = ({ subject }: Scope, now: number, id: NodeId): string | undefined =>
  subject?.at === now ? subject.nodes.find(({ node, label }) => node === id && label)?.label : undefined;
