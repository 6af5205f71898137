/** What Edit changes at a stop of a lecture. */
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import type { PassageStop } from '../../../../course/lesson/passage-stops.ts';
import { DEMO_PREFIX, isOwn, wholeItemId } from '../../../../course/lesson/ids/id.ts';
import { editorLink, type StopEditor } from '../../../../app/controls/EditItem.tsx';
import { lectureAddress } from '../address.ts';
import { keptStops, type LoadedPassage } from '../content/load-passage.ts';
import type { LecturePlayer } from './lecture-player.ts';

export interface EditedPassage {
  readonly item: LectureItem;
  readonly passage: LoadedPassage;
  readonly stop: PassageStop;
}

/** A passage is changed in place, and the lecturer's own text in the builder. A detour and a lone demonstration are copied. */
export function stopEditorOf(
  { key, lecture, store }: LecturePlayer,
  stopIndex: number,
  onEdit: (edited: EditedPassage) => void,
): StopEditor | undefined {
  const { current, detour } = store.getState();
  const { passage, step, lesson } = current.target;
  const item = lecture.items.find(({ id }) => id === wholeItemId(current.item.id));
  // The lecturer's introduction is a stop of its own.
  const stopNumber = stopIndex - Number(current.prose.length > 0);
  const stop =
    passage && keptStops(passage).filter(({ place }) => place.startsWith(`${step.id}/`))[stopNumber];
  if (stop && item && !detour && !key.startsWith(DEMO_PREFIX))
    return { label: 'Edit', onClick: () => onEdit({ item, passage, stop }) };
  if (stop && !Object.hasOwn(lecture.lessons, lesson.id))
    return editorLink({ page: 'write', own: lesson.id, step: step.id, stop: step.stops?.[stopNumber] });
  return item && isOwn(key) ? { label: 'Edit', href: lectureAddress(key, 'edit', item.id) } : undefined;
}
