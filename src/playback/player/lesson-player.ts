/** Plays a lesson, tracking the current stop, the answers and whether the user has left the script. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type LessonStop, picturedStop, type StopOutline } from '../../course/lesson/stops.ts';
import { type Lesson, plainProse, type Prediction, takesMany } from '../../course/lesson/lesson.ts';
import type { Playback } from '../../course/lesson/playback/playback.ts';
import { playbackOf } from '../../course/lesson/playback/recent-playbacks.ts';
import { hideMarks } from './hide-marks.ts';
import type { createPair } from './pair.ts';
import { createPlayer, type Player } from './player.ts';
import { reachedAt, type Schedule, schedule } from '../../simulator/timeline/schedule.ts';
import { isWhatIf } from './what-if.ts';
import { withWeakeningLabels } from '../../engine/weakenings.ts';

/** The state that the lesson text renders from. */
export interface LessonState {
  /** Index of the stop. */
  readonly stopIndex: number;
  /** The options picked, by `step.block`. */
  readonly picks: Readonly<Record<string, readonly number[]>>;
  /** True during the animation to the stop. */
  readonly moving: boolean;
  /** Whether autoplay is on. It stops at questions. */
  readonly running: boolean;
  /** In presentation mode, a what-if starts playing automatically, with timers running. */
  readonly live: boolean;
  /** The same on other screens, except that an action which only prepares the run waits for Play. */
  readonly playsWhatIfs?: boolean;
  /** The what-if is the run of a question's option, which the lesson's own text explains. */
  readonly isOptionRun?: boolean;
}

export interface LessonPlayer {
  readonly lesson: Lesson;
  /** As it was given. The player's own leaves out the marks that the current step hides. */
  readonly protocol: Protocol;
  readonly playback: Playback;
  readonly player: Player;
  /** The player of the second run, if the lesson has one; it follows the first. */
  readonly beside: Player | undefined;
  readonly store: StoreApi<LessonState>;
  currentStop(): LessonStop;
  /** The animation that leads to a stop. */
  scheduleOf(stop: LessonStop): Schedule;
  /** Finishes the current animation, or advances one stop. Off script, it advances one message. */
  next(): void;
  /** Goes back one stop. Off script, it goes back one message, returning to the lesson at the fork. */
  back(): void;
  /** Jumps to the next step end without animation. `previousStep` jumps to the previous step start. */
  nextStep(): void;
  previousStep(): void;
  /** Goes to a stop, animating its actions if `motion` is set. */
  go(stopIndex: number, motion?: boolean): void;
  goToStep(step: number): void;
  /** Picks or unpicks an option of the open question. */
  pick(option: number): void;
  /** The question awaiting an answer, if any. */
  openQuestion(): { readonly block: number; readonly prediction: Prediction } | undefined;
  /** Toggles autoplay, or normal playback when off script. */
  toggle(): void;
  /** Replays the current stop. */
  replayStop(): void;
  /** Resumes a stop's animation at virtual time `t`, to match another window. */
  resume(stopIndex: number, t: number): void;
  /** Leaves the what-if branch and returns to the current stop. */
  backOnScript(): void;
  /** Whether the figure shows a scripted moment of the current stop. */
  isOnScript(): boolean;
}

/** The autoplay pause after an animation, in ms: a base and an amount per word. */
const READ = 700;
const READ_WORD = 220;

/** With these actions the user takes over from the clock. */
const MANUAL: readonly Action['kind'][] = ['deliver', 'lose', 'hold', 'wait'];
/** These often come several at a time. */
const PREPARATIONS: readonly Action['kind'][] = [
  'turn',
  'tamper',
  'forge',
  'drop',
  'delay',
  'duplicate',
  'disk',
  'again',
  'given',
];

/** Key of a prediction in `picks`. */
export const pickKey = (stop: Pick<StopOutline, 'step'>, block: number): string => `${stop.step}.${block}`;

/** Dependencies of side-by-side lessons, loaded only for those. */
export interface SecondRun {
  /** The protocol of the second run. */
  readonly protocol: Protocol;
  readonly createPair: typeof createPair;
}

/** An inclusive range of step indexes. */
export type StepRange = readonly [from: number, to: number];

/**
 * Creates a player for a checked lesson, or throws if it cannot be played. With a step range, earlier steps
 * are simulated but not shown.
 */
export function createLessonPlayer(
  whole: Lesson,
  protocol: Protocol,
  second?: SecondRun,
  [from, to]: StepRange = [0, whole.steps.length - 1],
): LessonPlayer {
  const played = playbackOf(whole, protocol, second?.protocol);
  const lesson = { ...whole, steps: whole.steps.slice(from, to + 1) };
  const shown = played.stops.filter(({ step }) => step >= from && step <= to);
  const playback = { ...played, stops: shown.map((stop) => ({ ...stop, step: stop.step - from })) };
  return playRecording(lesson, playback, protocol, second);
}

/** Creates a player for the stops of a recorded run. They need not cover every step of the lesson. */
export function playRecording(
  lesson: Lesson,
  playback: Playback,
  protocol: Protocol,
  second?: SecondRun,
): LessonPlayer {
  const first = playback.stops[0];
  if (!first || playback.problems.length > 0) {
    const [problem] = playback.problems;
    throw new Error(problem ? `line ${problem.line}: ${problem.message}` : 'this lesson has no steps');
  }
  const store = createStore<LessonState>(() => ({
    stopIndex: 0,
    picks: {},
    moving: false,
    running: false,
    live: false,
  }));
  const stops = playback.stops;
  const state = () => store.getState();
  /** The autoplay timer. */
  let next: ReturnType<typeof setTimeout> | undefined;
  const isOff = (): boolean => isWhatIf(player.store.getState());
  const currentStop = (): LessonStop => stops[state().stopIndex]!;
  const hidesBeside = ({ step }: LessonStop): boolean => lesson.steps[step]!.hidesBeside === true;
  const run = { protocol: withWeakeningLabels(protocol, lesson.weakened), branch: playback.branch };
  const pair =
    playback.beside && second?.createPair(run, playback.beside, { last: () => currentStop().beside?.to });
  const both = pair ? ([pair.left, pair.right] as const) : ([createPlayer(run, first.to)] as const);
  const handled = (one: Player): Player => ({
    ...one,
    get protocol() {
      return hideMarks(one.protocol, lesson.steps[currentStop().step]!.hidden);
    },
    act: (action) => actOffScript(one, action),
  });
  const player = handled(both[0]);
  const beside = both[1] && handled(both[1]);

  const self: LessonPlayer = {
    lesson,
    protocol,
    playback,
    player,
    beside,
    store,
    currentStop,
    scheduleOf(stop) {
      const { blocks, after, from, to, beside: also } = stop;
      return schedule(
        { protocol, branch: playback.branch, from, to },
        wordsOf(stop, blocks[0], after),
        hidesBeside(stop) ? undefined : also && playback.beside && { ...playback.beside, ...also },
      );
    },
    next() {
      if (state().moving) {
        player.finish();
        return;
      }
      stop();
      if (isOff()) {
        player.stepMessage(1);
        return;
      }
      if (state().stopIndex < stops.length - 1) self.go(state().stopIndex + 1, true);
    },
    back() {
      if (isOff()) {
        const before = player.run().branch.forked?.index ?? 0;
        player.stepMessage(-1);
        if (player.store.getState().index <= before) self.backOnScript();
        return;
      }
      self.go(state().stopIndex - 1);
    },
    nextStep() {
      const here = currentStop().step;
      const last = stops.findLastIndex(({ step }) => step === here);
      self.go(state().stopIndex < last ? last : stops.findLastIndex(({ step }) => step === here + 1));
    },
    previousStep() {
      const here = currentStop().step;
      const start = stops.findIndex(({ step }) => step === here);
      self.go(state().stopIndex > start ? start : stops.findIndex(({ step }) => step === here - 1));
    },
    go(to, motion = false) {
      const target = stops[to];
      if (!target) return;
      clearTimeout(next);
      if (!motion) stop();
      if (isOff()) player.goTo(0, target.from);
      for (const { store: own } of both) if (own.getState().why) own.setState({ why: undefined });
      // An argument takes the place of the run, so there is nothing to watch, unless the run answers a question first.
      const isUnseen =
        target.answers.length === 0 &&
        picturedStop(lesson.steps[target.step]!, stops, target).figure?.focus === 'argument';
      store.setState({ stopIndex: to, moving: motion && !isUnseen && target.to > target.from });
      if (state().moving) move(target);
      else {
        seekStop(target, 'to');
        advanceAfterReading(wordsOf(target, ...target.blocks));
      }
    },
    resume(to, t) {
      const stop = stops[to];
      if (!stop) return;
      seekStop(stop, 'from');
      player.seek(t);
      store.setState({ stopIndex: to, moving: true });
      playOn(stop);
    },
    goToStep(step) {
      const to = stops.findIndex((candidate) => candidate.step === step);
      self.go(to);
    },
    pick(option) {
      const question = self.openQuestion();
      if (!question || option < 0 || option >= question.prediction.options.length) return;
      const key = pickKey(currentStop(), question.block);
      const picked = state().picks[key] ?? [];
      const next = takesMany(question.prediction)
        ? picked.includes(option)
          ? picked.filter((other) => other !== option)
          : [...picked, option]
        : [option];
      store.setState({ picks: { ...state().picks, [key]: next } });
    },
    openQuestion() {
      const { asks, step } = currentStop();
      if (asks === undefined) return undefined;
      const block = lesson.steps[step]!.blocks[asks];
      return block?.kind === 'predict' ? { block: asks, prediction: block } : undefined;
    },
    toggle() {
      const { playing, index } = player.store.getState();
      if (isOff()) player.toggle();
      else if (playing || state().running) {
        stop();
        player.pause();
      } else {
        store.setState({ running: true });
        const { from, to } = currentStop();
        if (index >= from && index < to) {
          store.setState({ moving: true });
          playOn(currentStop());
        } else autoAdvance();
      }
    },
    replayStop() {
      stop();
      if (isOff()) self.backOnScript();
      if (currentStop().to > currentStop().from) move(currentStop());
    },
    backOnScript() {
      self.go(state().stopIndex);
    },
    isOnScript() {
      const { index } = player.store.getState();
      const { from, to } = currentStop();
      return !isOff() && index >= Math.min(from, to) && index <= to;
    },
  };
  /** Never appends to the script's branch: an action at its end forks first. */
  function actOffScript(side: Player, action: Action): boolean {
    const { index } = both[0].store.getState();
    const isAtEnd = !isOff() && index === playback.branch.moments.length - 1;
    if (isAtEnd) for (const one of both) one.fork();
    // A hidden run is elsewhere in its script, and would refuse the action.
    pair?.setMirror(!hidesBeside(currentStop()));
    const isDone = side.act(action);
    if (isAtEnd && !isDone) both[0].goTo(0, index);
    if (isDone && state().isOptionRun) store.setState({ isOptionRun: false });
    const { live, playsWhatIfs } = state();
    if (isDone && isOff() && (live || (playsWhatIfs && !MANUAL.includes(action.kind)))) {
      // Lessons pause timers for their script, but a what-if needs them to run.
      if (side.moment().world.held) side.act({ kind: 'hold', held: false });
      if (
        live ||
        !(action.kind === 'switch' ? action.node === undefined : PREPARATIONS.includes(action.kind))
      )
        player.play();
    }
    return isDone;
  }

  /** Moves both runs to the start or end of a stop. */
  function seekStop(stop: LessonStop, where: 'from' | 'to'): void {
    player.seekIndex(stop[where]);
    if (stop.beside) pair?.right.seekIndex(stop.beside[where]);
  }

  /** Plays from here to the end of a stop. */
  function playOn(stop: LessonStop): void {
    const animation = self.scheduleOf(stop);
    const isAtStart = player.store.getState().index === stop.from;
    player.playOut(
      animation,
      () => {
        if (stop.beside) pair?.right.seekIndex(stop.beside.to);
        store.setState({ moving: false });
        // Allow time to read the text that follows the animation.
        advanceAfterReading(wordsOf(stop, stop.after, stop.blocks[1]));
      },
      isAtStart ? 0 : reachedAt(animation, player.head.t),
    );
  }

  function advanceAfterReading(words: number): void {
    if (state().running) next = setTimeout(autoAdvance, READ + words * READ_WORD);
  }

  /** Advances autoplay, or ends it at a question or the last stop. */
  function autoAdvance(): void {
    if (!state().running) return;
    if (isOff() || self.openQuestion() || state().stopIndex === stops.length - 1) stop();
    else self.go(state().stopIndex + 1, true);
  }

  function stop(): void {
    clearTimeout(next);
    if (state().running) store.setState({ running: false });
  }

  const wordsOf = ({ step }: LessonStop, from: number, to: number): number =>
    lesson.steps[step]!.blocks.slice(from, to).flatMap((block) =>
      block.kind === 'prose' ? plainProse(block.prose).split(/\s+/) : [],
    ).length;

  function move(stop: LessonStop): void {
    seekStop(stop, 'from');
    // Seeking ended any earlier animation and cleared this flag.
    store.setState({ moving: true });
    playOn(stop);
  }

  if (pair) seekStop(first, 'to');
  // A pause, a seek or a what-if ends the animation.
  player.store.subscribe((now, before) => {
    if (before.playing && !now.playing && state().moving) store.setState({ moving: false });
  });
  return self;
}
