/** Lays a figure out at no more than a laptop's size, and enlarges all of it to fill a larger screen. */
import { type CSSProperties, type ReactElement, type ReactNode, useRef } from 'react';
import { useSize } from '../../../views/shared/drawing/size.ts';

/** The size of a figure on a laptop, in px. */
const LAPTOP = { width: 880, height: 520 };

export function Enlarged({ children }: { readonly children: ReactNode }): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(root) ?? LAPTOP;
  // In tenths, so that a line of text that comes and goes does not resize everything.
  const by = Math.floor(10 * Math.min(width / LAPTOP.width, height / LAPTOP.height)) / 10;
  return (
    <div ref={root} className="enlarged">
      <div className={by > 1 ? 'scaled' : undefined} style={{ '--by': Math.max(1, by) } as CSSProperties}>
        {children}
      </div>
    </div>
  );
}
