/** Labels the arrows that matter, and places the author's notes. A label sits on its arrow, and a note on its lifeline. */
import { onPaths } from '../../../shared/arrows/on-path.ts';
import { type PlacementAttempt, type Footprint, place } from '../../../shared/arrows/placement.ts';
import type { Point } from '../../../shared/drawing/geometry.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import type { SequenceArrow } from './arrows.ts';
import { clipped } from './fit-text.ts';
import { labelSize, noteAfterEvents, onLifeline, PADDING, type Words } from './notes.ts';
import { hidesTip } from './rest.ts';
import type { SequenceDisplay } from './display.ts';

/** A box with its top left corner. Only a note can have two lines, or reach beyond the lifelines. */
export interface ArrowLabel {
  /** The id of its message, or of a note's node. */
  readonly id: number | string;
  readonly text: string;
  /** A note has none. */
  readonly ink: string | undefined;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** With more labels than this, fewer arrows are labeled. */
const MAX_LABELS = 7;
/** So many arrows of one wording are tried. */
const CANDIDATES = 4;
/** In px: the side of a mark. */
const MARK = 16;

/** The widest choice of arrows that needs few labels, in groups that share one. Each sender's value gets its own. */
function choose(arrows: readonly SequenceArrow[], isNamed: boolean): readonly (readonly SequenceArrow[])[] {
  const news = arrows.filter(({ isRoutine }) => !isRoutine);
  const own = arrows.filter(({ emphasis }) => emphasis === 'stop');
  const ownNews = own.filter(({ isRoutine }) => !isRoutine);
  const latest = Math.max(...news.map(({ touched }) => touched));
  const choices = [
    news.filter(({ isValue }) => isValue),
    news.filter(
      ({ emphasis, state }) => emphasis === 'stop' || (state === 'in flight' && emphasis === 'plain'),
    ),
    ownNews,
    ownNews.filter(({ state }) => state !== 'in flight'),
    ownNews.length === 0 ? own : [],
    news.filter(({ touched, emphasis }) => touched === latest && emphasis !== 'earlier'),
  ];
  for (const chosen of choices) {
    const groups = new Map<string, SequenceArrow[]>();
    for (const arrow of chosen.filter(({ isTitled }) => !isTitled)) {
      const key = `${arrow.column} ${arrow.label} ${arrow.isValue ? arrow.fromRow : ''}`;
      groups.set(key, [...(groups.get(key) ?? []), arrow]);
    }
    // A message that differs from the rest says the most, so it gets room first.
    if (groups.size > 0 && (isNamed || groups.size <= MAX_LABELS))
      return [...groups.values()].sort((a, b) => a.length - b.length);
  }
  return [];
}

const pathOf = ({ start, end }: SequenceArrow): readonly Point[] => [start, end];
const rowsOf = ({ fromRow, toRow }: SequenceArrow): number => Math.abs(fromRow - toRow);

const drawnBox = ({ x, y, width, height }: Footprint): Pick<ArrowLabel, 'x' | 'y' | 'width'> => ({
  x: x - width / 2 + 1,
  y: y - height / 2 + 1,
  width: width - 2,
});

/** `only` labels that one arrow instead. */
export function labelsOf(display: SequenceDisplay, only?: SequenceArrow): readonly ArrowLabel[] {
  const { arrows, frame, marks, bars, lifelines, isNamed } = display;
  const { left, right, header, bottom, gap, fontSize, lineHeight } = frame;
  const area = { width: right - left, height: Math.floor(bottom) };
  const taken: Footprint[] = [
    { x: area.width / 2, y: header / 2, width: area.width, height: header },
    ...[...marks, ...display.preferences].map(({ x, y }) => ({ x, y, width: MARK, height: MARK })),
    ...bars.map(({ left: x, y, width }) => ({ x: x + width / 2, y, width, height: lineHeight + PADDING })),
    ...bars
      .filter(({ isLabelBelow }) => isLabelBelow)
      .map(({ labelLeft: x, y, text }) => {
        const size = labelSize([text], frame);
        return { ...size, x: x + size.width / 2, y: y + lineHeight + PADDING };
      }),
  ];
  const fitted = (words: string): Size & { readonly text: string } => {
    const text = clipped(words, area.width - 4 * PADDING, fontSize);
    return { text, ...labelSize([text], frame) };
  };
  const labels: ArrowLabel[] = [];
  // Every message in flight must keep a place to rest.
  const allows = (box: Footprint): boolean =>
    only !== undefined || !hidesTip([...labels, drawnBox(box)], arrows, lineHeight);
  const add = (...attempts: readonly PlacementAttempt<Words>[]): void => {
    const box = place({ frame: area, taken, allows }, attempts);
    if (box) labels.push({ id: box.id, text: box.text, ink: box.ink, ...drawnBox(box) });
  };
  const bold = arrows.filter(({ emphasis }) => emphasis !== 'earlier');
  // On a lifeline, a label would seem to describe that node.
  const lines = frame.ys.map((y) => [0, 2 * area.width].map((x) => ({ x, y })));
  for (const lifeline of lifelines) {
    const { id, y, note } = lifeline;
    if (note === undefined) continue;
    const size = fitted(note);
    const stretch = [Math.max(0, area.width - 2 * size.width), area.width].map((x) => ({ x, y }));
    const outward = y <= frame.ys[0]! ? -1 : 1;
    add(
      ...noteAfterEvents(display, lifeline),
      onPaths([{ id, path: stretch, ...size }], bold.map(pathOf), area),
      // A full lifeline still has room just outside it.
      {
        candidates: [
          { id, ...size, x: area.width - size.width / 2, y: y + (outward * (size.height + MARK)) / 2 },
        ],
        reach: size.width,
      },
    );
  }
  for (const group of only ? [[only]] : gap >= lineHeight + 2 ? choose(arrows, isNamed) : []) {
    const { label, column } = group[0]!;
    const size = fitted(label);
    // A label on a message that is still on its way would not say what has been received.
    const delivered = group.filter(({ state }) => state === 'delivered');
    const tried = (group[0]!.isValue && delivered.length > 0 ? delivered : group)
      .toSorted((a, b) => rowsOf(b) - rowsOf(a))
      .slice(0, CANDIDATES);
    const others = [
      ...lines,
      ...bold.filter((one) => one.label !== label || one.column !== column).map(pathOf),
    ];
    add(
      onPaths(
        tried.map((one) => ({ id: one.id, ink: one.ink, path: pathOf(one), ...size })),
        others,
        area,
      ),
    );
  }
  // No column names a partition that began before the picture.
  for (const { kind, left: from, right: to, top: y } of isNamed ? display.intervals : []) {
    if (kind !== 'cut off' || from > 0) continue;
    add(onLifeline(display, { from, to, y }, { id: `cut off ${y}`, text: 'cut off', ink: 'var(--bad)' }));
  }
  return labels;
}
