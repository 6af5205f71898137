/** Arranges a paused figure. It measures the page, because the size of text depends on fonts and wrapping. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Playhead } from '../../timeline/playhead.ts';
import { useMarks } from '../marks.ts';
import { sameShape } from '../memo.ts';
import { usePausedTime } from '../motion.ts';
import type { Size } from '../size.ts';
import { textWidth } from '../text-width.ts';
import { type ArrowShape, FEW, wordings } from './arrow-shape.ts';
import { type Footprint, nearestFree, overlaps } from './placement.ts';
import {
  footprintsOf,
  type RestingArrow,
  restingArrows,
  type RestingLabel,
  restingLabels,
} from './resting.ts';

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

/** What a figure's layout says about its parts. It stands in for measurements where there is no browser. */
export interface EstimatedParts {
  readonly frame: Size;
  readonly nodes: readonly Footprint[];
  readonly texts: readonly Footprint[];
}

/** By message id. */
export interface RestingFigure {
  readonly arrows: Readonly<Record<number, RestingArrow>>;
  readonly labels: Readonly<Record<number, RestingLabel>>;
}

/** A label's padding and borders in px. */
const LABEL_FRAME = { width: 12, height: 6 };
/** The size of a label's font in px, unless the reader has changed it. */
const USUAL_EM = 12;

/** How far an element is from where it would be without its `translate`, or from where a role mark will land. */
function shiftOf(element: Element, isMovable: boolean): readonly [x: number, y: number] {
  const mark = element.closest('.mark');
  if (mark) return [0, new DOMMatrix(getComputedStyle(mark).transform).f];
  const [x = 0, y = 0] = isMovable ? getComputedStyle(element).translate.split(' ').map(parseFloat) : [];
  return [x || 0, y || 0];
}

const shaftsOf = (placed: ReadonlyMap<number, RestingArrow>): readonly Footprint[] =>
  [...placed.values()].filter(({ count }) => count > 0).flatMap(footprintsOf);

function arrange(
  root: HTMLElement,
  parts: FigureParts,
  arrows: readonly ArrowShape[],
  groups: readonly (readonly ArrowShape[])[],
  time: number,
): RestingFigure {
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

  const movables = parts.movable
    .flatMap((selector) => [...root.querySelectorAll<HTMLElement>(selector)])
    .map((element) => ({ element, box: footprint(element, true) }));
  if (arrows.length === 0 && movables.length === 0) return { arrows: {}, labels: {} };
  const texts = [...all(parts.texts)];
  const fixed = [...texts, ...all(parts.nodes)];
  const spared = (movables.length > 0 && parts.spared?.(root)) || [];
  const em = parseFloat(getComputedStyle(root.querySelector('.flight') ?? root).fontSize);

  let resting = restingArrows(arrows, time, texts);
  for (const { element, box } of movables) {
    const taken = [...fixed, ...shaftsOf(resting)];
    const free = nearestFree(box, [...taken, ...spared], frame) ?? nearestFree(box, taken, frame);
    const { x = 0, y = 0 } = free ?? nearestFree(box, fixed, frame) ?? {};
    const placed = { ...box, x: box.x + x, y: box.y + y };
    // Without room between the arrows, they give way. If one cannot, an optional part is left out.
    const yielded = free ? resting : restingArrows(arrows, time, [...texts, placed]);
    const isLeftOut =
      !free && 'optional' in element.dataset && shaftsOf(yielded).some((shaft) => overlaps(shaft, placed));
    Object.assign(element.style, { translate: `${x}px ${y}px`, visibility: isLeftOut ? 'hidden' : '' });
    if (isLeftOut) continue;
    resting = yielded;
    fixed.push(placed);
    texts.push(placed);
  }
  return labelled(arrows, groups, resting, { frame, fixed, em });
}

function labelled(
  arrows: readonly ArrowShape[],
  groups: readonly (readonly ArrowShape[])[],
  resting: ReadonlyMap<number, RestingArrow>,
  { frame, fixed, em }: { readonly frame: Size; readonly fixed: readonly Footprint[]; readonly em: number },
): RestingFigure {
  const shafts = shaftsOf(resting);
  const sizeOf = (text: string) => ({
    width: Math.ceil(textWidth(text, 'mono', em)) + LABEL_FRAME.width,
    height: Math.ceil(em) + LABEL_FRAME.height,
  });
  const labels = restingLabels(
    groups,
    resting,
    { frame, taken: [...fixed, ...shafts], sizeOf },
    arrows.length <= FEW,
  );
  return { arrows: Object.fromEntries(resting), labels: Object.fromEntries(labels) };
}

/** Undefined while the figure plays. `arrows` must change its identity whenever the figure's content does. */
export function useRestingFigure(
  root: RefObject<HTMLElement | null>,
  parts: FigureParts,
  arrows: readonly ArrowShape[],
  playhead: Playhead,
  estimate: (() => EstimatedParts) | undefined,
): RestingFigure | undefined {
  const time = usePausedTime(playhead);
  const marks = useMarks();
  const [figure, setFigure] = useState<RestingFigure>();
  useLayoutEffect(() => {
    const element = root.current;
    // A video is rendered from paused frames, in which messages must move smoothly.
    if (!element || time === undefined || element.closest('[data-video]')) return;
    const update = (): void => {
      const next = arrange(element, parts, arrows, wordings(arrows, marks), time);
      setFigure((before) => (sameShape(before, next) ? before : next));
    };
    update();
    // Fonts and lazily loaded labels can change while the arrows stay the same.
    const observer = new MutationObserver((changes) => {
      if (changes.some(({ target }) => !target.parentElement?.closest('.flights'))) update();
    });
    observer.observe(element.parentElement!, { childList: true, characterData: true, subtree: true });
    document.fonts.addEventListener('loadingdone', update);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', update);
    };
  }, [root, parts, arrows, marks, time]);
  if (import.meta.env.SSR && estimate) {
    const { frame, nodes, texts } = estimate();
    const resting = restingArrows(arrows, playhead.t, texts);
    return labelled(arrows, wordings(arrows, marks), resting, {
      frame,
      fixed: [...nodes, ...texts],
      em: USUAL_EM,
    });
  }
  return time === undefined ? undefined : figure;
}
