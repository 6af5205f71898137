/** The columns of the sequence diagram, with their titles. */
import { clamp } from '../../../ui/clamp.ts';
import type { Point } from '../../../shared/drawing/geometry.ts';
import type { SequenceArrow } from './arrows.ts';
import { abbreviatedTitle, labelWidth, piecesOf, twoLines } from './fit-text.ts';
import type { SequenceFrame } from './frame.ts';
import { type ColumnKind, type GridBand, isRoutine } from './grid.ts';
import type { PlacedBand } from './scale.ts';
import type { Trace } from './trace.ts';

export interface SequenceBand {
  /** Stays the same while the diagram scrolls. */
  readonly key: string;
  readonly kind: ColumnKind['kind'];
  readonly title: string;
  /** The title as it is written. */
  readonly lines: readonly string[];
  readonly x: number;
  readonly width: number;
  /** How far the title is moved from the middle of its place, in px. */
  readonly shift: Point;
  /** The range of its columns. */
  readonly columns: readonly [first: number, last: number];
  readonly isShaded: boolean;
  /** It holds the latest event. */
  readonly isCurrent: boolean;
  /** Earlier rounds of heartbeats are left out. */
  readonly isFolded: boolean;
}

/** Fits a title into the lines that the header has. */
function linesOf(
  title: string,
  kind: ColumnKind['kind'],
  width: number,
  { fontSize, lineHeight, top, header }: SequenceFrame,
): readonly string[] {
  const fits = (text: string): boolean => labelWidth(text, fontSize) <= width;
  if (fits(title)) return [title];
  // The symbol of a fault is clearer than half its name.
  if (kind === 'fault') return [];
  if (kind !== 'phase' && !fits(piecesOf(title)[0]!.trim())) return [title.replace(/^\S+/, '♥')];
  return header - top < 2 * lineHeight
    ? [abbreviatedTitle(title, width, fontSize)]
    : twoLines(title, width, fontSize);
}

/** The last column with a large share of the stop's messages, or else that of the latest event. */
function currentColumn(newest: GridBand | undefined, arrows: readonly SequenceArrow[]): number | undefined {
  const latest = Math.max(...arrows.map(({ touched }) => touched));
  if (newest?.kind === 'fault' && newest.since >= latest) return newest.first;
  const own = arrows.filter(({ emphasis, isRoutine }) => emphasis === 'stop' && !isRoutine);
  const columns = (own.length > 0 ? own : arrows.filter(({ touched }) => touched === latest)).map(
    ({ column }) => column,
  );
  const counts = new Map<number, number>();
  for (const column of columns) counts.set(column, (counts.get(column) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return [...counts].filter(([, count]) => 2 * count > most).sort((a, b) => b[0] - a[0])[0]?.[0];
}

export function bandsOf(
  trace: Trace,
  placed: readonly PlacedBand[],
  arrows: readonly SequenceArrow[],
  frame: SequenceFrame,
): readonly SequenceBand[] {
  const current = currentColumn(placed.at(-1)?.band, arrows);
  const offset = trace.grid.bands.length - placed.length;
  const { left, right, top, header, fontSize, lineHeight } = frame;
  // Titles that are wider than their columns take turns on two lines, where each can reach over its neighbors.
  const isStaggered =
    header - top >= 2 * lineHeight &&
    placed.some(
      ({ band, width }) =>
        band.kind === 'phase' && twoLines(band.title, width, fontSize).some((line) => line.endsWith('…')),
    );
  return placed.map(({ band, x, width }, i) => {
    const { kind, since, first, last, rounds } = band;
    // The count is unknown if the heartbeats began before the stretch that was read.
    const isCounted = isRoutine(band) && rounds > 1 && (first > 0 || trace.start === 0);
    const title = isCounted ? `${band.title} ×${rounds}` : band.title;
    const from = i === 0 ? 0 : x - placed[i - 1]!.width / 2;
    const to = Math.min(right - left, x + width + (placed[i + 1]?.width ?? width) / 2);
    const lines = isStaggered
      ? linesOf(title, kind, to - from - 2, { ...frame, header: top })
      : linesOf(title, kind, width, frame);
    const [middle, half] = [x + width / 2, labelWidth(lines[0] ?? '', fontSize) / 2];
    return {
      key: `${since} ${band.title}`,
      kind,
      title,
      lines,
      shift: isStaggered
        ? { x: clamp(middle, from + half, to - half) - middle, y: (((offset + i) % 2) - 0.5) * lineHeight }
        : { x: 0, y: 0 },
      x,
      width,
      columns: [first, last],
      isShaded: (offset + i) % 2 === 1,
      isCurrent: current !== undefined && first <= current && current <= last,
      isFolded: band.shownFrom > first,
    };
  });
}
