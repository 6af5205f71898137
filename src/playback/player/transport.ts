/** Moves a cursor in real time: freely, along a schedule, or following another playhead. */
import { advance, latest, upcoming } from '../../simulator/drivers/run.ts';
import { due } from '../../engine/enabled.ts';
import type { World } from '../../engine/world.ts';
import { PACE, type Schedule, positionAfter } from '../../simulator/timeline/schedule.ts';
import { indexAt, type Branch } from '../../simulator/timeline/timeline.ts';
import { type Clock, createClock } from './clock.ts';
import { type Cursor, LONGEST } from './cursor.ts';
import type { Player } from './player-types.ts';

/** Limits the work per frame, so that fast playback does not block the page. */
const MAX_EVENTS_PER_FRAME = 400;

/**
 * Events within some real ms are drawn together, while the arrows move on. The more messages are in flight, the less a
 * single arrival shows, and the more it costs to draw.
 */
const batchMs = ({ inFlight }: World): number => Math.min(250, 50 + 8 * inFlight.length);
/** In virtual ms. */
const JUST_BEFORE = 0.01;

/** The playback controls, and the clock operations that navigation and branching need. */
export interface Transport {
  readonly controls: Pick<Player, 'play' | 'pause' | 'toggle' | 'finish' | 'playOut' | 'setSpeed' | 'follow'>;
  readonly clock: Clock;
  /** Moves the cursor to a moment and the clock to a virtual time. */
  readonly moveTo: (index: number, t: number) => void;
  /** Stops the clock. */
  readonly halt: () => void;
  /** Stops the clock and cancels scheduled playback. */
  readonly stop: () => void;
  readonly isScheduled: () => boolean;
  /** The time of the last event in this run or its paired run. */
  readonly ended: () => number;
}

export function createTransport(
  { store, state, run, moment, lineEnd, show }: Cursor,
  beside?: () => World,
): Transport {
  /** Set while `playOut` runs. */
  let scheduled:
    | {
        readonly schedule: Schedule;
        readonly done: ((isOver?: boolean) => void) | undefined;
        readonly branch: Branch;
      }
    | undefined;
  /** The position in the schedule, in real ms at speed 1. */
  const scheduleClock = createClock(1, (ms) => {
    if (!scheduled) return Infinity;
    const {
      t,
      rate,
      index: next,
      next: again,
    } = positionAfter(scheduled.schedule, scheduled.branch, ms, batchMs(moment().world) * state().speed);
    if (again === Infinity) {
      controls.finish();
      return Infinity;
    }
    const pace = rate * state().speed;
    if (clock.rate !== pace) clock.setRate(pace);
    if (Math.abs(clock.t - t) > 0.5) clock.seek(t);
    show(next);
    return again;
  });

  /** Set when following another playhead. `last` is the last moment that may be shown. */
  let followed: { readonly last: number | undefined } | undefined;

  const clock = createClock(PACE, onFrame, () => scheduled !== undefined && !followed);
  clock.seek(moment().world.now);

  function moveTo(next: number, t: number): void {
    clock.seek(t);
    show(next);
  }

  function halt(): void {
    clock.pause();
    if (state().playing) store.setState({ playing: false });
  }

  function endSchedule(isOver?: boolean): void {
    if (!scheduled) return;
    const { done } = scheduled;
    scheduled = undefined;
    scheduleClock.pause();
    clock.setRate(PACE * state().speed);
    done?.(isOver);
  }

  /** When the next frame is needed: at the next event in this run or its paired run. */
  function nextAfter(t: number): number {
    const following = run().branch.moments[state().index + 1];
    if (following) return following.world.now;
    if (followed?.last !== undefined) return Infinity;
    const next = [upcoming(run(), state().workload), beside && due(beside())].flatMap((one) => one?.at ?? []);
    return next.length > 0 ? Math.min(...next) : t;
  }

  function onFrame(t: number): number {
    const { branch } = run();
    if (followed) {
      if (followed.last === undefined)
        advance(run(), t, Math.min(MAX_EVENTS_PER_FRAME, LONGEST - branch.moments.length));
    } else if (scheduled) return Infinity;
    else {
      const most = Math.min(MAX_EVENTS_PER_FRAME, LONGEST - branch.moments.length);
      const count = advance(run(), t, most, state().workload);
      if (count === MAX_EVENTS_PER_FRAME) clock.seek(latest(run()).world.now);
      if (branch.moments.length >= LONGEST) {
        halt();
        store.setState({
          notice: 'This timeline is full. Go back and branch, or start over.',
        });
      } else if (t > ended() && !hasPendingEvents()) {
        halt();
        moveTo(lineEnd(), ended());
        return Infinity;
      }
    }
    show(Math.min(Math.max(indexAt(branch, Math.min(t, clock.t)), 0), followed?.last ?? Infinity));
    return nextAfter(t);
  }

  function ended(): number {
    return Math.max(latest(run()).world.now, beside?.().now ?? 0);
  }

  function hasPendingEvents(): boolean {
    const other = beside?.();
    return (
      upcoming(run(), state().workload) !== undefined || (other !== undefined && due(other) !== undefined)
    );
  }

  function stop(): void {
    halt();
    endSchedule();
  }

  /** While a frame is late, the clock passes events that are not shown yet. An action would then come after them. */
  function holdBeforeNextEvent(): void {
    const next = state().index === lineEnd() ? upcoming(run(), state().workload) : undefined;
    if (next && clock.t >= next.at) clock.seek(Math.max(moment().world.now, next.at - JUST_BEFORE));
  }

  const controls: Transport['controls'] = {
    play() {
      if (state().playing) return;
      clock.setRate(PACE * state().speed);
      clock.play();
      store.setState({ playing: true });
    },
    pause() {
      // The clock stops first, because catching up takes time in which it would pass further events.
      clock.pause();
      // Catch up on events since the last frame, so that a link created now shows the same moment.
      if (state().playing && !followed) onFrame(clock.t);
      if (scheduled && !followed) holdBeforeNextEvent();
      stop();
    },
    finish() {
      const last = scheduled?.schedule.legs.at(-1);
      if (!last) return;
      halt();
      moveTo(last.index, last.to);
      endSchedule(true);
    },
    toggle() {
      if (state().playing) controls.pause();
      else controls.play();
    },
    playOut(schedule, done, ms = 0, branch = run().branch) {
      const last = schedule.legs.at(-1);
      if (!last || ms >= schedule.ms) {
        halt();
        if (last) moveTo(last.index, last.to);
        done?.(true);
        return;
      }
      scheduled = { schedule, done, branch };
      const { t, rate } = positionAfter(schedule, branch, ms);
      clock.seek(t);
      clock.setRate(rate * state().speed);
      clock.play();
      scheduleClock.seek(ms);
      scheduleClock.setRate(state().speed);
      scheduleClock.play();
      store.setState({ playing: true });
    },
    setSpeed(speed) {
      store.setState({ speed });
      if (!scheduled) clock.setRate(PACE * speed);
      else scheduleClock.setRate(speed);
    },
    follow(head, last) {
      const { t, playing, rate } = head;
      followed = { last };
      if (last === undefined) advance(run(), t, LONGEST - run().branch.moments.length);
      clock.setRate(rate);
      moveTo(Math.min(indexAt(run().branch, t), last ?? Infinity), t);
      if (playing === clock.playing) return;
      if (playing) clock.play();
      else clock.pause();
      store.setState({ playing });
    },
  };
  return { controls, clock, moveTo, halt, stop, ended, isScheduled: () => scheduled !== undefined };
}
