import type { CSSProperties } from 'react';
import type { Point } from './geometry.ts';
import type { Size } from './size.ts';

/** The style of an element that fills a rectangle, which is given by its center. */
export const footprintStyle = ({ x, y, width, height }: Point & Size): CSSProperties => ({
  left: x - width / 2,
  top: y - height / 2,
  width,
  height,
});
