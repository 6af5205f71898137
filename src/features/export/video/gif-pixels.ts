/** Turns the pixels of a GIF's frame into indexes of its palette. */
import { nearestColorIndex, type Palette } from 'gifenc';

/** The transparent index, used for unchanged pixels. */
export const CLEAR = 255;

const pixelsOf = (rgba: Uint8ClampedArray): Uint32Array =>
  new Uint32Array(rgba.buffer, rgba.byteOffset, rgba.length / 4);

/**
 * The nearest color for each pixel that differs from the frame before. gifenc's `applyPalette` gives similar colors the
 * index of whichever comes first, so the background would return in another shade wherever something had moved.
 */
export function indexChanges(
  rgba: Uint8ClampedArray,
  before: Uint8ClampedArray | undefined,
  palette: Palette,
): Uint8Array {
  const [now, was] = [pixelsOf(rgba), before && pixelsOf(before)];
  const colors = palette.slice(0, CLEAR);
  const known = new Map<number, number>();
  const indexes = new Uint8Array(now.length).fill(CLEAR);
  for (let i = 0; i < now.length; i++) {
    const pixel = now[i]!;
    if (pixel === was?.[i]) continue;
    const index = known.get(pixel) ?? nearestColorIndex(colors, [...rgba.subarray(4 * i, 4 * i + 3)]);
    known.set(pixel, index);
    indexes[i] = index;
  }
  return indexes;
}
