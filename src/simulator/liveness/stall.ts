/** Runs a cluster with punctual timers, and judges whether it makes progress. */
import { due } from '../../engine/enabled.ts';
import { perform } from '../../engine/perform.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { leaderOf, timeScale } from './time-scale.ts';
import type { Moment } from '../timeline/timeline.ts';

/** A moment without the history and the verdicts, which a check of progress does not compute. */
export type BareMoment = Pick<Moment, 'index' | 'world' | 'action' | 'by' | 'message'>;

/** In units of the longest timeout: how long a leader must last to count as settled, and how long a run may take. */
const SETTLED = 4;
export const BOUNDS = { quick: 30, thorough: 150 } as const;

/** A run that floods the network ends after this many events per unit of its bound. */
const EVENTS_PER_UNIT = 100;

export interface Stall {
  /** The nodes that never got their result. If there are none, the leader kept changing. */
  readonly waiting: readonly NodeId[];
  readonly leaders: number;
  /** No message is in flight and no timer runs. */
  readonly isIdle: boolean;
  /** From the start of the punctual run to its end. */
  readonly moments: readonly BareMoment[];
}

const waitingIn = ({ waiting }: Protocol, world: World): readonly NodeId[] =>
  (waiting?.(world) ?? []).filter((id) => nodeOf(world, id).up && !(id in world.byzantine));

/** The longest running timer, which grows where timeouts back off. */
export const longestTimer = ({ nodes }: World): number =>
  Math.max(
    0,
    ...nodes.flatMap(({ timers }) => Object.values(timers).map((one) => one.dueAt - one.startedAt)),
  );

/**
 * Undefined if every request completes and one leader, or none, then lasts. Without `settles`, the requests suffice.
 * It is also undefined if `mayContinue` ends the run before the quick bound.
 */
export function stallAfter(
  protocol: Protocol,
  start: BareMoment,
  bound: number,
  mayContinue: () => boolean,
  isOwedResult: (id: NodeId) => boolean,
  settles: boolean,
): Stall | undefined {
  const unit = timeScale(protocol, start.world);
  const timeOf = (units: number): number =>
    start.world.now + units * Math.max(unit, longestTimer(start.world) / SETTLED);
  const deadline = timeOf(bound);
  const moments = [start];
  let waiting = waitingIn(protocol, start.world).filter(isOwedResult);
  let leader = leaderOf(protocol, start.world);
  let [leaders, since] = [0, start.world.now];
  for (let moment = start; ;) {
    const next = due(moment.world);
    if (waiting.length === 0 && (!settles || (next?.at ?? Infinity) - since >= SETTLED * unit))
      return undefined;
    const isLate = moments.length % 16 === 0 && !mayContinue();
    if (isLate && moment.world.now < timeOf(BOUNDS.quick)) return undefined;
    if (!next || isLate || next.at > deadline || moments.length > bound * EVENTS_PER_UNIT)
      return waiting.length > 0 || leaders > SETTLED
        ? { waiting, leaders, isIdle: !next, moments }
        : undefined;
    const before = moment.world;
    const { world, message } = perform(protocol, before, next.action, next.at);
    moments.push((moment = { index: moment.index + 1, world, action: next.action, by: 'clock', message }));
    if (world.nodes.every(({ state }, i) => state === before.nodes[i]!.state)) continue;
    // A node may wait again later, as a failure detector does, so only those that waited all along count.
    if (waiting.length > 0) {
      const still = waitingIn(protocol, world);
      waiting = waiting.filter((id) => still.includes(id));
    }
    const now = leaderOf(protocol, world);
    if (now && (now.id !== leader?.id || now.epoch !== leader.epoch))
      [leader, since, leaders] = [now, world.now, leaders + 1];
  }
}
