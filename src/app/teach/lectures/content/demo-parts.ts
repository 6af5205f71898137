/**
 * A demonstration is one item of the lecture file and the builder, but it plays as one part for each of its steps. Players,
 * handouts and assignments therefore treat it like any other steps.
 */
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import { type LoadedTarget, loadTarget } from './load-target.ts';
import type { Demo } from '../../../../course/lesson/course/demo.ts';

/** The id of the item that a part belongs to. */
export const wholeItemId = (partId: string): string => partId.split('.', 1)[0]!;

/** The first part has the item's id and text. All have its notes, and they share its time. */
export const partsOf = (
  item: LectureItem,
  { lesson }: Demo,
): readonly (readonly [LectureItem, Promise<LoadedTarget>])[] =>
  lesson.steps.map(({ id, time }, i) => [
    {
      ...item,
      ...(i > 0 && { id: `${item.id}.${id}`, text: '' }),
      seconds: item.seconds && (item.seconds * time!) / (60 * lesson.minutes),
    },
    loadTarget(item, {}, i),
  ]);
