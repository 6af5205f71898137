/** Constant-rate playback for sections without narration. */
import { PACE, type Schedule } from '../../simulator/timeline/schedule.ts';
import type { Branch } from '../../simulator/timeline/timeline.ts';

/** A single leg from virtual time `t` to a moment, lasting at most `seconds`. */
export function uniformSchedule(branch: Branch, t: number, index: number, seconds: number): Schedule {
  const to = branch.moments[index]!.world.now;
  const ms = Math.min(Math.max(0, to - t) / PACE, seconds * 1000);
  return { legs: [{ from: Math.min(t, to), to, index, ms, rest: 0 }], ms, moves: 0, point: index };
}
