/** Saves and restores the state of a lesson player, for other windows and embedding hosts. */
import * as v from 'valibot';
import { replay } from '../../simulator/drivers/replay.ts';
import { forkRun, latest, tick } from '../../simulator/drivers/run.ts';
import { userActionsOf, readUserActions, writeUserActions } from '../../simulator/timeline/user-actions.ts';
import { lastShared, type Branch } from '../../simulator/timeline/timeline.ts';
import type { LessonPlayer } from './lesson-player.ts';
import { between, readAs, short, upTo } from './validation.ts';
import { SPEEDS } from './player.ts';
import { isWhatIf } from './what-if.ts';

/** Key of a question, and the options picked. */
const picks = v.pipe(v.record(v.string(), v.pipe(v.array(upTo(100)), v.readonly())), v.readonly());

/** The stop, what-if branch, playhead and answers. */
const stateSchema = v.object({
  cue: upTo(1e5),
  moving: v.boolean(),
  /**
   * The user actions after script moment `from`, encoded as in a link; null on script. Learning management
   * systems store this state, so the field name `deeds` must not change.
   */
  whatIf: v.nullable(v.object({ from: upTo(1e7), deeds: short(64_000) })),
  /** The displayed moment, and the time in virtual ms. */
  index: upTo(1e7),
  t: between(0, 1e9),
  playing: v.boolean(),
  speed: v.pipe(
    v.number(),
    v.check((speed) => SPEEDS.some((known) => known === speed)),
  ),
  picks,
  why: v.optional(short(80)),
  /** The same for the second run. */
  besideWhy: v.optional(short(80)),
  /** The number of the figure's run that is shown, if one is. */
  run: v.optional(upTo(100)),
});
export type SavedLessonState = Readonly<v.InferOutput<typeof stateSchema>>;

const written = new WeakMap<Branch, { upto: number; actionCount: number; text: string }>();

/** The user actions since the branch left the script. It is called often, so it scans only new moments. */
function whatIfOn(lessonPlayer: LessonPlayer, branch: Branch): SavedLessonState['whatIf'] {
  const from = lastShared(branch, lessonPlayer.player.store.getState().runs[0]!.branch);
  let known = written.get(branch);
  if (!known) written.set(branch, (known = { upto: from, actionCount: 0, text: '' }));
  const before = known.actionCount;
  for (; known.upto < branch.moments.length - 1; known.upto++)
    if (branch.moments[known.upto + 1]!.by === 'user') known.actionCount++;
  if (known.actionCount !== before)
    known.text = writeUserActions(
      lessonPlayer.player.moment().world.setup.cluster,
      userActionsOf(branch, from),
    );
  return { from, deeds: known.text };
}

/** Captures the current state. */
export function saveLessonState(lessonPlayer: LessonPlayer): SavedLessonState {
  const { player } = lessonPlayer;
  const { current, index, playing, speed, why } = player.store.getState();
  const besideWhy = lessonPlayer.beside?.store.getState().why;
  const { stopIndex, moving, picks, run } = lessonPlayer.store.getState();
  return {
    cue: stopIndex,
    moving,
    whatIf: isWhatIf({ current }) ? whatIfOn(lessonPlayer, player.run().branch) : null,
    index,
    t: player.head.t,
    playing,
    speed,
    picks,
    ...(why !== undefined && { why }),
    ...(besideWhy !== undefined && { besideWhy }),
    ...(run !== undefined && { run }),
  };
}

/** A key for change detection. It ignores the position during playback. */
export function lessonStateKey({ index, t, ...rest }: SavedLessonState): string {
  return JSON.stringify(rest.playing ? rest : { index, t, ...rest });
}

/** Validates an untrusted state for a lesson with `cues` stops; undefined if it is invalid. */
export function readLessonState(data: unknown, stopCount: number): SavedLessonState | undefined {
  const state = readAs(stateSchema, data);
  return state && state.cue < stopCount ? state : undefined;
}

/** Restores a state. If its what-if cannot be replayed, the player stays on script. */
export function restoreLessonState(lessonPlayer: LessonPlayer, state: SavedLessonState): void {
  const { player, beside, store } = lessonPlayer;
  const shown = store.getState();
  if (shown.run !== state.run || (state.run !== undefined && shown.stopIndex !== state.cue))
    lessonPlayer.showRun(state.run, state.cue);
  if (store.getState().run !== state.run) {
    // The figure no longer has that run.
    lessonPlayer.go(state.cue);
    return store.setState({ picks: state.picks });
  }
  const now = saveLessonState(lessonPlayer);
  const stop = lessonPlayer.playback.stops[state.cue]!;
  if (JSON.stringify(now.whatIf) !== JSON.stringify(state.whatIf)) {
    if (isWhatIf(player.store.getState())) player.goTo(0, stop.from);
    if (state.whatIf) replayWhatIf(lessonPlayer, state.whatIf, state.index);
  }
  if (state.speed !== now.speed) player.setSpeed(state.speed);
  const awaitsMove =
    !state.playing && state.run === undefined && stop.invitations?.some(({ from }) => from >= state.index);
  if ((state.playing || awaitsMove) && state.moving && !state.whatIf) {
    const keepsUp =
      now.playing === state.playing &&
      (state.playing || now.index === state.index) &&
      now.moving &&
      now.cue === state.cue &&
      Math.abs(player.head.t - state.t) < 5;
    if (!keepsUp) lessonPlayer.resume(state.cue, state.t, state.index, state.run);
    if (awaitsMove) seekTo(lessonPlayer, state);
  } else {
    if (now.cue !== state.cue || now.moving || now.playing !== state.playing) player.pause();
    store.setState({ stopIndex: state.cue, moving: false, invitation: undefined, isWaiting: false });
    if (state.playing) {
      if (!now.playing || Math.abs(player.head.t - state.t) > 5) {
        player.seek(state.t);
        player.play();
      }
    } else if (
      state.run === undefined &&
      !state.whatIf &&
      state.index === stop.to &&
      lessonPlayer.comparison()
    )
      // Up to 0.10.0, a state named the moment of the script behind a figure's runs.
      lessonPlayer.go(state.cue);
    else seekTo(lessonPlayer, state);
  }
  store.setState({ picks: state.picks });
  if (state.why !== player.store.getState().why) player.store.setState({ why: state.why });
  if (beside && state.besideWhy !== beside.store.getState().why)
    beside.store.setState({ why: state.besideWhy });
}

/** Seeks to a moment, and then to the exact time. */
function seekTo({ player }: LessonPlayer, { index, t, run, whatIf }: SavedLessonState): void {
  // The other window may have simulated further, but a figure's run has its end.
  if (run === undefined || whatIf) while (latest(player.run()).index < index && tick(player.run()));
  player.seekIndex(index);
  if (player.head.t !== t) player.seek(t);
}

/** Replays a what-if and shows the given moment. */
function replayWhatIf(
  { player }: LessonPlayer,
  { from, deeds }: { from: number; deeds: string },
  index: number,
): void {
  const script = player.store.getState().runs[0]!;
  if (from >= script.branch.moments.length) return;
  const run = forkRun(script, from, player.store.getState().runs.length);
  try {
    if (replay(run, readUserActions(latest(run).world.setup.cluster, deeds)) !== undefined) return;
  } catch {
    return;
  }
  while (latest(run).index < index && tick(run));
  player.adopt(run, index);
}
