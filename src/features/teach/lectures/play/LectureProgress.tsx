/** The position within the lecture, or the way back from a detour. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { numberedItemAt, numberedItems } from '../content/numbering.ts';
import type { LecturePlayer } from './lecture-player.ts';

/** The place in words, and as a fraction of the lecture. A passage that stands alone counts its stops. */
function placeIn({ items }: LecturePlayer, part: number, stop: number): readonly [string, number] {
  const here = numberedItemAt(items, part);
  if (!here) return ['End', 1];
  const { length } = numberedItems(items);
  if (!items[part]!.target.demo && here.end === here.index + 1)
    return [`${here.number} of ${length}`, here.number / length];
  const stopsBefore = (end: number): number =>
    items
      .slice(here.index, end)
      .reduce((sum, { step }) => sum + (step.headlines ?? step.stops ?? []).length, 0);
  const [shown, all] = [stopsBefore(part) + stop + 1, stopsBefore(here.end)];
  return [
    length > 1 ? `${here.number} of ${length}` : `${shown} of ${all}`,
    (here.number - 1 + shown / all) / length,
  ];
}

export function LectureProgress({
  player,
  onOverview,
}: {
  readonly player: LecturePlayer;
  readonly onOverview?: () => void;
}): ReactElement {
  const { index, detour, lessonPlayer } = useStore(player.store);
  const { stopIndex } = useStore(lessonPlayer.store);
  if (detour)
    return (
      <button type="button" className="lecture-progress lecture-detour" onClick={player.endDetour}>
        ◂ Back to the lecture (Shift E)
      </button>
    );
  const [label, fraction] = placeIn(player, index, stopIndex);
  const bar = <progress value={fraction} aria-label={label} />;
  return onOverview ? (
    <button type="button" className="lecture-progress" aria-label={`${label}: overview`} onClick={onOverview}>
      {bar}
      {label}
    </button>
  ) : (
    <div className="lecture-progress">{bar}</div>
  );
}
