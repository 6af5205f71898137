/** Encodes a GIF with a shared palette, storing only the pixels that change. */
import { GIFEncoder, type Palette, quantize } from 'gifenc';
import { CLEAR, indexChanges } from './gif-pixels.ts';

/** A GIF being written. */
export interface GifWriter {
  /** Adds an RGBA frame with a duration in ms. */
  readonly add: (rgba: Uint8ClampedArray, ms: number) => void;
  readonly finish: () => Uint8Array<ArrayBuffer>;
}

/** The error per channel above which a frame gets a new palette. */
const NEAR = 14;
/** The stricter limit for large areas. */
const FLAT = 4;

/** Colors with fewer sampled pixels are ignored. */
const NOTICED = 10;

/** This many of the most frequent colors are kept exactly, so that similar tints stay distinct. */
const EXACT = 60;
/** The limit after adding rare but vivid colors, such as the red of a crash. */
const TOGETHER = 180;

/** Begins a GIF of that size. */
export function createGif(width: number, height: number): GifWriter {
  const gif = GIFEncoder();
  let palette: Palette | undefined;
  /** The global palette. Frames that use another carry a local one. */
  let common: Palette | undefined;
  let before: Uint8ClampedArray | undefined;
  /** Centiseconds written and ms elapsed, tracked so that rounding errors do not accumulate. */
  let writtenCs = 0;
  let passed = 0;
  const delayOf = (ms: number): number => {
    passed += ms;
    const delay = Math.max(Math.round(passed / 10) - writtenCs, 2);
    writtenCs += delay;
    return delay * 10;
  };
  return {
    add(rgba, ms) {
      const isFirst = before === undefined;
      const own = !palette || needsNewPalette(rgba, palette) ? paletteOf(rgba) : undefined;
      palette = own ?? palette!;
      common ??= palette;
      gif.writeFrame(indexChanges(rgba, before, palette), width, height, {
        ...((isFirst || palette !== common) && { palette }),
        delay: delayOf(ms),
        ...(isFirst ? { repeat: 0 } : { transparent: true, transparentIndex: CLEAR }),
        // Draw the next frame over this one.
        dispose: 1,
      });
      before = rgba;
    },
    finish() {
      gif.finish();
      return gif.bytes();
    },
  };
}

/** A histogram of 24-bit colors, sampling every third pixel. */
function histogramOf(rgba: Uint8ClampedArray): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (let i = 0; i < rgba.length; i += 12) {
    const color = (rgba[i]! << 16) | (rgba[i + 1]! << 8) | rgba[i + 2]!;
    counts.set(color, (counts.get(color) ?? 0) + 1);
  }
  return counts;
}

/** A color of 24 bits in its channels. */
const channels = (color: number): readonly [r: number, g: number, b: number] => [
  color >> 16,
  (color >> 8) & 255,
  color & 255,
];

/** Whether the palette has a color within `near` per channel. */
const isKnown = (
  palette: Palette,
  [r, g, b]: readonly [r: number, g: number, b: number],
  near: number,
): boolean =>
  palette.some(
    ([pr, pg, pb]) => Math.abs(pr - r) < near && Math.abs(pg - g) < near && Math.abs(pb - b) < near,
  );

/** Builds a palette from frequent, vivid and quantized colors, leaving one index for transparency. */
function paletteOf(rgba: Uint8ClampedArray): Palette {
  const counts = [...histogramOf(rgba)].sort(([, a], [, b]) => b - a);
  const chosen = counts.slice(0, EXACT).map(([color]) => channels(color));
  const vivid = counts
    .slice(EXACT)
    .filter(([, count]) => count > 2)
    .map(([color, count]) => {
      const parts = channels(color);
      return { parts, weight: count * (1 + (Math.max(...parts) - Math.min(...parts)) / 8) };
    })
    .sort((a, b) => b.weight - a.weight);
  for (const { parts } of vivid) {
    if (chosen.length >= TOGETHER) break;
    if (!isKnown(chosen, parts, NEAR - 2)) chosen.push(parts);
  }
  const palette = [...chosen, ...quantize(rgba, CLEAR - chosen.length)].slice(0, CLEAR);
  return [...palette, ...Array.from({ length: 256 - palette.length }, () => [0, 0, 0] as const)];
}

/** Whether a frame has a significant color that the palette lacks. */
function needsNewPalette(rgba: Uint8ClampedArray, palette: Palette): boolean {
  const wide = rgba.length / 12 / 200;
  for (const [color, count] of histogramOf(rgba)) {
    // In a wide patch a small difference shows.
    const near = count > wide ? FLAT : NEAR;
    if (count >= NOTICED && !isKnown(palette, channels(color), near)) return true;
  }
  return false;
}
