/**
 * The timeline stores every state of a run. Acting in the past creates a branch that shares the earlier
 * moments. Branches are append-only.
 */
import type { Action } from '../../engine/action.ts';
import type { Fired, RunEvent } from '../../engine/event.ts';
import type { Monitor } from '../../engine/lemma.ts';
import type { Violation } from '../../engine/property.ts';
import type { Message, World } from '../../engine/world.ts';

/** A state on the timeline, with the action that produced it. */
export interface Moment {
  /** Its index on the branch; 0 is the initial state. */
  readonly index: number;
  readonly world: World;
  /** What happened; undefined at the start. */
  readonly action: Action | undefined;
  /** `user` includes scripts. Links leave out the clock's actions, because those can be replayed. */
  readonly by: 'clock' | 'user' | 'workload';
  /** The affected message, as it was before the action. */
  readonly message: Message | undefined;
  readonly fired: readonly Fired[];
  /** The value kept by the protocol's `History`. */
  readonly history: unknown;
  /** The first violation of each property since the start or the last reset. */
  readonly broken: readonly Violation[];
  /** Present in a run whose lemmas are checked. */
  readonly monitor?: Monitor;
}

/** A branch of the timeline. `moments` is append-only. */
export interface Branch {
  readonly id: number;
  readonly moments: readonly Moment[];
  /** The parent branch and the last shared moment. */
  readonly forked: { readonly branch: number; readonly index: number } | undefined;
  /** The earliest moment at which it or an ancestor branched. */
  readonly firstFork?: number;
}

/** The last moment of a branch. */
export function tip(branch: Branch): Moment {
  return branch.moments[branch.moments.length - 1]!;
}

/** The index of the last moment that two branches share. */
export function lastShared(a: Branch, b: Branch): number {
  let index = 0;
  while (index + 1 < a.moments.length && a.moments[index + 1] === b.moments[index + 1]) index++;
  return index;
}

/** The index of the last moment at or before `t` (virtual ms). */
export function indexAt(branch: Branch, t: number): number {
  let low = 0;
  let high = branch.moments.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (branch.moments[middle]!.world.now <= t) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** The event that produced a moment; undefined at the start. */
export function eventAt(branch: Branch, index: number): RunEvent | undefined {
  const moment = branch.moments[index];
  const previous = branch.moments[index - 1];
  if (!moment?.action || !previous) return undefined;
  let event = events.get(moment);
  if (!event) {
    const { action, message, fired, world } = moment;
    event = { before: previous.world, after: world, action, fired, ...(message && { message }) };
    events.set(moment, event);
  }
  return event;
}

/** Gives events a stable identity, so that values derived from them can be memoized. */
const events = new WeakMap<Moment, RunEvent>();

/** The nearest delivery, loss or start of the run in the given direction. */
export function nextMessage(branch: Branch, index: number, step: 1 | -1): number | undefined {
  for (let i = index + step; i >= 0 && i < branch.moments.length; i += step) {
    const kind = branch.moments[i]!.action?.kind;
    if (kind === undefined || kind === 'deliver' || kind === 'lose' || kind === 'drop') return i;
  }
  return undefined;
}
