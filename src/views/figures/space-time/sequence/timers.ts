/** Timers as bars on the lifelines. Their lengths matter, so the diagram is then scaled by time instead of causal order. */
import { traitsOf } from '../../../../engine/action.ts';
import { timerTime } from '../../../../engine/node-faults.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { type NodeId, nodeOf, type Timer } from '../../../../engine/world.ts';
import { runStart } from '../../../../simulator/timeline/messages.ts';
import type { Subject } from '../../../../simulator/timeline/subject.ts';
import type { Branch } from '../../../../simulator/timeline/timeline.ts';
import { type Hue, hueOfTone } from '../../../shared/drawing/epoch.ts';
import { clipped, labelWidth } from './fit-text.ts';
import type { SequenceFrame } from './frame.ts';
import { MARGIN, type SequenceScale } from './scale.ts';
import type { Trace } from './trace.ts';

/** Times are in virtual ms. */
interface Span {
  readonly node: NodeId;
  readonly label: string;
  readonly hue: Hue;
  readonly since: number;
  /** When it ended, or will if nothing interferes. */
  readonly until: number;
}

export interface TimerSpan extends Span {
  /** The duration with which it was started. */
  readonly setFor: number;
}

export interface LifelineBar extends Span {
  readonly left: number;
  readonly width: number;
  readonly y: number;
  /** As much of the label as fits. */
  readonly text: string;
  /** The bar is too short for its label, which stands below it. */
  readonly isLabelBelow: boolean;
  /** Where a label below begins. At the right edge, that is before the bar. */
  readonly labelLeft: number;
}

const TONES = ['accent', 'teal', 'olive', 'indigo'] as const;

/** The latest run of each of the subject's timers, as of moment `index`. */
export function timerSpans(
  { names }: Protocol,
  branch: Branch,
  index: number,
  { timers }: Subject,
): readonly TimerSpan[] {
  const { moments } = branch;
  const start = runStart(branch, index);
  const kinds = [...new Set(timers.map(({ name }) => name))];
  return timers.flatMap(({ node, name, label = names[name] ?? name }) => {
    const timerAt = (at: number): Timer | undefined => nodeOf(moments[at]!.world, node).timers[name];
    // A timer that has just expired says more than the one that replaces it.
    const { action } = moments[index]!;
    let last = action?.kind === 'fire' && action.node === node && action.timer === name ? index - 1 : index;
    while (last >= start && !timerAt(last)) last--;
    if (last < start) return [];
    const isContinued = (at: number): boolean =>
      timerAt(at - 1) !== undefined &&
      (timerAt(at - 1)!.dueAt === timerAt(at)!.dueAt || traitsOf(moments[at]!.action!).shiftsTimers === true);
    let first = last;
    while (first > start && isContinued(first)) first--;
    const { world } = moments[last]!;
    const remaining = timerAt(last)!.dueAt - timerTime(world, nodeOf(world, node), timerAt(last)!);
    const until = last < index ? moments[last + 1]!.world.now : world.now + Math.max(0, remaining);
    return {
      node,
      label,
      hue: hueOfTone(TONES[kinds.indexOf(name) % TONES.length]!),
      since: moments[first]!.world.now,
      until,
      setFor: timerAt(first)!.dueAt - timerAt(first)!.startedAt,
    };
  });
}

/** Running timers get this much room, as a multiple of the median one. So the scale holds still when one of them changes. */
const AHEAD = 1.45;

/** In virtual ms. */
export interface TimedPeriod {
  readonly from: number;
  readonly duration: number;
}

/** Covers the timers and the subject's messages. Once a timer is over, the picture ends at the present. */
export function timedPeriod(protocol: Protocol, branch: Branch, subject: Subject): TimedPeriod {
  const spans = timerSpans(protocol, branch, subject.at, subject);
  const { now } = branch.moments[subject.at]!.world;
  const { messages } = subject;
  const from = Math.min(
    now,
    ...spans.map(({ since }) => since),
    ...messages.map(({ message }) => message.sentAt),
  );
  const deadlines = spans.map(({ until }) => until).sort((a, b) => a - b);
  const ends = deadlines[0]! >= now ? [from + AHEAD * (deadlines[deadlines.length >> 1]! - from)] : [];
  const to = Math.max(
    from + 1,
    now,
    ...ends,
    ...messages.flatMap(({ message, ended }) => (ended ? [] : message.endsAt)),
  );
  return { from, duration: to - from };
}

export function timeScale(
  { from, duration }: TimedPeriod,
  { left, right }: SequenceFrame,
  leastDuration = 0,
): SequenceScale {
  const pace = (right - left - 3 * MARGIN) / Math.max(duration, leastDuration);
  return {
    unit: 0,
    bands: [],
    first: -1,
    xOf: (_, time) => MARGIN + (time - from) * pace,
    isFolded: () => false,
  };
}

/** The timers, and the pauses and new leaderships that they are compared with. Where two meet, the earlier label is cut short. */
export function barsOf(
  timers: readonly TimerSpan[],
  trace: Trace,
  ids: readonly NodeId[],
  yOf: readonly number[],
  { xOf }: SequenceScale,
  { left: origin, right: edge, fontSize, lineHeight, gap }: SequenceFrame,
): readonly LifelineBar[] {
  const x = (time: number): number => Math.min(edge - origin + MARGIN, xOf({ boundary: 0, slot: 0 }, time));
  const roles = trace.intervals.flatMap(
    ({ kind, nodes, hue, epoch, from, since, until = Infinity }): readonly Span[] => {
      const node = ids[nodes[0]!]!;
      const isCovered = timers.some(
        (timer) => timer.node === node && timer.since < until && since < timer.until,
      );
      if (kind === 'paused') return [{ node, label: 'paused', hue: hueOfTone('bad'), since, until }];
      return kind === 'leads' && from && !isCovered && x(since) >= 0
        ? [{ node, label: `leads ${epoch}`, hue: hue!, since, until }]
        : [];
    },
  );
  const all = [...timers, ...roles].sort((a, b) => a.since - b.since);
  return all.flatMap((span, i) => {
    const [left, y] = [Math.max(0, x(span.since)), yOf[ids.indexOf(span.node)]];
    const next = all.slice(i + 1).find(({ node }) => node === span.node)?.since ?? Infinity;
    const room = Math.min(edge - origin, x(Math.min(span.until, next))) - left - fontSize;
    const needed = labelWidth(span.label, fontSize);
    // A label may move to the left only if no other label of its lifeline is near.
    const isAlone = all.every(
      (other) => other === span || other.node !== span.node || x(other.since) < left - 2 * needed,
    );
    const labelLeft = isAlone ? Math.max(0, Math.min(left, edge - origin - needed)) : left;
    const isLabelBelow =
      needed > room && gap >= 2.5 * lineHeight && labelLeft + needed <= Math.min(edge - origin, x(next));
    const text =
      isLabelBelow || needed <= room
        ? span.label
        : room < 2 * fontSize
          ? ''
          : clipped(span.label, room, fontSize);
    return y === undefined || x(span.until) <= left
      ? []
      : { ...span, left, width: x(span.until) - left, y, text, isLabelBelow, labelLeft };
  });
}
