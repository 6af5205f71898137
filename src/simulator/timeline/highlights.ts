/** Schedules a stretch of which only some messages matter. They move at normal speed, and the time between them is skipped. */
import type { Leg, Schedule, Stretch } from './schedule.ts';
import { indexAt } from './timeline.ts';
import { LANDING_MS } from './playhead.ts';

/** In real ms at speed 1: the flight of an average message, and the bounds for any. */
const FLIGHT = 1050;
const [QUICKEST, SLOWEST] = [850, 1400];
/** A wait takes a base time and an amount per average flight. It is long enough to see a timer run out. */
const [SKIP, SKIP_A_FLIGHT, LONGEST_SKIP] = [300, 70, 1000];
/** The first race of the timers, and each later one. */
const [FIRST_RACE, LATER_RACE] = [4000, 2000];
/** The pause after an event. */
const REST = 550;

/** What is to be seen of a stretch. All times are virtual. */
export interface Highlights {
  /** The schedule lasts until then, which may be after the stretch's last event. */
  readonly end: number;
  readonly flights: readonly { readonly sentAt: number; readonly endsAt: number }[];
  /** The messages that were due already, and are delivered before any time passes. */
  readonly overdue: readonly number[];
  /** The times of the events at which the picture pauses. */
  readonly rests: readonly number[];
  /** The waits that are not skipped, because the reader can watch which timer expires first. */
  readonly races?: readonly (readonly [from: number, to: number])[] | undefined;
}

export function highlightSchedule(
  { branch, from, to }: Stretch,
  { end, flights, overdue, rests, races = [] }: Highlights,
): Schedule {
  const { now: start, network } = branch.moments[from]!.world;
  const average = Math.max(1, (network.latencyMin + network.latencyMax) / 2);
  const slowness = ({ sentAt, endsAt }: Highlights['flights'][number]): number =>
    Math.min(SLOWEST, Math.max(QUICKEST, ((endsAt - sentAt) * FLIGHT) / average)) / (endsAt - sentAt);
  const times = [
    ...new Set([
      start,
      end,
      ...rests,
      ...races.flat(),
      ...flights.flatMap((one) => [one.sentAt, one.endsAt]),
    ]),
  ]
    .filter((t) => t >= start && t <= end)
    .sort((a, b) => a - b);
  const opening = overdue.length > 0 ? { rest: LANDING_MS, landing: overdue } : { rest: REST };
  const legs: Leg[] = [{ from: start, to: start, index: from, ms: 0, ...opening }];
  for (const [i, t] of times.entries()) {
    const before = times[i - 1] ?? t;
    const length = (t - before) / average;
    const under = flights.filter(({ sentAt, endsAt }) => sentAt <= before && endsAt >= t && t > before);
    const race = races.find(([since, until]) => since <= before && t <= until);
    const waited = race
      ? ((race === races[0] ? FIRST_RACE : LATER_RACE) * (t - before)) / (race[1] - race[0])
      : Math.min(LONGEST_SKIP, SKIP + length * SKIP_A_FLIGHT);
    const ms =
      under.length > 0 ? (t - before) * Math.max(...under.map(slowness)) : Math.min(waited, length * FLIGHT);
    const index = t === end ? to : Math.min(to, indexAt(branch, t));
    // The picture rests at the end anyway.
    const rest = t < end && rests.includes(t) && index > from ? REST : 0;
    legs.push({
      from: before,
      to: t,
      index,
      ms,
      rest,
      isSkip: under.length === 0 && !race && length * FLIGHT > 2 * ms,
    });
  }
  const ms = legs.reduce((sum, leg) => sum + leg.ms + leg.rest, 0);
  return { legs, ms, moves: rests.length, point: to };
}
