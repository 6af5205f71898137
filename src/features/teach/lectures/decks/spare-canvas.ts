/** Keeps a canvas that is no longer needed for the next page. Allocating one at 4K takes longer than a page turn may. */
import type { Size } from '../../../../views/shared/drawing/size.ts';

export interface SpareCanvas {
  /** The spare one if it has this size, or else a new one. It may still have its old picture. */
  readonly take: (size: Size) => HTMLCanvasElement;
  /** The caller must not use the canvas afterward. */
  readonly give: (canvas: HTMLCanvasElement) => void;
}

export function spareCanvas(): SpareCanvas {
  let spare: HTMLCanvasElement | undefined;
  return {
    take(size) {
      const canvas = spare;
      if (canvas?.width !== size.width || canvas.height !== size.height)
        return Object.assign(document.createElement('canvas'), { width: size.width, height: size.height });
      spare = undefined;
      return canvas;
    },
    give: (canvas) => void (spare = canvas),
  };
}
