/** Chooses the stretch of a branch to read, which is bounded however long the run is, and reuses its trace. */
import { runStart } from '../../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import type { MomentSpan } from '../../../shared/subject/marks.ts';
import { Trace, type TraceSource } from './trace.ts';

/** A longer step is followed like a run without steps. */
const LONGEST_STEP = 1200;
const CACHE_SIZE = 6;

/** The moments to read before the present: enough for several rounds in which all nodes write to all. */
const lookbackOf = ({ world }: Moment): number => Math.min(600, Math.max(200, 5 * world.nodes.length ** 2));

interface Cached {
  readonly source: TraceSource;
  /** A trace of a step's end is kept apart from that of the present, which is behind it. */
  readonly isAhead: boolean;
  readonly trace: Trace;
}

const caches = new WeakMap<readonly Moment[], readonly Cached[]>();

function traceOf(source: TraceSource, start: number, index: number, isAhead: boolean): Trace {
  const { moments } = source.branch;
  const cache = caches.get(moments) ?? [];
  const alike = cache.filter(
    (one) =>
      one.isAhead === isAhead &&
      one.source.viewModel === source.viewModel &&
      one.source.viewpoint === source.viewpoint &&
      one.trace.start === start,
  );
  const found = alike.find(({ trace }) => trace.index <= index) ?? {
    source,
    isAhead,
    trace: new Trace(source, start, alike[0]?.trace.messages),
  };
  caches.set(moments, [found, ...cache.filter((one) => one !== found)].slice(0, CACHE_SIZE));
  return found.trace.readTo(index);
}

/** The run up to the present and, within a step, up to its end. Both are valid until the next call. */
export interface Traces {
  readonly present: Trace;
  /** Only the scale may depend on it. */
  readonly whole: Trace | undefined;
}

/** A stretch that is drawn whole, and without what came before it. */
export function excerptOf(source: TraceSource, { from, to }: MomentSpan, index = to): Traces {
  const upTo = (end: number, isAhead: boolean): Trace =>
    traceOf(source, Math.min(end, Math.max(from, runStart(source.branch, end))), end, isAhead);
  const present = upTo(index, false);
  return { present, whole: index < to ? upTo(to, true) : present };
}

export function tracesAt(source: TraceSource, index: number, step: MomentSpan | undefined): Traces {
  const { moments } = source.branch;
  const isReset = (at: number): boolean => moments[at]!.action?.kind === 'again';
  const isInStep =
    step !== undefined && step.from <= index && index <= step.to && step.to - step.from <= LONGEST_STEP;
  const lookback = lookbackOf(moments[index]!);
  // The start moves in strides, so that most events only extend the trace.
  const stride = lookback / 2;
  const earliest = Math.max(
    0,
    Math.floor(Math.floor(((isInStep ? step.from : index) - lookback) / stride) * stride),
  );
  let start = index;
  while (start > earliest && !isReset(start)) start--;
  const present = traceOf(source, start, index, false);
  if (!isInStep) return { present, whole: undefined };
  let end = index;
  while (end < Math.min(step.to, moments.length - 1) && !isReset(end + 1)) end++;
  return { present, whole: traceOf(source, start, end, true) };
}
