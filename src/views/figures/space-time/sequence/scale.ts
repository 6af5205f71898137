/** Chooses the bands that fit, and maps places to px from the left end of the lifelines. */
import type { MomentSpan } from '../../../shared/subject/marks.ts';
import type { SequenceFrame } from './frame.ts';
import { piecesOf, labelWidth } from './fit-text.ts';
import { type GridBand, type GridPlace, isRoutine, MIDDLE } from './grid.ts';
import type { Traces } from './stretch.ts';

export interface PlacedBand {
  readonly band: GridBand;
  readonly x: number;
  readonly width: number;
}

export interface SequenceScale {
  /** The width of a phase. */
  readonly unit: number;
  readonly bands: readonly PlacedBand[];
  /** The first boundary in view. */
  readonly first: number;
  /** `time` is in virtual ms. A scale uses one of the two. */
  readonly xOf: (place: GridPlace, time: number) => number;
  /** Whether the column is an earlier round of heartbeats. */
  readonly isFolded: (column: number) => boolean;
}

/** Widths of a phase in units of the font size: the least, the least for a title, the least with which earlier steps are added, and the most. */
const [TIGHTEST, NARROWEST, COMFORTABLE, WIDEST] = [1.2, 4.6, 6.4, 18];
/** However narrow the picture is, it holds a whole round of a protocol, and this many phases of a step. */
const [ROUND, STEP] = [5, 9];
/** The numbers of phases that a young run has room for. */
const ROOMS = [3, 4, 6];
/** The rest are fractions of a phase's width. */
const FAULT = 0.62;
/** The room for the slots on either side of a boundary. */
const SLOTS = 0.22;
/** The room for folded heartbeats. */
const FOLD = 0.3;
/** The room before the first boundary and after the last, in px. */
export const MARGIN = 10;

/** A preference is a disc on its boundary, so the first one needs more room. */
const leftMargin = ({ preferences }: Traces['present'], { fontSize }: SequenceFrame): number =>
  preferences.length > 0 ? MARGIN + fontSize / 2 : MARGIN;

const weightOf = ({ kind }: GridBand): number => (kind === 'fault' ? FAULT : 1);
const sum = (bands: readonly GridBand[]): number => bands.reduce((all, band) => all + weightOf(band), 0);

/** The first of the latest bands that fit in `room` phases. The last one always does. */
function firstFitting(bands: readonly GridBand[], room: number): number {
  let [first, used] = [bands.length, 0];
  while (first > 0 && (used += weightOf(bands[first - 1]!)) <= room + 1e-6) first--;
  return Math.max(0, Math.min(first, bands.length - 1));
}

function windowOf(
  { present, whole }: Traces,
  step: MomentSpan | undefined,
  frame: SequenceFrame,
  named: ReadonlySet<number>,
): { readonly first: number; readonly unit: number } {
  const { left, right, fontSize } = frame;
  const width = Math.max(1, right - left - leftMargin(present, frame) - MARGIN);
  const roomAt = (unit: number): number => Math.max(2, width / unit - SLOTS);
  const fewest = Math.min(ROUND, roomAt(TIGHTEST * fontSize));
  const now = present.grid.bands;
  if (!whole || !step) {
    const most = Math.max(fewest, Math.floor(roomAt(COMFORTABLE * fontSize)));
    // A young run has wider phases. The scale changes in few steps, so that it mostly keeps still.
    const isWhole = present.start === 0;
    const room =
      ROOMS.find((one) => isWhole && one < most && sum(now) <= one && width / one <= WIDEST * fontSize) ??
      most;
    return { first: firstFitting(now, room), unit: width / (room + SLOTS) };
  }
  const all = whole.grid.bands;
  // The step's own bands are those in which its messages were sent.
  const columns = whole.messages
    .filter(({ touched, message }) => touched > step.from || named.has(message.id))
    .map(({ start }) => start.boundary);
  const earliest = Math.min(...columns);
  const own = all.findIndex(({ last, since }) => last >= earliest || since > step.from);
  const pieces = all
    .slice(Math.max(0, own))
    .flatMap((band) => (band.kind === 'phase' ? piecesOf(band.title) : []));
  const narrowest = Math.max(
    NARROWEST * fontSize,
    ...pieces.map((piece) => Math.min(labelWidth(piece, fontSize), COMFORTABLE * fontSize)),
  );
  // What came before a pause, which heartbeats mark, is another story.
  const pause = all.findLastIndex((band, i) => isRoutine(band) && (own < 0 || i < own));
  const context = Math.max(
    own < 0 ? pause : pause + 1,
    firstFitting(all, Math.max(fewest, roomAt(COMFORTABLE * fontSize))),
  );
  const wanted = own < 0 ? context : Math.min(own, context);
  const room = Math.min(
    Math.max(sum(all.slice(wanted)), 1),
    Math.max(Math.min(STEP, roomAt(TIGHTEST * fontSize)), roomAt(narrowest)),
  );
  // A step that does not fit scrolls like a run without steps.
  const first = sum(all.slice(wanted)) > room ? firstFitting(now, room) : Math.min(wanted, now.length);
  return { first, unit: width / (room + SLOTS) };
}

/** The messages with the ids `named` count as the step's own. */
export function sequenceScale(
  traces: Traces,
  step: MomentSpan | undefined,
  frame: SequenceFrame,
  named: ReadonlySet<number> = new Set(),
): SequenceScale {
  const { first, unit } = windowOf(traces, step, frame, named);
  const { grid } = traces.present;
  const bands: PlacedBand[] = [];
  const boundaries: number[] = [];
  const folded = new Set<number>();
  let x = leftMargin(traces.present, frame);
  for (const band of grid.bands.slice(first)) {
    const width = weightOf(band) * unit;
    const fold = band.shownFrom > band.first ? FOLD * unit : 0;
    for (let column = band.first; column <= band.last; column++) {
      if (column < band.shownFrom) folded.add(column);
      const shown = x + fold + (isRoutine(band) ? ((column - band.shownFrom) * (width - fold)) / 2 : 0);
      boundaries.push(column === band.first ? x : column < band.shownFrom ? NaN : shown);
    }
    bands.push({ band, x, width });
    x += width;
  }
  boundaries.push(x);
  const firstColumn = bands[0]?.band.first ?? (grid.bands.at(-1)?.last ?? -1) + 1;
  const slots = SLOTS * unit;
  const pitch = Math.min(10, slots / grid.lead);
  const xOf = ({ boundary, slot }: GridPlace): number => {
    const at = boundaries[Math.min(boundary - firstColumn, boundaries.length - 1)];
    if (at === undefined) return MARGIN - unit / 2;
    if (Number.isNaN(at)) return bands.findLast(({ band }) => band.first < boundary)!.x + (FOLD * unit) / 2;
    if (slot === MIDDLE) return at + (FAULT * unit) / 2;
    // Any number of slots fits after a boundary, ever closer together.
    return at + (slot < 0 ? Math.max(slot, -grid.lead) * pitch : (slots * slot) / (slot + slots / pitch));
  };
  return { unit, bands, first: firstColumn, xOf, isFolded: (column) => folded.has(column) };
}
