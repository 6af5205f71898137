/** Plays a lesson, tracking the current stop, the answers and whether the user has left the script. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type LessonStop, picturedStop, type StopOutline } from '../../course/lesson/stops.ts';
import {
  type Lesson,
  plainProse,
  type Prediction,
  takesMany,
  type FigureBlock,
} from '../../course/lesson/lesson.ts';
import type { Playback } from '../../course/lesson/playback/playback.ts';
import { playbackOf } from '../../course/lesson/playback/recent-playbacks.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { ComparedRun, RunComparison } from '../../simulator/timeline/subject.ts';
import { comparisonAt, longestRun, numberedRun, scriptOf } from './figure-runs.ts';
import { hideMarks } from './hide-marks.ts';
import { isInvited } from './invited-move.ts';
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
  /** True during the animation to the stop, also while that waits for the reader's move. */
  readonly moving: boolean;
  /** The move that the animation is heading for, and whether it has got there. */
  readonly invitation?: Invitation | undefined;
  readonly isWaiting?: boolean;
  /** The number of the figure's run that the player shows instead of the lesson's own. */
  readonly run?: number | undefined;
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
  /** The runs that the current stop's figure simulates, and the one that the player shows. */
  comparison(): RunComparison | undefined;
  figureRun(): ComparedRun | undefined;
  /** Gives the player that run of a stop's figure or, without a number, the lesson's own. */
  showRun(run: number | undefined, stopIndex?: number): void;
  canReplay(): boolean;
  /** In a what-if, the invited move that the reader has not made. Returning to the lesson offers it again. */
  skippedMove(): Invitation | undefined;
  /** Finishes the current animation, makes the invited move, or advances one stop. Off script, it advances one message. */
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
  /** Resumes a stop's animation at virtual time `t` and moment `index`, to match another window. */
  resume(stopIndex: number, t: number, index: number, run?: number): void;
  /** Leaves the what-if branch and returns to the current stop. */
  backOnScript(): void;
  /** Whether the figure shows a scripted moment of the current stop. */
  isOnScript(): boolean;
}

const AT_REST = { moving: false, invitation: undefined, isWaiting: false };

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
    playback.beside &&
    second?.createPair(run, playback.beside, {
      last: () => state().invitation?.beside!.from ?? currentStop().beside?.to,
    });
  const both = pair ? ([pair.left, pair.right] as const) : ([createPlayer(run, first.to)] as const);
  /** The branches of the runs that the player has shown before, by their first. */
  const branches = new Map<Run, readonly Run[]>();
  const comparisons = new Map<FigureBlock | undefined, RunComparison | undefined>();
  const figureOf = (at: LessonStop): FigureBlock | undefined =>
    picturedStop(lesson.steps[at.step]!, stops, at).figure;
  function comparisonOf(at: LessonStop): RunComparison | undefined {
    const figure = figureOf(at);
    if (!comparisons.has(figure))
      comparisons.set(
        figure,
        comparisonAt(lesson.steps[at.step]!, stops, at, [run].concat(playback.beside ?? [])),
      );
    return comparisons.get(figure);
  }
  function figureRun(): ComparedRun | undefined {
    const [shown] = both[0].store.getState().runs;
    return shown === run ? undefined : (shown as ComparedRun);
  }
  const moveAfter = (index: number): Invitation | undefined =>
    figureRun() ? undefined : currentStop().invitations?.find(({ from }) => from >= index);
  const handled = (one: Player): Player => ({
    ...one,
    get protocol() {
      const shown = one === both[0] ? figureRun() : undefined;
      return shown?.protocol ?? hideMarks(one.protocol, lesson.steps[currentStop().step]!.hidden);
    },
    invitation: () => (one === both[0] ? state().invitation : undefined),
    act(action) {
      const { invitation } = state();
      if (one !== both[0] || !invitation || !isInvited(invitation, action)) return actOffScript(one, action);
      makeMove();
      return true;
    },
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
    scheduleOf: (stop) => scheduleBetween(stop),
    comparison: () => comparisonOf(currentStop()),
    figureRun,
    showRun(number, stopIndex = state().stopIndex) {
      player.pause();
      store.setState({ ...AT_REST, stopIndex, run: loadRun(stops[stopIndex]!, number) });
    },
    canReplay: () => currentStop().to > currentStop().from || self.comparison() !== undefined,
    next() {
      if (state().moving) {
        if (state().isWaiting) makeMove();
        else skip();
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
      player.pause();
      if (isOff()) player.goTo(0, figureRun()?.from ?? target.from);
      for (const { store: own } of both) if (own.getState().why) own.setState({ why: undefined });
      const [before, figure] = [stops[to - 1], target].map((one) => one && figureOf(one));
      const isNew = scriptOf(figure) !== '' && scriptOf(figure) !== scriptOf(before);
      if (motion && (playsScript(target) || isNew)) start(to);
      else {
        const comparison = comparisonOf(target);
        self.showRun(comparison && longestRun(comparison), to);
        if (!comparison) seekStop(target, 'to');
        advanceAfterReading(wordsOf(target, ...target.blocks));
      }
    },
    resume(to, t, index, number) {
      const target = stops[to];
      if (!target) return;
      self.showRun(number, to);
      if (!figureRun()) seekStop(target, 'from');
      player.seekIndex(index);
      // Several moments can have the same time, and a move may lie between them.
      if (t > player.head.t) player.seek(t);
      playOn();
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
        const { from, to } = figureRun() ?? currentStop();
        if (state().isWaiting) makeMove();
        else if (index >= from && index < to) playOn();
        else autoAdvance();
      }
    },
    replayStop() {
      stop();
      if (isOff()) self.go(state().stopIndex);
      if (self.canReplay()) start(state().stopIndex);
    },
    backOnScript() {
      const open = self.skippedMove();
      if (!open) return self.go(state().stopIndex);
      stop();
      player.goTo(0, open.from);
      playOn();
    },
    skippedMove() {
      const { firstFork } = player.run().branch;
      return isOff() && !state().isOptionRun ? moveAfter(firstFork!) : undefined;
    },
    isOnScript() {
      const { index } = player.store.getState();
      const { from, to } = figureRun() ?? currentStop();
      return !isOff() && index >= Math.min(from, to) && index <= to;
    },
  };
  /** Never appends to the script's branch: an action at its end forks first. */
  function actOffScript(side: Player, action: Action): boolean {
    const { index } = both[0].store.getState();
    const isAtEnd = !isOff() && index === player.run().branch.moments.length - 1;
    if (isAtEnd) for (const one of figureRun() ? [side] : both) one.fork();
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

  /** Moves both runs to the start or end of a stop or a move. */
  function seekStop(stop: LessonStop | Invitation, where: 'from' | 'to'): void {
    player.seekIndex(stop[where]);
    if (stop.beside) pair?.right.seekIndex(stop.beside[where]);
  }

  /** Shows the end of that run of the stop's figure, or else returns to the script. Returns its number, if it exists. */
  function loadRun(at: LessonStop, number: number | undefined): number | undefined {
    const comparison = number === undefined ? undefined : comparisonOf(at);
    const wanted = comparison && numberedRun(comparison, number!);
    const { runs } = player.store.getState();
    if (runs[0] !== (wanted ?? run)) {
      if (isOff()) player.goTo(0);
      branches.set(runs[0]!, runs);
      player.load(branches.get(wanted ?? run) ?? [wanted!], (wanted ?? at).to);
    } else if (wanted) player.goTo(0, wanted.to);
    return wanted && number;
  }

  /** Another picture takes the place of the stop's own actions, unless they answer a question or involve the reader. */
  function playsScript(at: LessonStop): boolean {
    const figure = figureOf(at);
    const isReplaced = figure?.focus === 'argument' || figure?.form === 'runs';
    return at.to > at.from && (!isReplaced || at.answers.length > 0 || at.invitations !== undefined);
  }

  /** Plays a stop from its start: its own actions, and then the runs of its figure. */
  function start(stopIndex: number, isScriptDone = false): void {
    const target = stops[stopIndex]!;
    const comparison = isScriptDone || !playsScript(target) ? comparisonOf(target) : undefined;
    player.pause();
    const number = loadRun(target, comparison && longestRun(comparison));
    store.setState({ ...AT_REST, stopIndex, run: number, moving: true });
    if (comparison) player.seekIndex(figureRun()!.from);
    else seekStop(target, 'from');
    playOn();
  }

  /** Plays from here to the reader's next move, or else to the end of the run on screen. */
  function playOn(): void {
    const [here, shown, { index }] = [currentStop(), figureRun(), player.moment()];
    const made = here.invitations?.findLast(({ to }) => to <= index);
    const invitation = moveAfter(index);
    const animation = shown ? schedule(shown, 0) : scheduleBetween(here, made, invitation);
    clearTimeout(next);
    store.setState({ moving: true, invitation, isWaiting: false });
    player.playOut(
      animation,
      (isOver) => {
        if (!shown && here.beside) pair?.right.seekIndex(invitation?.beside!.from ?? here.beside.to);
        if (!isOver) store.setState({ ...AT_REST, running: false });
        else if (invitation) {
          store.setState({ isWaiting: true });
          advanceAfterReading(wordsOf(here, here.blocks[0], here.after));
        } else if (!shown && comparisonOf(here)) start(state().stopIndex, true);
        else {
          store.setState(AT_REST);
          // Allow time to read the text that follows the animation.
          advanceAfterReading(wordsOf(here, here.after, here.blocks[1]));
        }
      },
      index === invitation?.from ? animation.ms : reachedAt(animation, player.head.t),
    );
  }

  /** The animation of a stop, or of its part between two of the reader's moves. */
  function scheduleBetween(at: LessonStop, made?: Invitation, coming?: Invitation): Schedule {
    const also = !hidesBeside(at) && at.beside;
    return schedule(
      { ...run, from: made?.to ?? at.from, to: coming?.from ?? at.to },
      made ? 0 : wordsOf(at, at.blocks[0], at.after),
      also && playback.beside
        ? { ...playback.beside, from: made?.beside!.to ?? also.from, to: coming?.beside!.from ?? also.to }
        : undefined,
    );
  }

  /** Ends the animation, except that it never passes over the reader's move. */
  function skip(): void {
    player.finish();
    // The runs of a figure may have followed the stop's own actions.
    player.finish();
  }

  function makeMove(): void {
    const invitation = state().invitation!;
    player.finish();
    store.setState({ invitation: undefined, isWaiting: false });
    seekStop(invitation, 'to');
    playOn();
  }

  function advanceAfterReading(words: number): void {
    if (state().running) next = setTimeout(autoAdvance, READ + words * READ_WORD);
  }

  /** Advances autoplay, or ends it at a question or the last stop. */
  function autoAdvance(): void {
    if (!state().running) return;
    if (state().isWaiting) makeMove();
    else if (isOff() || self.openQuestion() || state().stopIndex === stops.length - 1) stop();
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

  self.go(0);
  // A seek or a what-if ends the wait for the reader's move.
  player.store.subscribe((now, before) => {
    if (state().isWaiting && (now.index !== before.index || now.current !== before.current))
      store.setState(AT_REST);
  });
  return self;
}
