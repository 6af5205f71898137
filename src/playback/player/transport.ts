/** Moves one run, or the two of a comparison, in real time: freely or along a schedule. */
import { latest } from '../../simulator/drivers/run.ts';
import type { World } from '../../engine/world.ts';
import { PACE, type Schedule, positionAfter } from '../../simulator/timeline/schedule.ts';
import { indexAt, type Branch } from '../../simulator/timeline/timeline.ts';
import { batch } from './batch.ts';
import { type Clock, createClock } from './clock.ts';
import { type Cursor, LONGEST } from './cursor.ts';
import type { Player, PlayerState } from './player-types.ts';

/** Limits the work per frame, so that fast playback does not block the page. */
const MAX_EVENTS_PER_FRAME = 400;

/**
 * Events within some real ms are drawn together, while the arrows move on. The more messages are in flight, the less a
 * single arrival shows, and the more it costs to draw.
 */
const batchMs = ({ inFlight }: World): number => Math.min(250, 50 + 8 * inFlight.length);
/** In virtual ms. */
const JUST_BEFORE = 0.01;

/** A second run, which shows whatever has happened by the time of the first, but no moment after `last`. */
export interface FollowingRun {
  readonly cursor: Cursor;
  readonly last: number;
}

export interface Transport extends Pick<Player, 'finish' | 'playOut' | 'setSpeed' | 'hold' | 'film'> {
  readonly clock: Clock;
  /** Plays at a constant rate until nothing more can happen. */
  readonly playFreely: () => void;
  /** Moves the first run to a moment, and the clock and the second run to a virtual time. */
  readonly moveTo: (index: number, t: number) => void;
  /** Stops the clock and cancels a schedule. The moments on screen stay. */
  readonly stop: () => void;
  /** Stops, and shows the events that free playback has passed since the last frame. */
  readonly catchUp: () => void;
  /** The time of the state on screen. While a frame is late, the clock has passed events that are not drawn yet. */
  readonly shownTime: () => number;
  /** The time of the last event in either run. */
  readonly ended: () => number;
}

interface Scheduled {
  readonly schedule: Schedule;
  readonly done: ((isOver?: boolean) => void) | undefined;
  readonly branch: Branch;
}

/** When the moment after the one on screen comes. */
function nextTimeOf({ run, state, due }: Cursor, last = Infinity): number {
  const { index } = state();
  return index >= last ? Infinity : (run().branch.moments[index + 1]?.world.now ?? due()?.at ?? Infinity);
}

export function createTransport(
  cursors: readonly Cursor[],
  follower: () => FollowingRun | undefined = () => undefined,
): Transport {
  const first = cursors[0]!;
  const { state, run, moment, lastIndex, show } = first;
  let scheduled: Scheduled | undefined;
  let isFilmed = false;
  const holds = new Set<() => void>();
  const clock = createClock(
    PACE,
    (t) => batch(() => onFrame(t)),
    () => scheduled !== undefined,
  );
  /** The position in the schedule, in real ms at speed 1. */
  const scheduleClock = createClock(1, (ms) => batch(() => onScheduledFrame(ms)));
  clock.seek(moment().world.now);

  function update(change: Partial<PlayerState>): void {
    batch(() => {
      const isLingering = scheduled?.schedule.legs[0]?.isLingering;
      for (const { store } of cursors) store.setState({ ...change, isLingering });
      const { playing, isHeld } = state();
      for (const one of [clock, scheduleClock]) one.setHeld(isHeld || isFilmed);
      clock[playing ? 'play' : 'pause']();
      scheduleClock[playing && scheduled ? 'play' : 'pause']();
    });
  }

  /** Returns when the second run next changes. */
  function follow(t: number): number {
    const other = follower();
    if (!other) return Infinity;
    const { cursor, last } = other;
    cursor.extend(Infinity, t);
    cursor.show(Math.min(indexAt(cursor.run().branch, t), last));
    return nextTimeOf(cursor, last);
  }

  function onScheduledFrame(ms: number): number {
    if (!scheduled) return Infinity;
    const gap = batchMs(moment().world) * state().speed;
    const { t, rate, index, next, leg } = positionAfter(scheduled.schedule, scheduled.branch, ms, gap);
    if (next === Infinity) {
      finish();
      return Infinity;
    }
    const pace = rate * state().speed;
    if (clock.rate !== pace) clock.setRate(pace, leg);
    if (isFilmed || Math.abs(clock.t - t) > 0.5) clock.seek(t);
    // Moments can share their time, so a schedule that is resumed may begin before the one on screen.
    show(Math.max(index, state().index));
    const beside = follow(t);
    return rate > 0 ? Math.min(next, ms + Math.max(gap, (beside - t) / rate)) : next;
  }

  function onFrame(wanted: number): number {
    if (scheduled) return Infinity;
    const isBehind = first.extend(MAX_EVENTS_PER_FRAME, wanted) === MAX_EVENTS_PER_FRAME;
    const t = isBehind ? latest(run()).world.now : wanted;
    if (isBehind) clock.seek(t);
    show(indexAt(run().branch, t));
    const next = Math.min(nextTimeOf(first), follow(t));
    if (lastIndex() + 1 >= LONGEST)
      update({ playing: false, notice: 'This timeline is full. Go back and branch, or start over.' });
    else if (next === Infinity) {
      update({ playing: false });
      clock.seek(ended());
    }
    return next;
  }

  function moveTo(index: number, t: number): void {
    clock.seek(t);
    show(index);
    follow(t);
  }

  const ended = (): number =>
    Math.max(...[first, follower()?.cursor ?? first].map((one) => latest(one.run()).world.now));

  function shownTime(): number {
    if (!state().playing) return clock.t;
    const { cursor = first, last } = follower() ?? {};
    const next = Math.min(nextTimeOf(first), nextTimeOf(cursor, last));
    return Math.max(moment().world.now, cursor.moment().world.now, Math.min(clock.t, next - JUST_BEFORE));
  }

  function stop(): void {
    if (!state().playing) return;
    clock.pause();
    const [t, done] = [shownTime(), scheduled?.done];
    scheduled = undefined;
    update({ playing: false });
    if (t !== clock.t) clock.seek(t);
    done?.(undefined);
  }

  const complete = ({ schedule: { legs }, done }: Scheduled): void =>
    batch(() => {
      scheduled = undefined;
      update({ playing: false });
      clock.setRate(PACE * state().speed);
      const last = legs.at(-1);
      if (last) moveTo(last.index, last.to);
      done?.(true);
    });

  function finish(): void {
    if (scheduled) complete(scheduled);
  }

  return {
    clock,
    moveTo,
    stop,
    finish,
    shownTime,
    ended,
    playFreely() {
      clock.setRate(PACE * state().speed);
      update({ playing: true, why: undefined });
    },
    catchUp() {
      // The clock stops first, because catching up takes time in which it would pass further events.
      clock.pause();
      if (state().playing && !state().isHeld) onFrame(clock.t);
      stop();
    },
    playOut(schedule, done, ms = 0, branch = run().branch) {
      if (ms >= schedule.ms) return complete({ schedule, done, branch });
      scheduled = { schedule, done, branch };
      const { t, rate, leg } = positionAfter(schedule, branch, ms);
      clock.seek(t);
      clock.setRate(rate * state().speed, leg);
      scheduleClock.seek(ms);
      scheduleClock.setRate(state().speed);
      update({ playing: true, why: undefined });
    },
    film(ms) {
      isFilmed = true;
      scheduleClock.seek(scheduleClock.t + ms * state().speed);
      batch(() => onScheduledFrame(scheduleClock.t));
    },
    setSpeed(speed) {
      update({ speed });
      if (scheduled) scheduleClock.setRate(speed);
      else clock.setRate(PACE * speed);
    },
    hold() {
      const release = (): void => {
        if (holds.delete(release) && holds.size === 0) update({ isHeld: false });
      };
      // A move that is made from an open menu must still be drawn.
      if (state().mode !== 'manual' && holds.add(release).size === 1) update({ isHeld: true });
      return release;
    },
  };
}
