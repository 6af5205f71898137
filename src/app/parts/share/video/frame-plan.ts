/** Plans a video's frames: the virtual time and duration of each. */
import { uniformSchedule } from '../../../../playback/player/uniform-schedule.ts';
import { type Schedule, positionAfter } from '../../../../simulator/timeline/schedule.ts';
import type { LessonStop } from '../../../../course/lesson/stops.ts';
import type { Branch } from '../../../../simulator/timeline/timeline.ts';

/** A video frame. */
export interface PlannedFrame {
  /** The playhead in virtual ms. */
  readonly t: number;
  /** The exact moment, at either end of an animation; undefined for the moment at `t`. */
  readonly index: number | undefined;
  /** The same for a second run. */
  readonly beside: number | undefined;
  /** Index of the lesson's step; 0 in a lab. */
  readonly step: number;
  /** The duration in real ms. */
  readonly ms: number;
}

/** A lesson stop and the schedule that leads to it. */
export interface ScheduledStop {
  readonly stop: LessonStop;
  readonly timing: Schedule;
}

/** The longest lab video, in seconds. A longer range is sped up. */
const LONGEST_LAB = 60;
/** The pause at a stop and at the end of a step, in real ms. */
const REST = 1_200;
const REST_OF_STEP = 2_400;

/** Frames for an inclusive range of steps. `fps` applies during animations. */
export function lessonVideo(
  branch: Branch,
  stops: readonly ScheduledStop[],
  [first, last]: readonly [first: number, last: number],
  fps: number,
): readonly PlannedFrame[] {
  const chosen = stops.filter(({ stop: { step } }) => step >= first && step <= last);
  return chosen.flatMap((timing, i) => {
    const isLastOfStep = chosen[i + 1]?.stop.step !== timing.stop.step;
    return frames(branch, timing, isLastOfStep ? REST_OF_STEP : timing.timing.ms > 0 ? REST : 0, fps);
  });
}

/** Frames for a range of moments at a playback speed. */
export function runVideo(
  branch: Branch,
  [from, to]: readonly [from: number, to: number],
  speed: number,
  fps: number,
): readonly PlannedFrame[] {
  const even = uniformSchedule(branch, branch.moments[from]!.world.now, to, LONGEST_LAB * speed);
  const timing = {
    ...even,
    legs: even.legs.map((leg) => ({ ...leg, ms: leg.ms / speed })),
    ms: even.ms / speed,
  };
  return frames(branch, { stop: { from, to, step: 0 }, timing }, REST_OF_STEP, fps);
}

function frames(
  branch: Branch,
  {
    stop,
    timing,
  }: { readonly stop: Pick<LessonStop, 'from' | 'to' | 'step' | 'beside'>; readonly timing: Schedule },
  rest: number,
  fps: number,
): readonly PlannedFrame[] {
  const { from, to, step, beside } = stop;
  const ms = 1000 / fps;
  const count = Math.ceil(timing.ms / ms);
  const moving = Array.from({ length: count }, (_, i): PlannedFrame => {
    const { t, index } = positionAfter(timing, branch, i * ms);
    const isResting = branch.moments[index]!.world.now === t;
    return {
      t,
      index: i === 0 ? from : isResting ? index : undefined,
      beside: i === 0 ? beside?.from : undefined,
      step,
      ms,
    };
  });
  const end: PlannedFrame = {
    t: branch.moments[to]!.world.now,
    index: to,
    beside: beside?.to,
    step,
    ms: Math.max(rest, ms),
  };
  return rest > 0 || count > 0 ? [...moving, end] : [];
}

/** The total duration in real ms. */
export const lengthOf = (video: readonly PlannedFrame[]): number =>
  video.reduce((sum, { ms }) => sum + ms, 0);
