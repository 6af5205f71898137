/** The interface and state of a player. */
import type { StoreApi } from 'zustand/vanilla';
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import type { Run, Workload } from '../../simulator/drivers/run.ts';
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Playhead } from '../../simulator/timeline/playhead.ts';
import type { Schedule } from '../../simulator/timeline/schedule.ts';
import type { Branch, Moment } from '../../simulator/timeline/timeline.ts';
import type { ActionRules } from './actions.ts';
import type { UndoHistory } from './history.ts';
import type { LessonScript } from './lesson-script.ts';
import type { PlayerMode, PlayerPosition } from './position.ts';
import type { Intent } from './intent.ts';
import type { TaskState } from './task-transition.ts';
import type { OpenChallenge } from '../../course/lesson/task/challenge.ts';
import type { TaskAdvice } from '../../course/lesson/task/advice.ts';

/** What the views of one run render from. It does not change as time passes between moments. */
export interface PlayerState {
  /** All branches, oldest first. The first belongs to the script or scenario. */
  readonly runs: readonly Run[];
  /** The index of the displayed branch. */
  readonly current: number;
  /** The index of the displayed moment. */
  readonly index: number;
  readonly mode: PlayerMode;
  readonly playing: boolean;
  /** A menu or a drag keeps the clock still, even while `playing`. */
  readonly isHeld: boolean;
  /** While `playing`, the picture stands for a few seconds on the evidence of an outcome. */
  readonly isLingering?: boolean | undefined;
  readonly speed: number;
  /** A change counter, needed because branches grow in place. */
  readonly version: number;
  /** Counts the changes of position other than by the passing of time. */
  readonly transitions: number;
  /** A message for the user, such as why an action failed. */
  readonly notice: string | undefined;
  /** The id of the question that the user has asked about this moment. It ends when the player moves. */
  readonly why?: string | undefined;
  /** A task's hint, which holds only in the state for which it was given. */
  readonly hint?: { readonly taskState: TaskState; readonly advice: TaskAdvice } | undefined;
  /** Issues client commands as a branch grows. Only the lab has one. */
  readonly workload?: Workload | undefined;
}

/** What set a player in motion. A position from elsewhere was opened. */
export type PlayCause = Intent['kind'] | 'open';

/** How a screen differs from a plain run. */
export interface PlayerRules extends ActionRules {
  readonly script?: LessonScript;
  /** The task that a player without a script is for. */
  readonly challenge?: OpenChallenge;
  /** Without stops, the last moment of each run's opening script. By default, all that has happened. */
  readonly starts?: readonly number[];
  /** Starts playback at the screen's own pace, and returns whether it has taken care of that. Otherwise time passes evenly. */
  readonly pace?: (cause: PlayCause, before: PlayerPosition) => boolean;
  /** The protocol as the screen presents it. */
  readonly present?: (protocol: Protocol, side: number) => Protocol;
  /** Takes the actions on a picture that only stands in for another. Its own run then never changes. */
  readonly onAct?: (standIn: Player, ...actions: readonly Action[]) => void;
  /** Is told of every new position before the views are. */
  readonly onShow?: (position: PlayerPosition) => void;
  /** How far the reader may move along the script's timeline. */
  readonly lastVisibleMoment?: () => number;
  /** Whether an action from before the history sets up a game, so that Undo leaves it. */
  readonly isSetup?: (action: Action) => boolean;
  /** Players that take each other's place share one. */
  readonly history?: UndoHistory;
  /** Undo or Redo has returned to this player. */
  readonly onRestore?: () => void;
}

/** What the two runs of a comparison have in common. */
export interface PlayerControls {
  readonly head: Playhead;
  readonly history: UndoHistory;
  position(this: void): PlayerPosition;
  /** The task or challenge that is being played. Each transition makes a new value. */
  task(this: void): TaskState | undefined;
  /** Returns whether the position has changed. */
  dispatch(this: void, intent: Intent): boolean;
  /** Shows a position from a link or another window. Returns the reason if it cannot be replayed in full. */
  open(this: void, position: PlayerPosition): string | undefined;
  undo(this: void): void;
  redo(this: void): void;
  canUndo(this: void): boolean;
  /** Stops, because another player takes its place. Undo brings it back. */
  stopAndPushUndo(this: void): void;
  play(this: void): void;
  /** The reader's own pause. It outlasts faults, so that several can be staged together. */
  pause(this: void): void;
  /** Ends playback on the screen's behalf, as for a dialog. The next fault may start it again. */
  stop(this: void): void;
  toggle(this: void): void;
  /** Keeps time still until the returned function is called. */
  hold(this: void): () => void;
  /**
   * Plays a schedule, starting `ms` real milliseconds into it. `ahead` is the precomputed branch that it
   * refers to, if not the current one. `done` is called with true on completion, and without if playback is
   * interrupted.
   */
  playOut(
    this: void,
    schedule: Schedule,
    done?: (isOver?: boolean) => void,
    ms?: number,
    ahead?: Branch,
  ): void;
  /** Skips to the end of a `playOut`. */
  finish(this: void): void;
  /** For a video: from the first call on, time passes only here, by `ms` real milliseconds. */
  film(this: void, ms: number): void;
  setSpeed(this: void, speed: number): void;
  /** Stops the clocks. */
  close(this: void): void;
}

/** One run, as a figure sees it. */
export interface Player extends PlayerControls {
  readonly protocol: Protocol;
  readonly store: StoreApi<PlayerState>;
  /** The displayed run. */
  run(this: void): Run;
  moment(this: void): Moment;
  /** Pauses and moves to a virtual time. So do the steps and jumps below. */
  seek(this: void, t: number): void;
  /** Steps by one event. At the end of the branch, it simulates the next. */
  stepEvent(this: void, direction: 1 | -1): void;
  stepMessage(this: void, direction: 1 | -1): void;
  /** Goes to the end of the scenario's script, or from there to the initial state. */
  toStart(this: void): void;
  toEnd(this: void): void;
  /** Stops at a moment. */
  seekIndex(this: void, index: number): void;
  /** Applies actions to the moment on screen, as one move. Returns whether they were possible. */
  act(this: void, ...actions: readonly Action[]): boolean;
  /** Whether `act` would take it. Menus offer nothing else. */
  accepts(action: Action): boolean;
  /** Switches to a branch, by default at its end. */
  goTo(this: void, branch: number, index?: number): void;
  /** Adds a branch, such as a counterexample, and switches to it, by default at its end. */
  adopt(this: void, run: Run, index?: number): void;
  /** In a lesson, the move that the reader is invited to make. Acting it continues the script. */
  invitation(): Invitation | undefined;
  dismissNotice(): void;
}
