/** Chooses the event whose code illustrates a stretch of a run, and the procedures to show for it. */
import type { Protocol } from '../../../engine/protocol.ts';
import { nodeOf } from '../../../engine/world.ts';
import { type Branch, eventAt } from '../../../simulator/timeline/timeline.ts';
import { type MomentSpan, nodesIn } from '../../shared/subject/marks.ts';
import { type CodeTrace, type TracedProcedure, traceOf } from './trace.ts';

/** How many events are looked at, counted from the end. */
const MAX_EVENTS = 150;

/** Procedures are added to an excerpt while it has no more lines than this. */
const MAX_LINES = 12;

interface Candidate {
  readonly trace: CodeTrace;
  /** The headers of the procedures that ran, except for housekeeping. */
  readonly headers: readonly string[];
  /** The type of the message that was received. */
  readonly type: string | undefined;
  /** It changed the node's state, or refused something. */
  readonly hadEffect: boolean;
}

function candidateAt(protocol: Protocol, branch: Branch, index: number): readonly Candidate[] {
  const event = eventAt(branch, index)!;
  const trace = traceOf(protocol, event, event.after.off);
  if (trace.node === undefined) return [];
  const [before, after] = [nodeOf(event.before, trace.node), nodeOf(event.after, trace.node)];
  const headers = trace.procedures.flatMap(({ hasRun, isRoutine, header }) =>
    hasRun && !isRoutine ? header : [],
  );
  const hasRefused = event.fired.some(({ notes }) => notes.some(({ what }) => what === 'refused'));
  const hasChanged = before.state !== after.state || before.heard !== after.heard;
  return [
    {
      trace,
      headers,
      type: event.message?.body.type,
      hadEffect: headers.length > 0 && (hasChanged || hasRefused),
    },
  ];
}

const linesRun = ({ trace }: Candidate): number =>
  excerptOf(trace).flatMap(({ lines }) => lines.filter(({ state }) => state === 'ran')).length;

/**
 * The code that `words` are about: what the first node that they name did in `span`, preferably on a message that they
 * name too. A sentence begins with its cause, so that is the node's first event; an `outcome` is its last. If the
 * procedure ran several times, as in counting votes, it is the time that got furthest. If they name no node that did
 * anything, it is the last event that matters. Undefined if no code ran.
 */
export function traceIn(
  protocol: Protocol,
  branch: Branch,
  { from, to }: MomentSpan,
  words = '',
  subject: 'cause' | 'outcome' = 'cause',
): CodeTrace | undefined {
  const all = branch.moments
    .slice(Math.max(from, to - MAX_EVENTS) + 1, to + 1)
    .flatMap(({ index }) => candidateAt(protocol, branch, index));
  const nodes = nodesIn(words, branch.moments[to]!.world.setup.cluster.ids);
  const ofNamedNode = (some: readonly Candidate[]): readonly Candidate[] =>
    nodes.map((id) => some.filter(({ trace }) => trace.node === id)).find(({ length }) => length > 0) ?? [];
  const own = ofNamedNode(all.filter(({ hadEffect }) => hadEffect));
  const named = own.filter(
    ({ type }) => type !== undefined && words.toLowerCase().includes(type.toLowerCase()),
  );
  const chosen = (named.length > 0 ? named : own).at(subject === 'cause' ? 0 : -1);
  if (!chosen)
    return (all.findLast(({ hadEffect }) => hadEffect) ?? ofNamedNode(all)[0] ?? all.at(-1))?.trace;
  return own
    .filter(({ headers }) => headers.includes(chosen.headers.at(-1)!))
    .reduce((best, other) => (linesRun(other) > linesRun(best) ? other : best), chosen).trace;
}

/** The procedures that ran, without housekeeping unless there was nothing else, and without the shortest if they are many. */
export function excerptOf({ procedures }: CodeTrace): readonly TracedProcedure[] {
  const ran = procedures.filter(({ hasRun }) => hasRun);
  const main = ran.some(({ isRoutine }) => !isRoutine) ? ran.filter(({ isRoutine }) => !isRoutine) : ran;
  let count = 0;
  const kept = main
    .toSorted((a, b) => b.lines.length - a.lines.length)
    .filter(({ lines }, i) => (count += lines.length + 1) <= MAX_LINES || i === 0);
  return main.filter((procedure) => kept.includes(procedure));
}
