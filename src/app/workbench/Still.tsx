/** A noninteractive thumbnail of one moment. */
import { type ReactElement, useEffect, useMemo } from 'react';
import { createPlayer } from '../../playback/player/player.ts';
import type { Size } from '../../views/shared/drawing/size.ts';
import { Figure } from './Figure.tsx';
import { thumbnailBox, thumbnailContent } from './thumbnail-style.ts';
import type { StillView } from './figure-view.ts';
import './still.css';

/** The size in CSS px at which the figure is laid out before scaling. */
const DRAWN = { width: 380, height: 360 };

export interface StillProps {
  readonly view: StillView;
  /** In CSS px. */
  readonly width: number;
  /** The layout size before scaling, in CSS px. */
  readonly drawn?: Partial<Size> | undefined;
}

export const stillSize = (width: number): Size => ({ width, height: (width * DRAWN.height) / DRAWN.width });

export function Still({ view, width, drawn }: StillProps): ReactElement {
  const { run, index, marks } = view;
  const { protocol, branch } = run;
  const still = useMemo(() => createPlayer({ protocol, branch }, index), [protocol, branch, index]);
  useEffect(() => () => still.close(), [still]);
  const size = { ...DRAWN, ...drawn };
  const scale = width / size.width;
  return (
    <div
      className="still"
      style={thumbnailBox(width, scale * size.height)}
      data-asking={marks?.hidesHints || undefined}
      inert
      aria-hidden="true"
    >
      <div style={thumbnailContent(size.width, size.height, scale)} className="still-inside scaled">
        <Figure view={{ ...view, player: still }} isPresented />
      </div>
    </div>
  );
}
