/** Computes the shapes of the sequence diagram at a moment. x is in px from the left end of the lifelines. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { Branch } from '../../../timeline/timeline.ts';
import type { Hue } from '../../epoch.ts';
import type { Marks } from '../../marks.ts';
import type { Size } from '../../size.ts';
import { arrowsOf, type SequenceArrow } from './arrows.ts';
import { type SequenceFrame, sequenceFrame } from './frame.ts';
import { type ColumnKind, type GridBand, isRoutine, MIDDLE } from './grid.ts';
import { hasRoomForHoldings, type Holding, NOTHING_HELD, stateHeld, votesHeld } from './holdings.ts';
import { rowOrder } from './rows.ts';
import { type PlacedBand, type SequenceScale, sequenceScale } from './scale.ts';
import { tracesAt } from './stretch.ts';
import { clipped, piecesOf, labelWidth, twoLines } from './fit-text.ts';
import type { Trace, TracedInterval, TracedMark } from './trace.ts';

export interface Lifeline {
  readonly id: NodeId;
  readonly y: number;
  readonly up: boolean;
  readonly badge: 'crown' | 'dagger' | undefined;
  readonly holding: Holding;
  readonly says: string;
}

export interface SequenceBand {
  /** Stays the same while the diagram scrolls. */
  readonly key: string;
  readonly kind: ColumnKind['kind'];
  readonly title: string;
  /** The title as it is written. */
  readonly lines: readonly string[];
  readonly x: number;
  readonly width: number;
  /** The range of its columns. */
  readonly columns: readonly [first: number, last: number];
  readonly isShaded: boolean;
  /** It holds the latest event. */
  readonly isCurrent: boolean;
  /** Earlier rounds of heartbeats are left out. */
  readonly isFolded: boolean;
}

export interface LifelineMark {
  readonly kind: TracedMark['kind'];
  readonly node: NodeId;
  readonly x: number;
  readonly y: number;
}

/** A stretch of one lifeline, or of several adjacent ones from `top` to `bottom`. */
export interface LifelineInterval {
  readonly kind: TracedInterval['kind'];
  readonly hue: Hue | undefined;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface SequenceScene {
  readonly frame: SequenceFrame;
  /** The width of a phase. */
  readonly unit: number;
  readonly lifelines: readonly Lifeline[];
  readonly bands: readonly SequenceBand[];
  readonly arrows: readonly SequenceArrow[];
  readonly marks: readonly LifelineMark[];
  readonly intervals: readonly LifelineInterval[];
  readonly partitions: readonly { readonly x: number; readonly heals: boolean }[];
  /** The heading of what the nodes hold; may be empty. */
  readonly heldTitle: string;
}

export interface SequenceOptions extends Pick<Marks, 'step' | 'stop' | 'hidesHints'> {
  readonly protocol: Protocol;
  readonly branch: Branch;
  readonly index: number;
  readonly size: Size;
  readonly viewpoint?: NodeId | undefined;
}

const CRASHED: Holding = { chips: [], lines: [{ text: 'crashed', isStrong: false }], says: 'crashed' };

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
  return header - top < 2 * lineHeight ? [clipped(title, width, fontSize)] : twoLines(title, width, fontSize);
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

function bandsOf(
  trace: Trace,
  placed: readonly PlacedBand[],
  arrows: readonly SequenceArrow[],
  frame: SequenceFrame,
): readonly SequenceBand[] {
  const current = currentColumn(placed.at(-1)?.band, arrows);
  const offset = trace.grid.bands.length - placed.length;
  return placed.map(({ band, x, width }, i) => {
    const { kind, since, first, last, rounds } = band;
    // The count is unknown if the heartbeats began before the stretch that was read.
    const isCounted = isRoutine(band) && rounds > 1 && (first > 0 || trace.start === 0);
    const title = isCounted ? `${band.title} ×${rounds}` : band.title;
    return {
      key: `${since} ${band.title}`,
      kind,
      title,
      lines: linesOf(title, kind, width, frame),
      x,
      width,
      columns: [first, last],
      isShaded: (offset + i) % 2 === 1,
      isCurrent: current !== undefined && first <= current && current <= last,
      isFolded: band.shownFrom > first,
    };
  });
}

function intervalsIn(
  trace: Trace,
  { xOf, first }: SequenceScale,
  rowOf: readonly number[],
  { ys, left, right }: SequenceFrame,
): readonly LifelineInterval[] {
  return trace.intervals.flatMap(({ kind, nodes, hue, from, to }) => {
    if (to && to.boundary < first) return [];
    const rows = nodes.map((node) => rowOf[node]!).sort((a, b) => a - b);
    // An interval that continues beyond the window is drawn far enough to stay whole while the window slides.
    const span = {
      left: from && from.boundary >= first ? xOf(from) : left - right,
      right: to ? xOf(to) : right - left,
    };
    return rows
      .filter((row) => !rows.includes(row - 1))
      .map((top) => {
        const bottom = rows.find((row) => row >= top && !rows.includes(row + 1))!;
        return { kind, hue, ...span, top: ys[top]!, bottom: ys[bottom]! };
      });
  });
}

export function sequenceScene(options: SequenceOptions): SequenceScene {
  const { protocol, branch, index, size, viewpoint, step, stop, hidesHints = false } = options;
  const { viewModel } = protocol;
  const { world } = branch.moments[index]!;
  const { ids } = world.setup.cluster;
  const order = rowOrder(world, viewModel);
  const frame = sequenceFrame(size, ids);
  const rowOf = ids.map((_, node) => order.indexOf(node));
  const yOf = rowOf.map((row) => frame.ys[row]!);
  const traces = tracesAt({ branch, facts: protocol.facts, viewModel, viewpoint }, index, step);
  const trace = traces.present;
  const scale = sequenceScale(traces, step, frame);
  const arrows = arrowsOf(trace, {
    viewModel,
    scale,
    rowOf,
    yOf,
    cuts: world.cuts,
    stop,
    hidesHints,
    viewpoint,
  });
  const votes = votesHeld(protocol, world, { frame, hidesHints, viewpoint });

  const lifelines = order.map((at): Lifeline => {
    const node = world.nodes[at]!;
    const { id, kind } = node;
    const y = yOf[at]!;
    if (viewpoint !== undefined && viewpoint !== id)
      return {
        id,
        y,
        up: true,
        badge: undefined,
        holding: NOTHING_HELD,
        says: `${id}, unknown to ${viewpoint}`,
      };
    const display = viewModel.nodeDisplay(node, world);
    const isTraitor = id in world.byzantine;
    const faulty = viewModel.scenery === 'camp' ? 'traitor' : 'Byzantine';
    const own = node.up ? stateHeld(display, kind, frame) : undefined;
    const holding = own ? (votes?.byNode.get(id) ?? own) : CRASHED;
    const facts = [id, isTraitor && faulty, holding !== own && own?.says, holding.says];
    return {
      id,
      y,
      up: node.up,
      badge: isTraitor ? 'dagger' : node.up && display.mark === 'crown' ? 'crown' : undefined,
      holding: hasRoomForHoldings(frame) ? holding : NOTHING_HELD,
      says: facts.filter(Boolean).join(', '),
    };
  });

  // A mark on the first boundary is the effect of a message that is out of view, unless it begins something.
  const isInView = ({ kind, place: { boundary, slot } }: TracedMark): boolean =>
    boundary > scale.first ||
    (boundary === scale.first && (boundary === 0 || slot === MIDDLE || kind === 'timeout'));
  // Whether something is decided or violated is what questions ask.
  const isHint = (mark: TracedMark): boolean =>
    hidesHints && (mark.kind === 'settled' || mark.kind === 'violation') && mark.index >= (step?.from ?? 0);
  return {
    frame,
    unit: scale.unit,
    lifelines,
    bands: bandsOf(trace, scale.bands, arrows, frame),
    arrows,
    marks: trace.marks
      .filter((mark) => isInView(mark) && !isHint(mark))
      .map(({ kind, node, place }) => ({ kind, node: ids[node]!, x: scale.xOf(place), y: yOf[node]! })),
    intervals: intervalsIn(trace, scale, rowOf, frame),
    partitions: trace.partitions
      .filter(({ place }) => place.boundary >= scale.first)
      .map(({ place, heals }) => ({ x: scale.xOf(place), heals })),
    heldTitle: votes && hasRoomForHoldings(frame) ? votes.title : '',
  };
}
