/** Finds the causes of a violation by replaying the run without each of its departures. */
import { isSameValue } from '../../../engine/facts.ts';
import type { Violation } from '../../../engine/property.ts';
import { lastReset, replayWithout } from '../../../simulator/drivers/replay-without.ts';
import { type Run, violates } from '../../../simulator/drivers/run.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { type Departure, departuresIn } from './departures.ts';
import { nodeOf } from '../../../engine/world.ts';

/** All replays together simulate at most this many events, because the page waits for them. */
const EVENT_BUDGET = 5000;
/** Each step copies the messages in flight, so this many of them count as one more event. */
const MESSAGES_PER_EVENT = 50;
/** A replay goes on for this many events, so that a violation which merely comes later does not pass for averted. */
const FURTHER = 200;

export interface Blame {
  readonly departures: readonly Departure[];
  /** Each is needed for the violation or, where one can stand in for another, they are together. Undefined if the run is too long to test. */
  readonly causes: readonly Departure[] | undefined;
}

/** What a moment does to the node that acts, and to the network. */
function effectOf({ action, message, world }: Moment): object {
  const id = message?.to ?? (action && 'node' in action ? action.node : undefined);
  return [action, id && nodeOf(world, id).state, world.inFlight.length, message?.body];
}

function causesAmong(run: Run, index: number, property: string, all: readonly Departure[]): Blame['causes'] {
  let left = EVENT_BUDGET;
  const replay = (omitted: readonly Departure[]): 'same' | 'differs' | 'averted' => {
    const moments: Moment[] = [];
    for (const moment of replayWithout(run, index, omitted, run.protocol.inRounds ? Infinity : FURTHER)) {
      left -= 1 + moment.world.inFlight.length / MESSAGES_PER_EVENT;
      if (left < 0) break;
      moments.push(moment);
      if (!violates(moment, property)) continue;
      const kept = run.branch.moments
        .slice(moments[0]!.index, index + 1)
        .filter((one) => !omitted.some((departure) => departure.moments.includes(one)));
      return isSameValue(kept.map(effectOf), moments.map(effectOf)) ? 'same' : 'differs';
    }
    // A replay in which another fault misses its message has left out that fault too, and proves nothing.
    const isMissed = ({ index: at, action, message }: Moment): boolean =>
      message !== undefined &&
      at >= (moments[0]?.index ?? Infinity) &&
      !moments.some((one) => one.action === action && one.message!.body.type === message.body.type);
    const others = all.filter(
      (one) => !omitted.includes(one) && (one.kind === 'loss' || one.kind === 'delay'),
    );
    return others.some((one) => one.moments.every(isMissed)) ? 'differs' : 'averted';
  };
  const results = new Map<string, ReturnType<typeof replay>>();
  const without = (...omitted: readonly Departure[]): ReturnType<typeof replay> => {
    const key = all.map((one) => omitted.includes(one)).join();
    if (!results.has(key)) results.set(key, replay(omitted));
    return results.get(key)!;
  };
  // One that has had no effect stays out of every replay, or it could step in for the real cause.
  const idle: Departure[] = [];
  for (const one of all) if (without(...idle, one) === 'same') idle.push(one);
  const rest = all.filter((one) => !idle.includes(one));
  const averts = (some: readonly Departure[]): boolean =>
    some.length > 0 && without(...idle, ...some) === 'averted';
  const needed = rest.filter((one) => averts([one]));
  // Where each can stand in for another, they are blamed together, except for the kinds that play no part.
  const jointly = (kept: readonly Departure[], { kind }: Departure): readonly Departure[] => {
    const fewer = kept.filter((one) => one.kind !== kind);
    return averts(fewer) ? fewer : kept;
  };
  const others = rest.filter((one) => !needed.includes(one));
  const causes = [...needed, ...(averts(others) ? others.reduce(jointly, others) : [])];
  // Of two that produce the very same run, neither is more to blame.
  const twins = idle.filter((twin) =>
    causes.some((cause) => without(...idle.filter((one) => one !== twin), cause) === 'same'),
  );
  return left < 0 ? undefined : all.filter((one) => causes.includes(one) || twins.includes(one));
}

const known = new WeakMap<Violation, Blame>();

/** `index` is the moment of the violation. */
export function blameFor(run: Run, index: number, violation: Violation): Blame {
  if (!known.has(violation)) {
    const departures = departuresIn(run, run.branch.moments.slice(lastReset(run.branch, index), index + 1));
    known.set(violation, { departures, causes: causesAmong(run, index, violation.property, departures) });
  }
  return known.get(violation)!;
}
