/** Computes the shapes of the sequence diagram at a moment. x is in px from the left end of the lifelines. */
import { isPaused } from '../../../../engine/node-faults.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { Branch } from '../../../../simulator/timeline/timeline.ts';
import { type Hue, hueOfTone } from '../../../shared/drawing/epoch.ts';
import { type Marks, NO_MARKS, type PictureOrigin } from '../../../shared/subject/marks.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import { nodeLabel, relabeled } from '../../../shared/subject/subject-labels.ts';
import { type TokenLook, tokenOf } from '../../../shared/node/token.ts';
import { stretchesOf } from '../../../shared/partition/row-cuts.ts';
import { readLogs } from '../../../shared/value/entries.ts';
import { arrowsOf, type SequenceArrow } from './arrows.ts';
import { bandsOf, type SequenceBand } from './bands.ts';
import { type SequenceFrame, sequenceFrame } from './frame.ts';
import { MIDDLE } from './grid.ts';
import {
  entriesHeld,
  hasRoomForHoldings,
  type Holding,
  NOTHING_HELD,
  stateHeld,
  votesHeld,
} from './holdings.ts';
import { keptPicture } from './kept-subject.ts';
import { activeNodes } from './lanes.ts';
import { rowOrder } from './rows.ts';
import { type SequenceScale, sequenceScale } from './scale.ts';
import { excerptOf, tracesAt } from './stretch.ts';
import { barsOf, type LifelineBar, type TimedPeriod, timedPeriod, timerSpans, timeScale } from './timers.ts';
import type { Trace, TracedInterval, TracedMark } from './trace.ts';

export interface Lifeline {
  readonly id: NodeId;
  readonly y: number;
  readonly token: TokenLook;
  readonly holding: Holding;
  /** The author's label. */
  readonly note: string | undefined;
  /** The note may replace what the node holds, which is only a status that no open question needs. */
  readonly yieldsToNote?: boolean;
  /** The picture is about what this node sees. */
  readonly isObserver: boolean;
  readonly says: string;
}

export interface LifelineMark {
  readonly kind: TracedMark['kind'];
  readonly node: NodeId;
  readonly x: number;
  readonly y: number;
}

/** The value with which a node enters a round. */
export interface LifelineValue extends Omit<LifelineMark, 'kind'> {
  readonly text: string;
  readonly hue: Hue;
  readonly round: number;
}

/** A stretch of one lifeline, or of several adjacent ones from `top` to `bottom`. */
export interface LifelineInterval {
  readonly kind: TracedInterval['kind'];
  readonly hue: Hue | undefined;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  /** The y of the partition lines above and below nodes that are cut off. */
  readonly dividers?: readonly number[];
}

export interface SequenceDisplay {
  readonly frame: SequenceFrame;
  /** The width of a phase. */
  readonly unit: number;
  readonly lifelines: readonly Lifeline[];
  readonly bands: readonly SequenceBand[];
  readonly arrows: readonly SequenceArrow[];
  /** The author has chosen the bold arrows, so all of them are labeled. */
  readonly isNamed: boolean;
  readonly marks: readonly LifelineMark[];
  readonly preferences: readonly LifelineValue[];
  readonly intervals: readonly LifelineInterval[];
  readonly bars: readonly LifelineBar[];
  /** The heading of what the nodes hold; may be empty. */
  readonly heldTitle: string;
}

export interface SequenceOptions extends Pick<
  Marks,
  'step' | 'stop' | 'subject' | 'hidesHints' | 'origin' | 'explainedNodes'
> {
  readonly protocol: Protocol;
  readonly branch: Branch;
  readonly index: number;
  readonly size: Size;
  /** Nodes that are drawn even if they take no part in the step, such as the options of a question. */
  readonly required?: readonly NodeId[] | undefined;
  /** Draws the step alone on these lifelines, without what came before or what the nodes hold. */
  readonly excerpt?: readonly NodeId[] | undefined;
  /** The least virtual ms that a diagram of timers spans, so that several can share a scale. */
  readonly duration?: number | undefined;
  /** Draws this period to scale instead of in phases, which shows one message overtaking another. */
  readonly period?: TimedPeriod | undefined;
  readonly viewpoint?: NodeId | undefined;
}

/** A diagram of timers leaves these out, because they would lie on its bars. */
const QUIET: readonly TracedMark['kind'][] = ['settled', 'leads', 'fault', 'pause', 'resume'];

const absent = (text: string): Holding => ({ chips: [], lines: [{ text, isStrong: false }] });
const [CRASHED, PAUSED] = [absent('crashed'), absent('paused')];

function intervalsIn(
  trace: Trace,
  { xOf, first }: SequenceScale,
  rowOf: readonly number[],
  { ys, left, right }: SequenceFrame,
): readonly LifelineInterval[] {
  return trace.intervals.flatMap(
    ({ kind, nodes, hue, from, to, since, until, cuts }): readonly LifelineInterval[] => {
      if (to && to.boundary < first) return [];
      const rows = nodes
        .map((node) => rowOf[node]!)
        .filter((row) => row >= 0)
        .sort((a, b) => a - b);
      // An interval that continues beyond the window is drawn far enough to stay whole while the window slides.
      const span = {
        left: from && from.boundary >= first ? xOf(from, since) : left - right,
        right: to ? xOf(to, until!) : right - left,
      };
      if (kind === 'cut link')
        return rows.length < 2 ? [] : [{ kind, hue, ...span, top: ys[rows[0]!]!, bottom: ys[rows[1]!]! }];
      // A client may reach both sides, so no line separates it from its neighbor.
      const dividerAbove = (row: number): readonly number[] =>
        cuts && row > 0 && row < ys.length && cuts[rowOf.indexOf(row)]! & (1 << rowOf.indexOf(row - 1))
          ? [(ys[row - 1]! + ys[row]!) / 2]
          : [];
      return stretchesOf(rows).map(([top, bottom]) => ({
        ...{ kind, hue, ...span, top: ys[top]!, bottom: ys[bottom]! },
        dividers: [top, bottom + 1].flatMap(dividerAbove),
      }));
    },
  );
}

/** The lifelines of the picture in which the reader acted. */
function lanesAt(
  { protocol, size, viewpoint }: SequenceOptions,
  { branch, index, marks, offered }: PictureOrigin,
): readonly NodeId[] {
  const display = sequenceDisplay({ protocol, size, viewpoint, branch, index, ...marks, required: offered });
  return display.lifelines.map(({ id }) => id);
}

export function sequenceDisplay(options: SequenceOptions): SequenceDisplay {
  const {
    protocol,
    branch,
    index,
    size,
    viewpoint,
    step,
    stop,
    origin,
    excerpt,
    hidesHints = false,
  } = options;
  const { viewModel } = protocol;
  const { world } = branch.moments[index]!;
  const { ids } = world.setup.cluster;
  const source = { branch, facts: protocol.facts, viewModel, viewpoint };
  // First, because a trace is valid only until the next is asked for.
  const kept = origin && keptPicture(options, origin, excerpt ?? lanesAt(options, origin));
  const { subject } = kept ?? options;
  const traces = excerpt ? excerptOf(source, step!, index) : tracesAt(source, index, step);
  const trace = traces.present;
  const named =
    subject?.isNamed && subject.messages.length > 0
      ? new Set(subject.messages.map(({ message }) => message.id))
      : undefined;
  const lanesIn = (whole: Trace): readonly NodeId[] => {
    const { first } = sequenceScale({ present: whole, whole }, step, sequenceFrame(size, ids), named);
    const active = activeNodes(
      ids,
      whole,
      subject,
      ({ boundary }, at) => boundary > first || at > step!.from,
    );
    return [...new Set([...active, ...(options.required ?? [])])];
  };
  // Who takes part later could answer an open question.
  const lanes = kept?.lanes ?? excerpt ?? (traces.whole ? lanesIn(hidesHints ? trace : traces.whole) : ids);
  const order = rowOrder(world, viewModel).filter((node) => lanes.includes(ids[node]!));
  const hasTimers = subject !== undefined && subject.timers.length > 0 && index <= subject.at;
  const period = hasTimers ? timedPeriod(protocol, branch, subject) : options.period;
  const isTimed = period !== undefined;
  const frame = sequenceFrame(size, lanes, !excerpt && !hasTimers);
  const rowOf = ids.map((_, node) => order.indexOf(node));
  const yOf = rowOf.map((row) => frame.ys[row]!);
  const scale = period
    ? timeScale(period, frame, options.duration)
    : sequenceScale(traces, step, frame, named);
  const arrows = arrowsOf(trace, {
    viewModel,
    scale,
    rowOf,
    yOf,
    cuts: world.cuts,
    stop,
    named,
    kept: kept?.messages,
    isTimed,
    relabel: ({ message, display, sent }) =>
      relabeled({ subject, hidesHints }, index, message.id, display, branch.moments[sent]),
    hidesHints,
    viewpoint,
  });
  const votes = votesHeld(protocol, world, { frame, hidesHints, viewpoint });
  // A step in which a log grows is about its entries. Any other is about roles and epochs.
  const before = step && branch.moments[step.from]!.world;
  const after = branch.moments[Math.max(index, stop?.to ?? 0)]?.world ?? world;
  const isAboutEntries =
    before &&
    !votes &&
    after.nodes.some((node, at) => viewModel.log(node)?.last !== viewModel.log(before.nodes[at]!)?.last);
  // A node cannot see what is committed, or what conflicts with its leader.
  const reading =
    isAboutEntries &&
    !viewModel.scenery &&
    readLogs(
      { moment: branch.moments[index]!, facts: protocol.facts, viewModel },
      { ...NO_MARKS, hidesHints: hidesHints || viewpoint !== undefined },
    );

  const lifelines = order.map((at): Lifeline => {
    const node = world.nodes[at]!;
    const { id, kind } = node;
    const y = yOf[at]!;
    const note = nodeLabel(options, index, id);
    const token = tokenOf(id, world, viewModel, viewpoint);
    const isObserver = subject?.observer === id;
    if (viewpoint !== undefined && viewpoint !== id)
      return {
        id,
        y,
        note,
        isObserver,
        token,
        holding: NOTHING_HELD,
        says: `${id}, unknown to ${viewpoint}`,
      };
    const display = viewModel.nodeDisplay(node, world);
    const own = node.up ? stateHeld(display, kind, frame) : undefined;
    const entries =
      reading && !display.card ? entriesHeld(reading, id, viewModel.firstEpoch, frame) : undefined;
    const holding = !own ? CRASHED : isPaused(node) ? PAUSED : (votes?.byNode.get(id) ?? entries ?? own);
    const facts = [token.says, holding.says, note];
    return {
      id,
      y,
      note,
      isObserver,
      yieldsToNote:
        !hidesHints && holding.chips.length === 0 && !holding.lines.some(({ isStrong }) => isStrong),
      token,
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
    isNamed: named !== undefined,
    marks: trace.marks
      .filter(
        (mark) =>
          rowOf[mark.node]! >= 0 &&
          isInView(mark) &&
          !isHint(mark) &&
          !(isTimed && QUIET.includes(mark.kind)),
      )
      .map(({ kind, node, place, index: at }) => ({
        kind,
        node: ids[node]!,
        x: scale.xOf(place, branch.moments[at]!.world.now),
        y: yOf[node]!,
      }))
      .filter(({ x }) => !isTimed || x >= 0),
    preferences: trace.preferences
      .filter(({ node, place }) => !isTimed && rowOf[node]! >= 0 && place.boundary >= scale.first)
      .map(({ node, place, round, value: { text, tone } }) => ({
        ...{ node: ids[node]!, round, text, hue: hueOfTone(tone) },
        x: scale.xOf({ ...place, slot: 0 }, world.now),
        y: yOf[node]!,
      })),
    bars: hasTimers
      ? barsOf(timerSpans(protocol, branch, index, subject), trace, ids, yOf, scale, frame)
      : [],
    intervals: intervalsIn(trace, scale, rowOf, frame),
    heldTitle: votes && hasRoomForHoldings(frame) ? votes.title : '',
  };
}
