/** Computes one frame of an animation, for figures that are rendered without a browser. */
import type { CSSProperties } from 'react';
import { clamp } from '../../ui/clamp.ts';

/** An argument of a CSS function, or a bare number. The 3 in `translate3d` is neither. */
const NUMBER = /(?<![\w.])-?\d+(?:\.\d+)?/g;

function valueAt(keyframes: readonly Keyframe[], property: string, progress: number): string | undefined {
  const frames = keyframes
    .map((frame, i) => ({ value: frame[property], offset: frame.offset ?? i / (keyframes.length - 1) }))
    .filter(({ value }) => value !== undefined);
  const from = frames.findLast(({ offset }) => offset <= progress) ?? frames[0];
  const to = frames.find(({ offset }) => offset > progress);
  if (!from || !to || from === to) return from && String(from.value);
  const part = (progress - from.offset) / (to.offset - from.offset);
  const targets = [...String(to.value).matchAll(NUMBER)].map(Number);
  return String(from.value).replace(NUMBER, (text) => {
    const start = Number(text);
    return String(Number((start + part * ((targets.shift() ?? start) - start)).toFixed(2)));
  });
}

/** The transform and opacity at `time`. All transforms must consist of the same functions. */
export function styleAt(
  keyframes: readonly Keyframe[],
  startAt: number,
  endAt: number,
  time: number,
): CSSProperties {
  const progress = clamp((time - startAt) / Math.max(endAt - startAt, 0.01), 0, 1);
  return {
    transform: valueAt(keyframes, 'transform', progress),
    opacity: valueAt(keyframes, 'opacity', progress),
  };
}
