/** The position within the lecture, or the way back from a detour. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import type { LecturePlayer } from './lecture-player.ts';

export function LectureProgress({
  player,
  onOverview,
}: {
  readonly player: LecturePlayer;
  readonly onOverview?: () => void;
}): ReactElement {
  const { index, detour } = useStore(player.store);
  const { length } = player.items;
  if (detour)
    return (
      <button type="button" className="lecture-progress lecture-detour" onClick={player.endDetour}>
        ◂ Back to the lecture (Shift E)
      </button>
    );
  const label = index < length ? `${index + 1} of ${length}` : 'End';
  const bar = <progress value={index + 1} max={length} aria-label={label} />;
  return onOverview ? (
    <button type="button" className="lecture-progress" aria-label={`${label}: overview`} onClick={onOverview}>
      {bar}
      {label}
    </button>
  ) : (
    <div className="lecture-progress">{bar}</div>
  );
}
