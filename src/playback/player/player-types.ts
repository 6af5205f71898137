/** The interface and state of a player. */
import type { StoreApi } from 'zustand/vanilla';
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import type { Run, Workload } from '../../simulator/drivers/run.ts';
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Playhead } from '../../simulator/timeline/playhead.ts';
import type { Schedule } from '../../simulator/timeline/schedule.ts';
import type { Branch, Moment } from '../../simulator/timeline/timeline.ts';

/** The state that views render from. It does not change as time passes between moments. */
export interface PlayerState {
  /** All branches, oldest first. The first belongs to the script or scenario. */
  readonly runs: readonly Run[];
  /** The index of the displayed branch. */
  readonly current: number;
  /** The index of the displayed moment. */
  readonly index: number;
  readonly playing: boolean;
  readonly speed: number;
  /** A change counter, needed because branches grow in place. */
  readonly version: number;
  /** A message for the user, such as why an action failed. */
  readonly notice: string | undefined;
  /** The id of the question that the user has asked about this moment. It ends when the player moves. */
  readonly why?: string | undefined;
  /** Issues client commands as a branch grows. Only the lab has one. */
  readonly workload?: Workload | undefined;
}

export interface Player {
  readonly protocol: Protocol;
  readonly store: StoreApi<PlayerState>;
  readonly head: Playhead;
  /** The displayed run. */
  run(): Run;
  moment(): Moment;
  play(): void;
  pause(): void;
  toggle(): void;
  /**
   * Plays a schedule, starting `ms` real milliseconds into it. `ahead` is the precomputed branch that it
   * refers to, if not the current one. `done` is called with true on completion, and also if playback is
   * interrupted.
   */
  playOut(schedule: Schedule, done?: (isOver?: boolean) => void, ms?: number, ahead?: Branch): void;
  /** Skips to the end of a `playOut`. */
  finish(): void;
  setSpeed(speed: number): void;
  /** Pauses and moves to a virtual time. */
  seek(t: number): void;
  seekIndex(index: number): void;
  /** Steps by one event. At the end of the branch, it simulates the next. */
  stepEvent(direction: 1 | -1): void;
  stepMessage(direction: 1 | -1): void;
  /** Goes to the end of the scenario's script, or from there to the initial state. */
  toStart(): void;
  toEnd(): void;
  /** Performs an action at the playhead, forking if that is in the past. Returns whether it was possible. */
  act(action: Action): boolean;
  /** Switches to a branch, by default at its end. */
  goTo(line: number, index?: number): void;
  /** Starts a new branch at the current moment and switches to it. */
  fork(): void;
  /**
   * Copies another playhead's position and rate. Simulates as needed, unless `last` limits the moments shown.
   */
  follow(head: Playhead, last: number | undefined): void;
  /** Adds a branch, such as one from a link, and switches to it, by default at its end. */
  adopt(run: Run, index?: number): void;
  /** Replaces all branches, and shows a moment of the first. */
  load(runs: readonly Run[], index: number): void;
  /** In a lesson, the move that the reader is invited to make. Acting it continues the script. */
  invitation?(): Invitation | undefined;
  dismissNotice(): void;
  /** Stops the clocks. */
  close(): void;
}
