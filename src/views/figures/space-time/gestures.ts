/** Zooms and pans the space-time diagram by wheel, pinch and drag. Shift-drag selects a range. */
import { brushX, type D3BrushEvent } from 'd3-brush';
import { select } from 'd3-selection';
import { type D3ZoomEvent, zoom, type ZoomBehavior, zoomIdentity } from 'd3-zoom';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useStableCallback } from '../../shared/drawing/memo.ts';
import { SHORTEST } from './window.ts';

/** What gestures act on. */
export interface GestureTarget {
  readonly from: number;
  readonly span: number;
  readonly width: number;
  readonly height: number;
  /** The right end of what can be reached, virtual ms. */
  readonly end: number;
  /** Requests a window, in virtual ms. */
  readonly onWindow: (from: number, to: number) => void;
  /** Reports a selected range as fractions of the width. */
  readonly onMark: (left: number, right: number) => void;
}

/** Attaches zooming to the plot and brushing to its overlay. */
export function useGestures(
  plot: RefObject<HTMLElement | null>,
  overlay: RefObject<SVGGElement | null>,
  grip: GestureTarget,
): void {
  const { from, span, width, height, end, onWindow, onMark } = grip;
  const zooming = useRef<ZoomBehavior<HTMLElement, unknown>>(undefined);
  const toWindow = useStableCallback(onWindow);
  const mark = useStableCallback(onMark);

  useLayoutEffect(() => {
    const element = plot.current;
    if (!element) return;
    const behaviour = zoom<HTMLElement, unknown>()
      .filter((event: MouseEvent) => {
        const onHead = event.target instanceof Element && event.target.closest('.space-time-knob') !== null;
        return !onHead && !event.shiftKey && event.button === 0;
      })
      .clickDistance(4)
      .on('zoom', ({ sourceEvent, transform: { k, x } }: D3ZoomEvent<HTMLElement, unknown>) => {
        if (sourceEvent) toWindow(-x / k, (-x + element.clientWidth) / k);
      });
    zooming.current = behaviour;
    const selection = select(element);
    selection.call(behaviour).on('dblclick.zoom', null);
    return () => {
      selection.on('.zoom', null);
    };
  }, [plot, toWindow]);

  useLayoutEffect(() => {
    const element = plot.current;
    const behaviour = zooming.current;
    if (!element || !behaviour || width <= 0) return;
    const right = Math.max(end, from + span);
    behaviour
      .extent([
        [0, 0],
        [width, height],
      ])
      .scaleExtent([width / right, width / SHORTEST])
      .translateExtent([
        [0, -Infinity],
        [right, Infinity],
      ]);
    const k = width / span;
    select(element).call((selection) => {
      behaviour.transform(selection, zoomIdentity.translate(-from * k, 0).scale(k));
    });
  }, [plot, from, span, width, height, end]);

  useLayoutEffect(() => {
    const group = overlay.current;
    if (!group || width <= 0) return;
    const behaviour = brushX<unknown>()
      .extent([
        [0, 0],
        [width, height],
      ])
      .filter((event: MouseEvent) => event.shiftKey && event.button === 0)
      .on('end', ({ selection, sourceEvent }: D3BrushEvent<unknown>) => {
        if (!selection || !sourceEvent) return;
        const [left, right] = selection as [number, number];
        select(group).call((it) => {
          behaviour.move(it, null);
        });
        if (right - left > 4) mark(left / width, right / width);
      });
    const selection = select(group);
    selection.call(behaviour);
    return () => {
      selection.on('.brush', null).selectAll('*').remove();
    };
  }, [overlay, width, height, mark]);
}
