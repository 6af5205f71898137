/**
 * Animates in virtual time without per-frame code. Each motion is one compositor animation measured in
 * virtual ms, whose position and rate follow the playhead, so seeking takes effect immediately.
 */
import { type CSSProperties, type RefObject, useLayoutEffect, useSyncExternalStore } from 'react';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { useReducedMotion } from '../../ui/reduced-motion.ts';
import { styleAt } from './style-at.ts';

/** With reduced motion, jump between start, middle and end. */
const KEYED = 'steps(3, jump-none)';

/** An `exact` animation displays a quantity, so reduced motion rounds it only during playback. */
export const easingOf = (reduced: boolean, exact: boolean, playing: boolean): string =>
  reduced && (playing || !exact) ? KEYED : 'linear';

/**
 * An animation lasts this many times as long as its motion. Chromium renders every frame on the main thread while an
 * animation is about to end, so it holds its last keyframe until it is cancelled.
 */
export const HOLD = 16;

/** The same motion in the first `1 / factor` of an animation. Keyframes without an offset are spaced evenly. */
export function heldKeyframes(keyframes: readonly Keyframe[], factor: number): Keyframe[] {
  const moving = keyframes.map((frame, i) => ({
    ...frame,
    offset: (frame.offset ?? i / (keyframes.length - 1)) / factor,
  }));
  return factor === 1 ? moving : [...moving, Object.assign({}, ...moving, { offset: 1 }) as Keyframe];
}

/** Syncs an animation's position and rate with the playhead. `startAt` is in virtual ms. */
function follow(animation: Animation, startAt: number, playhead: Playhead): void {
  const at = playhead.t - startAt;
  if (!playhead.playing || playhead.rate <= 0) {
    animation.pause();
    animation.currentTime = at;
    return;
  }
  animation.playbackRate = playhead.rate;
  // Setting the start time, unlike play(), neither waits a frame nor rewinds what has not begun or has ended.
  animation.startTime = performance.now() - at / playhead.rate;
}

/**
 * Animates an element from `startAt` to `endAt` (virtual ms), holding it at either end. `keyframes` must keep
 * its identity while the path is unchanged. Without a browser, it returns the current frame as a style.
 */
export function useVirtualAnimation(
  ref: RefObject<HTMLElement | null>,
  keyframes: readonly Keyframe[],
  startAt: number,
  endAt: number,
  playhead: Playhead,
  exact = false,
): CSSProperties | undefined {
  const reduced = useReducedMotion();
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    // The steps of reduced motion divide the whole duration.
    const factor = reduced ? 1 : HOLD;
    const duration = Math.max(endAt - startAt, 0.01) * factor;
    const animation = element.animate(heldKeyframes(keyframes, factor), { duration, fill: 'both' });
    const listener = () => {
      if (reduced) animation.effect?.updateTiming({ easing: easingOf(reduced, exact, playhead.playing) });
      follow(animation, startAt, playhead);
    };
    listener();
    const stop = playhead.onChange(listener);
    return () => {
      stop();
      animation.cancel();
    };
  }, [ref, keyframes, startAt, endAt, playhead, reduced, exact]);
  return import.meta.env.SSR ? styleAt(keyframes, startAt, endAt, playhead.t) : undefined;
}

/** Whether the playhead is playing. Its movement causes no render. */
export function usePlaying(playhead: Playhead): boolean {
  return useSyncExternalStore(
    (listener) => playhead.onChange(listener),
    () => playhead.playing,
    () => false,
  );
}

/** Whether it is passing over a wait. */
export function useSkipping(playhead: Playhead): boolean {
  return useSyncExternalStore(
    (listener) => playhead.onChange(listener),
    () => playhead.isSkipping === true,
    () => false,
  );
}

export function useLanding(playhead: Playhead): Playhead['landing'] {
  return useSyncExternalStore(
    (listener) => playhead.onChange(listener),
    () => playhead.landing,
    () => undefined,
  );
}

/** The playhead's time while paused; undefined while playing. */
export function usePausedTime(playhead: Playhead): number | undefined {
  return useSyncExternalStore(
    (listener) => playhead.onChange(listener),
    () => (playhead.playing ? undefined : playhead.t),
    () => playhead.t,
  );
}
