/**
 * Labels the arrows that matter. A label lies in a lane that runs along a lifeline, on the side away from its arrows.
 * Lanes do not overlap and each is filled from left to right, so labels cannot collide.
 */
import type { SequenceArrow } from './arrows.ts';
import type { SequenceFrame } from './frame.ts';
import { hidesTip } from './rest.ts';
import { clipped, labelWidth } from './fit-text.ts';

/** A box of one line, with its top left corner. */
export interface ArrowLabel {
  readonly id: number;
  readonly text: string;
  readonly ink: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** With more labels than this, fewer arrows are labeled. */
const MAX_LABELS = 7;
const PADDING = 3;
const SPACING = 4;
/** How much of a label that is pushed aside must still lie over its place. */
const OVERLAP = 24;
/** The distance from a lifeline, which clears the arrowheads and marks on it. */
const CLEARANCE = 6;

/** A label for arrows that say the same, at the end that they share or that tells them apart. */
interface Wanted {
  readonly arrows: readonly SequenceArrow[];
  readonly at: 'start' | 'end';
  /** The row above which it lies, if not the row of that end. */
  readonly above?: number;
}

function groupBy(
  arrows: readonly SequenceArrow[],
  keyOf: (arrow: SequenceArrow) => number | string,
): readonly (readonly SequenceArrow[])[] {
  const groups = new Map<number | string, SequenceArrow[]>();
  for (const arrow of arrows) {
    const group = groups.get(keyOf(arrow));
    if (group) group.push(arrow);
    else groups.set(keyOf(arrow), [arrow]);
  }
  return [...groups.values()];
}

const agree = (arrows: readonly SequenceArrow[]): boolean =>
  arrows.every(({ label }) => label === arrows[0]!.label);

/** One label for a column or a broadcast that agrees, and otherwise one at each receiver. `all` tells which agree. */
function wantedFor(chosen: readonly SequenceArrow[], all: readonly SequenceArrow[]): readonly Wanted[] {
  return groupBy(chosen, ({ column }) => column).flatMap((inColumn): readonly Wanted[] => {
    const { column, isValue, isRoutine } = inColumn[0]!;
    const others = all.filter((arrow) => arrow.column === column && arrow.isRoutine === isRoutine);
    const senders = groupBy(inColumn, ({ fromRow }) => fromRow).toSorted(
      (a, b) => a[0]!.fromRow - b[0]!.fromRow,
    );
    if (!isValue && agree(others)) {
      // Outside the column's arrows: below them if one node sends them all upward, and otherwise above.
      const isFanUp = others.every(({ fromRow, toRow }) => fromRow === others[0]!.fromRow && toRow < fromRow);
      const above = Math.min(...others.flatMap(({ fromRow, toRow }) => [fromRow, toRow]));
      return [{ arrows: senders[0]!, at: 'start', ...(!isFanUp && { above }) }];
    }
    return senders.flatMap((sent): readonly Wanted[] =>
      agree(others.filter(({ fromRow }) => fromRow === sent[0]!.fromRow))
        ? [{ arrows: sent, at: 'start' }]
        : groupBy(sent, ({ toRow, label }) => `${toRow} ${label}`).map((arrows) => ({ arrows, at: 'end' })),
    );
  });
}

/** The widest choice of arrows that needs few labels. */
function choose(arrows: readonly SequenceArrow[]): readonly Wanted[] {
  const news = arrows.filter(({ isRoutine }) => !isRoutine);
  const own = arrows.filter(({ emphasis }) => emphasis === 'stop');
  const ownNews = own.filter(({ isRoutine }) => !isRoutine);
  const latest = Math.max(...news.map(({ touched }) => touched));
  const choices = [
    news.filter(({ isValue }) => isValue),
    news.filter(({ emphasis, state }) => emphasis === 'stop' || state === 'in flight'),
    ownNews,
    ownNews.filter(({ state }) => state !== 'in flight'),
    ownNews.length === 0 ? own : [],
    news.filter(({ touched, emphasis }) => touched === latest && emphasis !== 'earlier'),
  ];
  for (const chosen of choices) {
    const wanted = wantedFor(
      chosen.filter(({ isTitled }) => !isTitled),
      arrows,
    );
    if (wanted.length > 0 && wanted.length <= MAX_LABELS) return wanted;
  }
  return [];
}

/** Moves the labels of a lane apart. One that would stray from its arrow is left out. */
function fill(lane: readonly ArrowLabel[], width: number): readonly ArrowLabel[] {
  const placed: ArrowLabel[] = [];
  let right = width;
  // From the right, so that the latest labels are kept.
  for (const label of lane.toSorted((a, b) => b.x - a.x)) {
    const x = Math.min(label.x, right - label.width);
    if (x < 0 || (placed.length > 0 && label.x - x > label.width - OVERLAP)) continue;
    placed.push({ ...label, x });
    right = x - SPACING;
  }
  return placed;
}

/** `only` labels that one arrow instead.  */
export function labelsOf(
  arrows: readonly SequenceArrow[],
  { left, right, ys, gap, fontSize, lineHeight }: SequenceFrame,
  only?: SequenceArrow,
): readonly ArrowLabel[] {
  const hasTwoLanes = gap >= 2 * (lineHeight + CLEARANCE);
  const wanted: readonly Wanted[] = only
    ? [{ arrows: [only], at: 'start' }]
    : gap >= lineHeight + 2
      ? choose(arrows)
      : [];
  const place = ({ arrows: group, at, above }: Wanted): ArrowLabel => {
    const { id, label, ink, fromRow, toRow, start, end } = group[0]!;
    const row = above ?? (at === 'start' ? fromRow : toRow);
    const isBelow =
      above === undefined && group.every((arrow) => (at === 'start' ? arrow.toRow : arrow.fromRow) < row);

    const y = hasTwoLanes
      ? ys[row]! + (isBelow ? CLEARANCE : -CLEARANCE - lineHeight)
      : // The lane below a lifeline is the one above the next.
        (isBelow ? (ys[row + 1] ?? Math.floor(ys[row]! + gap)) : ys[row]!) -
        Math.round((gap + lineHeight) / 2);
    const text = clipped(label, right - left - 2 * PADDING, fontSize);
    const width = labelWidth(text, fontSize) + 2 * PADDING;
    const x = Math.max(0, at === 'start' ? start.x + PADDING : end.x - 0.7 * width);
    return { id, text, ink, x: Math.min(x, right - left - width), y, width };
  };
  const lanes = new Map<number, ArrowLabel[]>();
  for (const one of wanted) {
    const first = place(one);
    const label = hidesTip(first, arrows, lineHeight) ? place({ arrows: one.arrows, at: 'end' }) : first;
    lanes.set(label.y, [...(lanes.get(label.y) ?? []), label]);
  }
  return [...lanes.values()].flatMap((lane) => fill(lane, right - left));
}
