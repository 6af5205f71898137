/** Numbers the key events above the diagram, omitting numbers that would overlap. */
import type { ReactElement } from 'react';
import type { Branch } from '../../../simulator/timeline/timeline.ts';

/** A marker's size including its margin, in px. */
export const MARKER_SIZE = 20;

/** `placeOf` maps a time to x, or to undefined outside the window. */
export function KeyEventMarkers({
  keyEvents,
  branch,
  index,
  placeOf,
  bottom,
}: {
  readonly keyEvents: readonly { readonly index: number }[];
  readonly branch: Branch;
  readonly index: number;
  readonly placeOf: (t: number) => number | undefined;
  readonly bottom: number;
}): ReactElement {
  const here = keyEvents.findLast((event) => event.index <= index);
  const placed = keyEvents.flatMap((event, i) => {
    const x = placeOf(branch.moments[event.index]?.world.now ?? 0);
    return x === undefined ? [] : [{ n: i + 1, x, event }];
  });
  const shown = placed.reduce<readonly (typeof placed)[number][]>(
    (all, next) =>
      next.event !== here && next.x < (all.at(-1)?.x ?? -Infinity) + MARKER_SIZE ? all : [...all, next],
    [],
  );
  return (
    <div className="space-time-key-events" aria-hidden="true">
      {shown.map(({ n, x, event }) => (
        <i
          key={n}
          className={event === here ? 'space-time-key-event-here' : ''}
          style={{ left: x, height: bottom }}
        >
          <b>{n}</b>
        </i>
      ))}
    </div>
  );
}
