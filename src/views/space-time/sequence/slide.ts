/** Slides the diagram when it scrolls during playback, so that the eye can follow the bands. */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useReducedMotion } from '../../../ui/reduced-motion.ts';
import type { SequenceBand } from './scene.ts';

/** In real ms. */
const DURATION = 320;

export function useSlide(
  sheet: RefObject<HTMLElement | null>,
  bands: readonly SequenceBand[],
  isPlaying: boolean,
): void {
  const isReduced = useReducedMotion();
  const previous = useRef(bands);
  useLayoutEffect(() => {
    const was = previous.current.at(-1);
    previous.current = bands;
    const is = bands.find(({ key }) => key === was?.key);
    if (!was || !is || was.x <= is.x || was.width !== is.width || !isPlaying || isReduced) return;
    // Added to a slide that is still under way.
    sheet.current?.animate([{ transform: `translateX(${was.x - is.x}px)` }, { transform: 'translateX(0)' }], {
      duration: DURATION,
      easing: 'ease-out',
      composite: sheet.current.getAnimations().length > 0 ? 'add' : 'replace',
    });
  }, [sheet, bands, isPlaying, isReduced]);
}
