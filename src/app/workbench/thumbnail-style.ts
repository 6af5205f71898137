/** The sizes of a thumbnail, in CSS px. A style sheet can change them all by the factor `--thumbnail-size`. */
import type { CSSProperties } from 'react';

const sized = (value: string | number): string => `calc(${value} * var(--thumbnail-size, 1))`;

export const thumbnailBox = (width: number, height: number): CSSProperties => ({
  width: sized(`${width}px`),
  height: sized(`${height}px`),
});

/** For a `.scaled` element that is laid out at this size. */
export const thumbnailContent = (width: number, height: number, scale: number): CSSProperties =>
  ({ width, height, '--by': sized(scale) }) as CSSProperties;
