import { expect, it } from 'vitest';
import { CLEAR, indexChanges } from './gif-pixels.ts';

const PAPER = [250, 248, 243] as const;
/** The faint edge of a shape. It equals the paper in 16-bit color. */
const EDGE = [248, 248, 240] as const;
const RED = [179, 54, 31] as const;

const frame = (...colors: (readonly number[])[]) =>
  new Uint8ClampedArray(colors.flatMap((rgb) => [...rgb, 255]));

it('restores the exact background where a shape has left, and omits what is unchanged', () => {
  const palette = [PAPER, EDGE, RED];
  const first = frame(PAPER, RED, PAPER);
  expect([...indexChanges(first, undefined, palette)]).toEqual([0, 2, 0]);
  expect([...indexChanges(frame(EDGE, PAPER, PAPER), first, palette)]).toEqual([1, 0, CLEAR]);
});
