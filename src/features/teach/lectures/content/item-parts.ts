/**
 * A passage is one item of the lecture file and the builder, but it plays as one part for each of its steps. Players,
 * handouts and assignments therefore treat it like any other steps.
 */
import type { LectureItem } from '../../../../course/lecture/lecture.ts';
import type { LoadedTarget } from './load-target.ts';

/** The first part has the item's id and text. All have its notes, and they share its time. */
export function partsOf(item: LectureItem, targets: readonly LoadedTarget[]): readonly LectureItem[] {
  if (targets.length === 1) return [item];
  const usual = targets.reduce((sum, { seconds }) => sum + seconds, 0);
  return targets.map(({ step, seconds }, i) => ({
    ...item,
    ...(i > 0 && { id: `${item.id}.${step.id}`, text: '' }),
    seconds: item.seconds && (item.seconds * seconds) / (usual || 1),
  }));
}
