/** Tells drags on a figure from clicks and from scrolling. */
import { type RefObject, useEffect, useEffectEvent } from 'react';
import type { Point } from '../drawing/geometry.ts';
import { contentPointIn } from './node-places.ts';
import { extentOf, PRESS, type Stroke } from './stroke-shape.ts';

/** A pointer within this many px of where it went down has not moved yet. */
const TREMOR = 8;
/** A finger that rests for this many ms before it moves does not scroll. */
const HOLD = 300;

/** A tap ends with its click or, if none comes, with the next input. */
const AFTER_TAP = ['click', 'pointerdown', 'keydown'];

interface StrokeHandlers {
  /** Whether a finger that sets out like this draws, even in a direction that would scroll the page. */
  readonly isGuided: (stroke: Stroke) => boolean;
  /** Called as the stroke grows, and with undefined when it ends in any way. */
  readonly onDraw: (stroke: Stroke | undefined) => void;
  readonly onRelease: (stroke: Stroke) => void;
  /** A click on the background. */
  readonly onPress: ((at: Point) => void) | undefined;
}

interface Drag {
  readonly since: number;
  readonly isOnButton: boolean;
  stroke: Stroke;
  preventsScrolling: boolean;
}

/** Without `canDraw`, only presses are reported. Keyboard equivalents exist elsewhere. */
export function useStroke(
  ref: RefObject<HTMLElement | null>,
  canDraw: boolean,
  handlers: StrokeHandlers,
): void {
  const newest = useEffectEvent(() => handlers);
  useEffect(() => {
    const element = ref.current;
    if (!element) return;
    let drag: Drag | undefined;
    let isTapped = false;
    const stop = (): void => {
      drag = undefined;
      newest().onDraw(undefined);
    };
    const down = (event: PointerEvent): void => {
      // A second finger zooms.
      if (event.button !== 0 || (event.pointerType === 'touch' && !event.isPrimary)) return stop();
      const at = contentPointIn(element, event);
      drag = {
        since: event.timeStamp,
        isOnButton: event.target instanceof Element && event.target.closest('button, [role=slider]') !== null,
        stroke: [at],
        preventsScrolling: false,
      };
      if (!drag.isOnButton) element.setPointerCapture(event.pointerId);
    };
    const move = (event: PointerEvent): void => {
      if (!drag || !canDraw) return;
      if (event.buttons === 0) return stop();
      drag.preventsScrolling ||= event.timeStamp - drag.since > HOLD && extentOf(drag.stroke) < TREMOR;
      drag.stroke = [...drag.stroke, contentPointIn(element, event)];
      drag.preventsScrolling ||= extentOf(drag.stroke) > TREMOR / 2 && newest().isGuided(drag.stroke);
      if (extentOf(drag.stroke) < (drag.isOnButton ? PRESS : TREMOR)) return;
      // Capturing the pointer keeps a drag that started on a button from ending in a click.
      element.setPointerCapture(event.pointerId);
      newest().onDraw(drag.stroke);
    };
    const up = (event: PointerEvent): void => {
      if (!drag) return;
      const { stroke, isOnButton } = drag;
      const at = contentPointIn(element, event);
      stop();
      if (extentOf([...stroke, at]) >= PRESS) newest().onRelease(stroke);
      else if (!isOnButton) {
        isTapped = event.pointerType === 'touch';
        newest().onPress?.(at);
      }
    };
    // A tap's click comes after the menu that the tap has opened, and would choose whatever lies under the finger.
    const click = (event: Event): void => {
      if (isTapped && event.type === 'click' && !element.contains(event.target as Node))
        event.stopPropagation();
      isTapped = false;
    };
    // `touch-action` goes by the element that is touched, and any label may lie on top of a guide.
    const touch = (event: TouchEvent): void => {
      if (!drag?.preventsScrolling || !event.cancelable) return;
      // A tap that trembles must still become a click.
      if (!drag.isOnButton || extentOf(drag.stroke) > TREMOR / 2) event.preventDefault();
    };
    const escape = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || !drag) return;
      event.preventDefault();
      stop();
    };
    element.toggleAttribute('data-tearable', canDraw);
    element.addEventListener('pointerdown', down);
    element.addEventListener('touchmove', touch, { passive: false });
    // A node at the edge is dragged out of the figure before the pointer is captured.
    window.addEventListener('pointermove', move);
    window.addEventListener('pointerup', up);
    window.addEventListener('pointercancel', stop);
    window.addEventListener('keydown', escape);
    for (const type of AFTER_TAP) window.addEventListener(type, click, true);
    return () => {
      stop();
      element.removeEventListener('pointerdown', down);
      element.removeEventListener('touchmove', touch);
      window.removeEventListener('pointermove', move);
      window.removeEventListener('pointerup', up);
      window.removeEventListener('pointercancel', stop);
      window.removeEventListener('keydown', escape);
      for (const type of AFTER_TAP) window.removeEventListener(type, click, true);
    };
  }, [ref, canDraw]);
}
