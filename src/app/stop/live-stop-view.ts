/** The view of the stop that a lesson player is at, with its players, marks and handlers. */
import { targetOf } from '../../playback/player/invited-move.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Player } from '../../playback/player/player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { isProp } from '../../playback/player/stop-topic.ts';
import { currentStopView, type StopScreen, type StopView } from '../../playback/player/stop-view.ts';
import { type Marks, NO_MARKS } from '../../views/shared/subject/marks.ts';
import type { Pickable } from '../../views/shared/input/network-input.ts';
import type { FigureContent } from '../workbench/figure-view.ts';
import { moveWords, type MoveWords } from '../workbench/move-words.ts';
import { pickableOf } from './pickable.ts';
import { longestNoteOfStep } from './run-notes.ts';
import { keptMarks, stopMarks } from './stop-marks.ts';
import { isGuarded } from '../../playback/player/position.ts';
import { withLeftOut } from '../workbench/left-out-messages.ts';

/** In a lesson without prerequisites, this many steps say how to cause faults. */
const OPENING_STEPS = 2;

export interface LiveStopView
  extends StopView, Pick<FigureContent, 'runChoice' | 'runNote' | 'reservedNote'> {
  /** The move that the animation is heading for or, if `isWaiting`, has stopped at. */
  readonly move: (MoveWords & { readonly isWaiting: boolean }) | undefined;
  readonly player: Player;
  /** The second run, if the step shows it. */
  readonly beside: Player | undefined;
  /** What the stop's text highlights in the figure. */
  readonly marks: Marks;
  /** An explanation takes the place of the lesson's text. */
  readonly isExplained: boolean;
  /** The run is only a prop, so the reader is not invited to cause faults. */
  readonly isProp: boolean;
  /** The reader may be new to the course, so the page says how to cause faults. */
  readonly teachesFaults: boolean;
  /** The click handler for nodes, while a question asks for one. */
  readonly pickable: Pickable | undefined;
}

/** What is being explained, if the reader has asked why or has acted on either run. */
export function explainedTopic({
  player,
  beside = player,
  store,
}: LessonPlayer): 'entry' | 'question' | 'run' | undefined {
  const [left, right] = [player.store.getState(), beside.store.getState()];
  const question = right.why ?? left.why;
  if (question !== undefined) return question.startsWith('entry') ? 'entry' : 'question';
  return store.getState().mode === 'what-if' ? 'run' : undefined;
}

/** The picture for a what-if or an answer. It is the stop's own, unless that cannot show what is explained. */
function focusFor({ focus, step }: StopView, topic: ReturnType<typeof explainedTopic>): StopView['focus'] {
  // An answer's evidence is mostly messages, which a table does not draw.
  if (topic === 'question') return focus === 'sequence' ? focus : undefined;
  return focus === 'argument' ? step.focus : focus;
}

export function liveStopView(lessonPlayer: LessonPlayer, screen?: StopScreen): LiveStopView {
  const view = currentStopView(lessonPlayer, screen);
  const topic = explainedTopic(lessonPlayer);
  const { stopIndex, invitation, mode, runNumber } = lessonPlayer.store.getState();
  const isWaiting = mode === 'awaiting-move';
  const scripted = view.origin ?? view;
  const move = invitation ?? lessonPlayer.skippedMove();
  const target = move && targetOf(move);
  const own = {
    ...stopMarks(scripted, lessonPlayer, stopIndex),
    // The highlights are about what the move brings about.
    ...(move && {
      ...NO_MARKS,
      hidesHints: scripted.hidden.hints,
      invited: isWaiting ? target : undefined,
    }),
  };
  const open = scripted.question?.state === 'open' ? scripted.question.prediction : undefined;
  const pickable =
    open?.pick === 'node' ? pickableOf(open.options, (option) => lessonPlayer.pick(option)) : undefined;
  const offered = [pickable?.nodes ?? [], target?.nodes ?? [], ...(target?.groups ?? [])].flat();
  const hasLeft = view.isWhatIf || topic !== undefined;
  const marks = hasLeft
    ? { ...keptMarks(own, lessonPlayer, offered), hidesHints: view.hidden.hints && !view.isWhatIf }
    : !view.challenge && runNumber === undefined
      ? withLeftOut(own, lessonPlayer)
      : own;
  // A flawed fix has the note of a weakened protocol, and the picture of both runs has titles.
  const hasNewRule =
    isGuarded(lessonPlayer.player.task()?.at.stage) &&
    !view.challenge?.rule?.flaws &&
    view.focus !== 'argument';
  return {
    ...view,
    move: invitation && { ...moveWords(lessonPlayer.player, invitation), isWaiting },
    runNote: hasNewRule ? 'With the new rule' : undefined,
    reservedNote: longestNoteOfStep(lessonPlayer),
    runChoice:
      runNumber === undefined || view.challenge
        ? undefined
        : { shown: runNumber, onShow: (other) => lessonPlayer.showRun(other) },
    player: lessonPlayer.player,
    beside: shownBeside(lessonPlayer),
    isExplained: topic !== undefined,
    isProp: isProp(lessonPlayer),
    teachesFaults: !lessonPlayer.lesson.after?.length && lessonPlayer.currentStop().step < OPENING_STEPS,
    focus: hasLeft ? focusFor(view, topic) : view.focus,
    // The author's caption describes the end of the stop in the scripted run.
    caption: view.isWhatIf
      ? 'A what-if, which goes on without the lesson’s script.'
      : hasLeft || invitation
        ? view.step.title
        : view.caption,
    marks,
    pickable: view.isWhatIf ? undefined : pickable,
  };
}
