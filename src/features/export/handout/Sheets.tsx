/** Parts of a handout on sheets that fit A4 and Letter. */
import { type ReactElement, useLayoutEffect, useRef } from 'react';
import { sheetsOf } from './pagination.ts';
import type { HandoutPart } from './part.tsx';
import type { Drawing } from './figures.ts';

/** The usable height of a sheet in px: 242 mm, excluding the page number. */
const ROOM = (242 / 25.4) * 96;

/** From this aspect ratio a figure takes the full width. */
const WIDE = 1.6;

/** Renders a part. `empty` reserves the figure's space without drawing it. */
export function PartView({
  part: { drawing, node },
  empty = false,
}: {
  readonly part: HandoutPart;
  readonly empty?: boolean;
}): ReactElement {
  return (
    <div className="part">
      {drawing && <Picture drawing={drawing} empty={empty} />}
      {node}
    </div>
  );
}

function Picture({ drawing, empty }: { readonly drawing: Drawing; readonly empty: boolean }): ReactElement {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!empty) place.current?.replaceChildren(drawing.picture);
  }, [drawing, empty]);
  const { aspect } = drawing;
  return (
    <div
      ref={place}
      className={aspect > WIDE ? 'paper-picture paper-wide' : 'paper-picture'}
      style={{ aspectRatio: aspect }}
    />
  );
}

/** Measures the parts in a hidden column and reports their pagination. */
export function Measure({
  parts,
  onSheets,
}: {
  readonly parts: readonly HandoutPart[];
  readonly onSheets: (sheets: readonly (readonly HandoutPart[])[]) => void;
}): ReactElement {
  const column = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    let isHere = true;
    const measure = (): void => {
      if (!isHere || !column.current) return;
      if (column.current.querySelector('[aria-busy]')) return;
      const heights = [...column.current.children].map((child) => child.getBoundingClientRect().height);
      const sheets = sheetsOf(
        parts.map(({ first, keepWithNext, keepTogether }, i) => ({
          first,
          keepWithNext,
          keepTogether,
          height: heights[i]!,
        })),
        ROOM,
      );
      onSheets(sheets.map((on) => on.map((i) => parts[i]!)));
    };
    const schedule = (): void => void document.fonts.ready.then(measure);
    // Tables and formulas are loaded on demand, and have no height until then.
    const observer = new MutationObserver(schedule);
    observer.observe(column.current!, { childList: true, subtree: true });
    document.fonts.addEventListener('loadingdone', schedule);
    schedule();
    return () => {
      isHere = false;
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', schedule);
    };
  }, [parts, onSheets]);
  return (
    <div ref={column} className="handout-measure sheet" aria-hidden="true" inert>
      {parts.map((part, i) => (
        <PartView key={i} part={part} empty />
      ))}
    </div>
  );
}
