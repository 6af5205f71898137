/** Finds the part of a stalled run that repeats. */
import { fingerprint } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { nodeOf, type World } from '../../../../engine/world.ts';
import { highestEpoch, leaderOf } from '../../../../simulator/liveness/time-scale.ts';
import type { BareMoment } from '../../../../simulator/liveness/stall.ts';

/** Positions in a list of moments. The steps after `from`, up to `to`, repeat. */
export interface Repetition {
  readonly from: number;
  readonly to: number;
  /** The state at `to` is that at `from`. Otherwise only the kinds of events repeat, while some number grows. */
  readonly isExact: boolean;
}

/** A link has to replay the run up to the end of its repeating part. */
const SEARCHED = 2_000;

/** The shortest of so many rounds is shown. */
const COMPARED_ROUNDS = 4;

/** Whether every message and timer had its turn, so that nothing is merely still to come. */
const isFair = (first: World, last: World): boolean =>
  last.now > first.now &&
  last.inFlight.every(({ sentAt }) => sentAt > first.now) &&
  last.nodes.every(({ timers }) => Object.values(timers).every(({ startedAt }) => startedAt > first.now));

/** A round is easiest to follow from the timeout that sets it off. */
function isBeforeTimeout(moments: readonly BareMoment[], at: number): boolean {
  const next = moments[at + 1];
  return next?.action?.kind === 'fire' && next.world.inFlight.length > moments[at]!.world.inFlight.length;
}

function repeatedState(
  moments: readonly BareMoment[],
  mayEndAt: (at: number) => boolean,
): Repetition | undefined {
  const printsOf = (some: readonly BareMoment[]): readonly number[] =>
    some.map(({ world }) => fingerprint(world));
  // A state that the run has left for good is no livelock.
  const lasting = new Set(printsOf(moments.slice(-Math.min(SEARCHED, moments.length >> 1))));
  const seen = new Map<number, number[]>();
  for (const [to, print] of printsOf(moments.slice(0, SEARCHED)).entries()) {
    if (!lasting.has(print) || !mayEndAt(to)) continue;
    const earlier = seen.get(print) ?? [];
    const from = earlier.findLast((at) => isFair(moments[at]!.world, moments[to]!.world));
    if (from !== undefined) return { from, to, isExact: true };
    earlier.push(to);
    seen.set(print, earlier);
  }
  return undefined;
}

/** The positions just before each event that raises `measure` above all its earlier values. */
function risesOf(moments: readonly BareMoment[], measure: (world: World) => number): readonly number[] {
  let highest = measure(moments[0]!.world);
  return moments.flatMap(({ world }, at) => {
    const before = highest;
    highest = Math.max(highest, measure(world));
    return highest > before ? [at - 1] : [];
  });
}

/** A leader may learn of its successor only after that one's election. Its round then goes on until it does. */
function untilDeposed(protocol: Protocol, moments: readonly BareMoment[], round: Repetition): Repetition {
  const { from, to } = round;
  const [before, leader] = [from, from + 1].map((at) => leaderOf(protocol, moments[at]!.world)?.id);
  if (leader === undefined || leader === before) return round;
  const fall = moments
    .slice(0, 2 * to - from)
    .findIndex(({ world }, at) => at > from && !protocol.facts.node(nodeOf(world, leader), world).leads);
  return { ...round, to: Math.max(to, fall) };
}

/**
 * One round of what the run keeps doing to its end: from one leader to the next, or else from one epoch to the next, or
 * else a stretch in which everything had its turn.
 */
function typicalRound(protocol: Protocol, moments: readonly BareMoment[]): Repetition {
  const early = moments.slice(0, SEARCHED);
  let settled = 0;
  for (const measure of [
    (world: World): number => leaderOf(protocol, world)?.epoch ?? -Infinity,
    (world: World): number => highestEpoch(protocol, world),
  ]) {
    const rises = risesOf(moments, measure).filter((at) => at >= settled);
    const last = rises.at(-1) ?? -1;
    // The first rounds still deal with what the faults left behind.
    const starts = rises.slice(2, 2 + COMPARED_ROUNDS + 1).filter((at) => at < SEARCHED);
    const [shortest] = starts
      .slice(1)
      .map((to, i) => ({ from: starts[i]!, to, isExact: false }))
      .toSorted((a, b) => a.to - a.from - (b.to - b.from));
    if (shortest && last > moments.length / 3) return untilDeposed(protocol, early, shortest);
    if (last < SEARCHED / 2) settled = Math.max(settled, last + 1);
  }
  const earliest = Math.max(settled, Math.min(early.length >> 2, 200));
  const from = Math.max(
    earliest,
    early.findIndex((_, at) => at >= earliest && isBeforeTimeout(early, at)),
  );
  const fair = early.findIndex(({ world }, at) => at > from && isFair(early[from]!.world, world));
  if (fair < 0) return { from, to: Math.min(early.length - 1, from + 40), isExact: false };
  // The messages that are still in flight belong to the round, because their loss may be its point.
  const to = early.findLastIndex(({ message }) => message && message.sentAt <= early[fair]!.world.now);
  return { from, to: Math.max(fair, to), isExact: false };
}

export function repetitionIn(protocol: Protocol, moments: readonly BareMoment[]): Repetition {
  const exact = repeatedState(moments, () => true);
  if (!exact) return typicalRound(protocol, moments);
  return repeatedState(moments, (at) => isBeforeTimeout(moments, at)) ?? exact;
}
