/** The view of the stop that a lesson player is at, with its players, marks and handlers. */
import { targetOf } from '../../../playback/player/invited-move.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import type { Player } from '../../../playback/player/player.ts';
import { shownBeside } from '../../../playback/player/shown-beside.ts';
import { currentStopView, type StopScreen, type StopView } from '../../../playback/player/stop-view.ts';
import { hasIntervened, isWhatIf } from '../../../playback/player/what-if.ts';
import { type Marks, NO_MARKS } from '../../../views/shared/subject/marks.ts';
import type { Pickable } from '../../../views/shared/input/network-input.ts';
import type { FigureContent } from '../workbench/figure-view.ts';
import { moveWords, type MoveWords } from '../workbench/move-words.ts';
import { pickableOf } from './pickable.ts';
import { stopMarks } from './stop-marks.ts';

export interface LiveStopView extends StopView, Pick<FigureContent, 'runChoice'> {
  /** The move that the animation is heading for or, if `isWaiting`, has stopped at. */
  readonly move: (MoveWords & { readonly isWaiting: boolean }) | undefined;
  readonly player: Player;
  /** The second run, if the step shows it. */
  readonly beside: Player | undefined;
  /** What the stop's text highlights in the figure. */
  readonly marks: Marks;
  /** An explanation takes the place of the lesson's text. */
  readonly isExplained: boolean;
  /** The click handler for nodes, while a question asks for one. */
  readonly pickable: Pickable | undefined;
}

/** What is being explained, if the reader has asked why or has acted on either run. */
export function explainedTopic({
  player,
  beside = player,
  store,
}: LessonPlayer): 'entry' | 'run' | undefined {
  const [left, right] = [player.store.getState(), beside.store.getState()];
  const question = right.why ?? left.why;
  if (question !== undefined) return question.startsWith('entry') ? 'entry' : 'run';
  const hasActed = isWhatIf(left) && (hasIntervened(left) || hasIntervened(right));
  return hasActed && !store.getState().isOptionRun ? 'run' : undefined;
}

export function liveStopView(lessonPlayer: LessonPlayer, screen?: StopScreen): LiveStopView {
  const view = currentStopView(lessonPlayer, screen);
  const topic = explainedTopic(lessonPlayer);
  // An explanation's evidence is mostly messages, which a table does not draw.
  const keepsFocus = !topic || view.focus === 'sequence' || (topic === 'entry' && view.focus !== 'argument');
  const open = view.question?.state === 'open' && !view.isWhatIf ? view.question.prediction : undefined;
  const { stopIndex, invitation, isWaiting = false, run } = lessonPlayer.store.getState();
  const marks = stopMarks(view, lessonPlayer, stopIndex);
  // The picture rests at a move, so it must not answer the question that follows.
  const hints =
    view.hidden.hints || (invitation !== undefined && lessonPlayer.currentStop().asks !== undefined);
  return {
    ...view,
    hidden: { ...view.hidden, hints },
    move: invitation && { ...moveWords(lessonPlayer.player, invitation), isWaiting },
    runChoice: run === undefined ? undefined : { shown: run, onShow: (other) => lessonPlayer.showRun(other) },
    player: lessonPlayer.player,
    beside: shownBeside(lessonPlayer),
    isExplained: topic !== undefined,
    focus: keepsFocus ? view.focus : undefined,
    // The lesson's words describe the scripted run.
    ...(view.isWhatIf && { caption: 'A what-if run', mainPanels: [] }),
    // The caption and the highlights are about what the move brings about.
    ...(invitation && { caption: view.step.title }),
    marks: invitation
      ? { ...marks, ...NO_MARKS, hidesHints: hints, invited: isWaiting ? targetOf(invitation) : undefined }
      : marks,
    pickable:
      open?.pick === 'node' ? pickableOf(open.options, (option) => lessonPlayer.pick(option)) : undefined,
  };
}
