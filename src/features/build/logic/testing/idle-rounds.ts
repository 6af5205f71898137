/** Shortens a run that came to nothing. No violation says which steps matter, so only repetitions are removed. */
import { act, forkRun, latest, type Run } from '../../../../simulator/drivers/run.ts';
import { repeatSteps } from '../../../../simulator/drivers/shrink.ts';
import { sameContent } from '../../../../engine/fingerprint.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';

export const changesState = ({ world }: Moment, before: Moment): boolean =>
  world.nodes.some(({ state }, i) => state !== before.world.nodes[i]!.state);

/** A timeout, command or fault, with the deliveries that follow from it. */
interface Round {
  readonly first: Moment;
  /** A timeout that changes no state, such as most heartbeats. */
  isIdle: boolean;
}

/** The round of each moment. */
function roundsOf(moments: readonly Moment[]): readonly Round[] {
  const causes = new Map<number, Round>();
  return moments.map((moment, i) => {
    const { action, message, world } = moment;
    const round = (message && causes.get(message.id)) ?? { first: moment, isIdle: action?.kind === 'fire' };
    if (i > 0 && changesState(moment, moments[i - 1]!)) round.isIdle = false;
    for (const { id } of world.inFlight) if (!causes.has(id)) causes.set(id, round);
    return round;
  });
}

export interface Excerpt {
  readonly moments: readonly Moment[];
  /** The index of the moment to show first. */
  readonly focus: number;
}

/** The last rounds before the focus always stay, because they show what had been going on. */
const RECENT_ROUNDS = 3;

/** Removes the idle rounds from `from` on. Undefined if that changes the outcome. */
function without(run: Run, { moments, focus }: Excerpt, from: number): Excerpt | undefined {
  const roundOf = roundsOf(moments);
  const rounds = [...new Set(roundOf)].filter(({ first }) => from <= first.index && first.index <= focus);
  // The time that each removed round took.
  const removed = new Map<Round, number>();
  for (const [i, round] of rounds.slice(0, -RECENT_ROUNDS).entries())
    if (round.isIdle && round !== roundOf[focus])
      removed.set(round, rounds[i + 1]!.first.world.now - round.first.world.now);
  let saved = 0;
  const kept = moments.flatMap((moment, i) => {
    const round = roundOf[i]!;
    if (round.first === moment) saved += removed.get(round) ?? 0;
    const { action, message, world } = moment;
    return action && !removed.has(round) ? [{ action, message, at: world.now - saved, index: i }] : [];
  });
  // A test may crash servers where a search may not.
  const taken = repeatSteps({ ...run.protocol, mayCrash: () => true }, moments[0]!, kept);
  const statesOf = ({ world }: Moment): readonly unknown[] => world.nodes.map(({ state }) => state);
  const isAlike =
    taken.length === kept.length &&
    taken.every(({ moment }, i) => sameContent(statesOf(moment), statesOf(moments[kept[i]!.index]!)));
  if (!isAlike) return undefined;
  const shorter = forkRun(run, 0, run.branch.id);
  for (const [i, { action }] of taken.entries())
    act(shorter, action, 'user', Math.max(kept[i]!.at, latest(shorter).world.now));
  return { moments: shorter.branch.moments, focus: kept.filter(({ index }) => index <= focus).length };
}

export function withoutIdleRounds(run: Run, excerpt: Excerpt): Excerpt {
  // An unreliable network loses other messages once earlier ones are removed.
  const repaired = excerpt.moments.findLastIndex(({ action }) => action?.kind === 'network');
  return without(run, excerpt, 0) ?? without(run, excerpt, repaired) ?? excerpt;
}
