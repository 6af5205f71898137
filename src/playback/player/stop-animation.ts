/** Plays the way to a stop: its actions, with a wait at each of the reader's moves, and then the runs of its figure. */
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import type { LessonStop } from '../../course/lesson/stops.ts';
import { type Lesson, plainProse } from '../../course/lesson/lesson.ts';
import { longestRun, scriptOf } from './figure-runs.ts';
import type { LessonPlayer, LessonState } from './lesson-player-types.ts';
import type { Player } from './player.ts';
import { reachedAt, type Schedule, schedule } from '../../simulator/timeline/schedule.ts';
import type { RunLoader } from './run-loader.ts';
import { isWhatIf } from './what-if.ts';
import { countWords } from '../../engine/segments.ts';

export const AT_REST = { moving: false, invitation: undefined, isWaiting: false };

export const wordCount = ({ steps }: Lesson, { step }: LessonStop, from: number, to: number): number =>
  countWords(
    plainProse(
      steps[step]!.blocks.slice(from, to).flatMap((block) => (block.kind === 'prose' ? block.prose : [])),
    ),
  );

interface StopAnimation {
  /** Moves both runs to the start or end of a stop or a move. */
  readonly seekStop: (stop: LessonStop | Invitation, where: 'from' | 'to') => void;
  /** Plays a stop from its start: its own actions, and then the runs of its figure. */
  readonly start: (stopIndex: number) => void;
  /** Plays from here to the reader's next move, or else to the end of the run on screen. */
  readonly playOn: () => void;
  /** The animation of a stop, or of its part between two of the reader's moves. */
  readonly scheduleBetween: (at: LessonStop, made?: Invitation, coming?: Invitation) => Schedule;
  /** Ends the animation, except that it never passes over the reader's move. */
  readonly skip: () => void;
  readonly makeMove: () => void;
  readonly moveAfter: (index: number) => Invitation | undefined;
  /** Whether there is anything to watch on the way from the stop before. */
  readonly hasNews: (stopIndex: number) => boolean;
}

/** `onPause` is told how many words there are to read whenever the animation waits or ends. */
export function createStopAnimation(
  {
    lesson,
    playback,
    store,
    loader,
  }: Pick<LessonPlayer, 'lesson' | 'playback' | 'store'> & { readonly loader: RunLoader },
  [player, right]: readonly [Player, Player?],
  onPause: (words: number) => void,
): StopAnimation {
  const { stops } = playback;
  const { figureOf, comparisonOf, figureRun, loadRun } = loader;
  const run = player.run();
  const state = (): LessonState => store.getState();
  const currentStop = (): LessonStop => stops[state().stopIndex]!;
  const moveAfter = (index: number): Invitation | undefined =>
    figureRun() ? undefined : currentStop().invitations?.find(({ from }) => from >= index);

  function hasNews(stopIndex: number): boolean {
    const [before, own] = [stops[stopIndex - 1], stops[stopIndex]].map((one) =>
      scriptOf(one && figureOf(one)),
    );
    return playsScript(stops[stopIndex]!) || (own !== '' && own !== before);
  }

  function seekStop(stop: LessonStop | Invitation, where: 'from' | 'to'): void {
    player.seekIndex(stop[where]);
    if (stop.beside) right?.seekIndex(stop.beside[where]);
  }

  /** Another picture takes the place of the stop's own actions, unless they answer a question or involve the reader. */
  function playsScript(at: LessonStop): boolean {
    const figure = figureOf(at);
    const isReplaced = figure?.focus === 'argument' || figure?.form === 'runs';
    return at.to > at.from && (!isReplaced || at.answers.length > 0 || at.invitations !== undefined);
  }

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

  function playOn(): void {
    const [here, shown, { index }] = [currentStop(), figureRun(), player.moment()];
    const made = here.invitations?.findLast(({ to }) => to <= index);
    const invitation = moveAfter(index);
    const animation = shown ? schedule(shown, 0) : scheduleBetween(here, made, invitation);
    store.setState({ moving: true, invitation, isWaiting: false });
    player.playOut(
      animation,
      (isOver) => {
        if (!shown && here.beside) right?.seekIndex(invitation?.beside!.from ?? here.beside.to);
        if (!isOver) store.setState({ ...(invitation ? pausedBefore(invitation) : AT_REST), running: false });
        else if (invitation) {
          // A move that opens its stop has no animation to bring the player there.
          if (player.moment().index < invitation.from) seekStop(invitation, 'from');
          store.setState({ isWaiting: true });
          onPause(wordCount(lesson, here, here.blocks[0], here.after));
        } else if (!shown && comparisonOf(here)) start(state().stopIndex, true);
        else {
          store.setState(AT_REST);
          // Allow time to read the text that follows the animation.
          onPause(wordCount(lesson, here, here.after, here.blocks[1]));
        }
      },
      index === invitation?.from ? animation.ms : reachedAt(animation, player.head.t),
    );
  }

  function scheduleBetween(at: LessonStop, made?: Invitation, coming?: Invitation): Schedule {
    const also = !lesson.steps[at.step]!.hidesBeside && at.beside;
    return schedule(
      { ...run, from: made?.to ?? at.from, to: coming?.from ?? at.to },
      made ? 0 : wordCount(lesson, at, at.blocks[0], at.after),
      also && playback.beside
        ? { ...playback.beside, from: made?.beside!.to ?? also.from, to: coming?.beside!.from ?? also.to }
        : undefined,
    );
  }

  /** A pause or a look back keeps the move on offer, and so its outcome hidden. A what-if or a seek past it does not. */
  function pausedBefore({ from }: Invitation): Partial<LessonState> {
    const now = player.store.getState();
    const invitation = isWhatIf(now) || now.index > from ? undefined : moveAfter(now.index);
    return invitation ? { invitation, isWaiting: now.index === invitation.from } : AT_REST;
  }

  function skip(): void {
    if (!player.store.getState().playing) playOn();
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

  player.store.subscribe((now, before) => {
    const { invitation } = state();
    if (!invitation || (now.index === before.index && now.current === before.current)) return;
    if (!now.playing || isWhatIf(now) || now.index > invitation.from)
      store.setState(pausedBefore(invitation));
  });
  return { seekStop, start, playOn, scheduleBetween, skip, makeMove, moveAfter, hasNews };
}
