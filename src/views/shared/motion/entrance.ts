/** Short animations in real time, for elements that appear or move often. */
import { type RefObject, useCallback, useLayoutEffect, useRef } from 'react';
import { prefersReducedMotion } from '../../ui/reduced-motion.ts';
import { heldKeyframes, HOLD } from './motion.ts';

/** An animation towards an element's own style. */
export interface Entrance {
  readonly keyframes: readonly [from: Keyframe, to: Keyframe];
  readonly ms: number;
}

/** The animations that hold their last keyframe, with the time at which their motion is over. */
const held = new Map<Animation, number>();
let lastRelease: ReturnType<typeof setTimeout> | undefined;

/** Ending an animation costs a frame. So those that are over end when another starts, or else with the last one. */
function hold(animation: Animation, ms: number): void {
  const now = performance.now();
  const release = (time: number): void => {
    for (const [other, overAt] of held)
      if (overAt <= time) {
        other.cancel();
        held.delete(other);
      }
  };
  release(now);
  held.set(animation, now + ms);
  clearTimeout(lastRelease);
  lastRelease = setTimeout(() => release(Infinity), Math.max(...held.values()) - now);
}

/** With reduced motion, only opacity is animated. */
function play(element: Element, { keyframes, ms }: Entrance): Animation | undefined {
  // Exports are taken from an offscreen figure, which must be complete at once.
  if (element.closest('.offscreen')) return undefined;
  const [from, to] = keyframes;
  const timing = { duration: ms, easing: 'ease-out' };
  if (prefersReducedMotion())
    return 'opacity' in from
      ? element.animate(
          keyframes.map(({ opacity }) => ({ opacity })),
          timing,
        )
      : undefined;
  // The compositor cannot run other properties, and holding them would keep the main thread busy.
  if (!('transform' in from)) return element.animate([from, to], timing);
  const animation = element.animate(heldKeyframes([{ ...from, easing: timing.easing }, to], HOLD), ms * HOLD);
  hold(animation, ms);
  return animation;
}

/** Plays the entrance that an element has when it is first rendered, if any. */
export function useEntrance(ref: RefObject<Element | null>, entrance: Entrance | undefined): void {
  const first = useRef(entrance);
  useLayoutEffect(() => {
    const animation = ref.current && first.current && play(ref.current, first.current);
    return () => animation?.cancel();
  }, [ref]);
}

/**
 * Returns a function that slides an element into its new place, after its place has moved right by `distance` px.
 * `x` is the horizontal translation that the element has at rest.
 */
export function useSliding(
  ref: RefObject<Element | null>,
  ms: number,
): (distance: number, x?: number) => void {
  const last = useRef<{
    readonly x: number;
    readonly until: number;
    readonly animation: Animation | undefined;
  }>(undefined);
  return useCallback(
    (distance, x = 0) => {
      const element = ref.current;
      if (!element) return;
      const now = performance.now();
      const before = last.current;
      // A slide that is under way is replaced, because the compositor cannot add animations.
      const left =
        before?.animation && now < before.until
          ? new DOMMatrix(getComputedStyle(element).transform).e - before.x
          : 0;
      before?.animation?.cancel();
      const keyframes = [
        { transform: `translateX(${x + left - distance}px)` },
        { transform: `translateX(${x}px)` },
      ] as const;
      last.current = { x, until: now + ms, animation: play(element, { keyframes, ms }) };
    },
    [ref, ms],
  );
}
