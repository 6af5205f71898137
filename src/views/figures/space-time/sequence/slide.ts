/** Slides the diagram when it scrolls during playback, so that the eye can follow the bands. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useSliding } from '../../../shared/motion/entrance.ts';
import type { SequenceBand } from './bands.ts';

/** In real ms. */
const DURATION = 320;

export function useSlide(
  sheet: RefObject<HTMLElement | null>,
  bands: readonly SequenceBand[],
  isPlaying: boolean,
): void {
  const slide = useSliding(sheet, DURATION);
  const previous = useRef(bands);
  useLayoutEffect(() => {
    const was = previous.current.at(-1);
    previous.current = bands;
    const is = bands.find(({ key }) => key === was?.key);
    if (!was || !is || was.x <= is.x || was.width !== is.width || !isPlaying) return;
    slide(is.x - was.x);
  }, [slide, bands, isPlaying]);
}
