/** Arranges a paused figure. It measures the page, because the size of text depends on fonts and wrapping. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Playhead } from '../../timeline/playhead.ts';
import { useMarks } from '../marks.ts';
import { sameShape } from '../memo.ts';
import { usePausedTime } from '../motion.ts';
import type { Size } from '../size.ts';
import { textWidth } from '../text-width.ts';
import {
  type AnnotationLabel,
  annotationLabels,
  clearOfTexts,
  trailFootprints,
} from './annotation-labels.ts';
import type { Annotations, Trail } from './annotations.ts';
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
  readonly trails: readonly Trail[];
  readonly annotations: readonly AnnotationLabel[];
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

const endedFootprints = (trails: readonly Trail[]): readonly Footprint[] =>
  trailFootprints(trails.filter(({ state }) => state !== 'in flight'));

function arrange(
  root: HTMLElement,
  parts: FigureParts,
  annotations: Annotations,
  groups: readonly (readonly ArrowShape[])[],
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

  const movables = elements.map((element) => ({ element, box: footprint(element, true) }));
  const texts = [...all(parts.texts)];
  const fixed = [...texts, ...all(parts.nodes)];
  const spared = (movables.length > 0 && parts.spared?.(root)) || [];
  const cleared = trails.map((trail) => clearOfTexts(trail, texts));
  const lines = endedFootprints(cleared);
  const em = parseFloat(getComputedStyle(root.querySelector('.flights') ?? root).fontSize);

  let resting = restingArrows(arrows, time, texts);
  for (const { element, box } of movables) {
    const taken = [...fixed, ...shaftsOf(resting)];
    const free =
      (lines.length > 0 ? nearestFree(box, [...taken, ...spared, ...lines], frame, box.width) : undefined) ??
      nearestFree(box, [...taken, ...spared], frame) ??
      nearestFree(box, taken, frame);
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
  return labelled({ ...annotations, trails: cleared }, groups, resting, { frame, fixed, em });
}

const lettersIn = (labels: ReadonlyMap<number, RestingLabel>): number =>
  [...labels.values()].reduce((sum, { text }) => sum + text.length, 0);

function labelled(
  annotations: Annotations,
  groups: readonly (readonly ArrowShape[])[],
  resting: ReadonlyMap<number, RestingArrow>,
  { frame, fixed, em }: { readonly frame: Size; readonly fixed: readonly Footprint[]; readonly em: number },
): RestingFigure {
  const shafts = shaftsOf(resting);
  const sizeOf = (text: string) => ({
    width: Math.ceil(textWidth(text, 'mono', em)) + LABEL_FRAME.width,
    height: Math.ceil(em) + LABEL_FRAME.height,
  });
  const lines = endedFootprints(annotations.trails);
  const repeats = annotations.arrows.length <= FEW && lines.length === 0;
  // A message in flight can be pressed, so its whole label matters more than a clear view of the trails.
  const [labels] = (lines.length > 0 ? [lines, []] : [[]])
    .map((avoided) =>
      restingLabels(groups, resting, { frame, taken: [...fixed, ...shafts, ...avoided], sizeOf }, repeats),
    )
    .sort((a, b) => lettersIn(b) - lettersIn(a)) as [ReadonlyMap<number, RestingLabel>];
  return {
    arrows: Object.fromEntries(resting),
    labels: Object.fromEntries(labels),
    trails: annotations.trails,
    annotations: annotationLabels(annotations, frame, [...fixed, ...shafts, ...labels.values()], em),
  };
}

/** Undefined while the figure plays. `annotations` must change its identity whenever the figure's content does. */
export function useRestingFigure(
  root: RefObject<HTMLElement | null>,
  parts: FigureParts,
  annotations: Annotations,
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
      const next = arrange(element, parts, annotations, wordings(annotations.arrows, marks), time);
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
  if (import.meta.env.SSR && estimate) {
    const { frame, nodes, texts } = estimate();
    const resting = restingArrows(annotations.arrows, playhead.t, texts);
    return labelled(annotations, wordings(annotations.arrows, marks), resting, {
      frame,
      fixed: [...nodes, ...texts],
      em: USUAL_EM,
    });
  }
  return time === undefined ? undefined : figure;
}
