/** Arranges a paused figure. It measures the page, because the size of text depends on fonts and wrapping. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { type Marks, useMarks } from '../subject/marks.ts';
import { sameShape } from '../drawing/memo.ts';
import { usePausedTime } from '../motion/motion.ts';
import type { Annotations } from './annotations.ts';
import { arrangeFigure, type RestingFigure } from './arrangement.ts';
import type { Footprint } from './placement.ts';

/** The parts of a figure, as CSS selectors. */
export interface FigureParts {
  /** The nodes. An arrow's link already ends at them, so only labels avoid them. */
  readonly nodes: string;
  /** What else must stay uncovered. */
  readonly texts: string;
  /** What is moved out of the way, in this order. One with `data-optional` is hidden if it has no room. */
  readonly movable: readonly string[];
  /** What is drawn of a movable part that has no size of its own. */
  readonly pieces?: string;
  /** Places that movable parts cover only if there is no other room. */
  readonly spared?: (root: HTMLElement) => readonly Footprint[];
}

/** How far an element is from where it would be without its `translate`, or from where a role mark will land. */
function shiftOf(element: Element, isMovable: boolean): readonly [x: number, y: number] {
  const mark = element.closest('.mark');
  if (mark) return [0, new DOMMatrix(getComputedStyle(mark).transform).f];
  const [x = 0, y = 0] = isMovable ? getComputedStyle(element).translate.split(' ').map(parseFloat) : [];
  return [x || 0, y || 0];
}

function arrange(
  root: HTMLElement,
  parts: FigureParts,
  annotations: Annotations,
  marks: Marks,
  time: number,
): RestingFigure {
  const { arrows, trails, notes } = annotations;
  const elements = parts.movable.flatMap((selector) => [...root.querySelectorAll<HTMLElement>(selector)]);
  if (arrows.length + trails.length + notes.length + elements.length === 0)
    return { arrows: {}, labels: {}, trails, annotations: [] };
  const frame = { width: root.offsetWidth, height: root.offsetHeight };
  const origin = root.getBoundingClientRect();
  // Presentation mode and thumbnails scale the figure.
  const scale = origin.width / frame.width;
  const footprint = (element: Element, isMovable = false): Footprint => {
    const pieces = isMovable && parts.pieces ? [...element.querySelectorAll(parts.pieces)] : [];
    const boxes = [element, ...pieces].map((piece) => piece.getBoundingClientRect());
    const [left, top] = [Math.min(...boxes.map((box) => box.left)), Math.min(...boxes.map((box) => box.top))];
    const width = (Math.max(...boxes.map((box) => box.right)) - left) / scale;
    const height = (Math.max(...boxes.map((box) => box.bottom)) - top) / scale;
    const [dx, dy] = shiftOf(element, isMovable);
    return {
      x: Math.round((left - origin.left) / scale + width / 2 - dx),
      y: Math.round((top - origin.top) / scale + height / 2 - dy),
      width: Math.round(width),
      height: Math.round(height),
    };
  };
  const all = (selector: string): readonly Footprint[] =>
    [...root.parentElement!.querySelectorAll(selector)].map((element) => footprint(element));

  const measured = {
    frame,
    nodes: all(parts.nodes),
    texts: all(parts.texts),
    movable: elements.map((element) => ({
      ...footprint(element, true),
      isOptional: 'optional' in element.dataset,
    })),
    spared: (elements.length > 0 && parts.spared?.(root)) || [],
    em: parseFloat(getComputedStyle(root.querySelector('.flights') ?? root).fontSize),
  };
  const { resting, moves } = arrangeFigure(measured, annotations, marks, time);
  for (const [i, { style }] of elements.entries()) Object.assign(style, { visibility: '' }, moves[i]);
  return resting;
}

/** Undefined while the figure plays. `annotations` must change its identity whenever the figure's content does. */
export function useRestingFigure(
  root: RefObject<HTMLElement | null>,
  parts: FigureParts,
  annotations: Annotations,
  playhead: Playhead,
): RestingFigure | undefined {
  const time = usePausedTime(playhead);
  const marks = useMarks();
  const [figure, setFigure] = useState<RestingFigure>();
  useLayoutEffect(() => {
    const element = root.current;
    // A video is rendered from paused frames, in which messages must move smoothly.
    if (!element || time === undefined || element.closest('[data-video]')) return;
    const update = (): void => {
      const next = arrange(element, parts, annotations, marks, time);
      setFigure((before) => (sameShape(before, next) ? before : next));
    };
    update();
    // Fonts and lazily loaded labels can change while the arrows stay the same.
    const observer = new MutationObserver((changes) => {
      if (
        changes.some(
          ({ target }) => !(target instanceof Element ? target : target.parentElement)?.closest('.flights'),
        )
      )
        update();
    });
    observer.observe(element.parentElement!, { childList: true, characterData: true, subtree: true });
    document.fonts.addEventListener('loadingdone', update);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', update);
    };
  }, [root, parts, annotations, marks, time]);
  return time === undefined ? undefined : figure;
}
