/** Distinguishes drags from clicks on the figure's background. */
import { type RefObject, useEffect, useState } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { type Disc, distance, type Point, pointIn, sideOf } from '../drawing/geometry.ts';

/** A line from where the pointer went down to where it is. */
export type Stroke = readonly [Point, Point];

/** Shorter than this (px) it is a press, not a line. */
const PRESS = 36;

/**
 * Returns the line being dragged, if any. Calls `onStroke` after a drag and `onPress` after a click; both
 * must be stable. Keyboard equivalents exist elsewhere.
 */
export function useStroke(
  ref: RefObject<HTMLElement | null>,
  onStroke: ((stroke: Stroke) => void) | undefined,
  onPress: (at: Point) => void,
): Stroke | undefined {
  const [stroke, setStroke] = useState<Stroke>();
  useEffect(() => {
    const element = ref.current;
    if (!element) return;
    let from: Point | undefined;
    const pointOf = (event: PointerEvent): Point => pointIn(element, event);
    let isOnButton = false;
    const down = (event: PointerEvent) => {
      if (event.button !== 0) return;
      from = pointOf(event);
      isOnButton = event.target instanceof Element && event.target.closest('button, [role=slider]') !== null;
      if (!isOnButton) element.setPointerCapture(event.pointerId);
    };
    const move = (event: PointerEvent) => {
      if (event.buttons === 0) from = undefined;
      if (!from || !onStroke) return;
      const to = pointOf(event);
      const isLine = distance(from, to) > (isOnButton ? PRESS : 8);
      // A drag may start on a node. Capturing the pointer then keeps it from ending in a click.
      if (isLine) element.setPointerCapture(event.pointerId);
      setStroke(isLine ? [from, to] : undefined);
    };
    const up = (event: PointerEvent) => {
      if (!from) return;
      const to = pointOf(event);
      const line: Stroke = [from, to];
      from = undefined;
      setStroke(undefined);
      if (distance(...line) >= PRESS) onStroke?.(line);
      else if (!isOnButton) onPress(to);
    };
    const stop = () => {
      from = undefined;
      setStroke(undefined);
    };
    const escape = (event: KeyboardEvent) => {
      if (event.key === 'Escape') stop();
    };
    element.toggleAttribute('data-tearable', onStroke !== undefined);
    element.addEventListener('pointerdown', down);
    element.addEventListener('pointermove', move);
    element.addEventListener('pointerup', up);
    element.addEventListener('pointercancel', stop);
    window.addEventListener('keydown', escape);
    return () => {
      element.removeEventListener('pointerdown', down);
      element.removeEventListener('pointermove', move);
      element.removeEventListener('pointerup', up);
      element.removeEventListener('pointercancel', stop);
      window.removeEventListener('keydown', escape);
    };
  }, [ref, onStroke, onPress]);
  return stroke;
}

/** Splits the nodes by the infinite line through `a` and `b`. */
export function groupsBeside(
  a: Point,
  b: Point,
  { places }: { readonly places: ReadonlyMap<NodeId, Disc> },
): readonly [left: readonly NodeId[], right: readonly NodeId[]] {
  const left = [...places].filter(([, { at }]) => sideOf(at, a, b) < 0).map(([id]) => id);
  return [left, [...places.keys()].filter((id) => !left.includes(id))];
}
