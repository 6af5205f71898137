/** Renders a handout's figures: those of a lesson's article, of a lecture's items, or of the lecture record. */
import { load } from '../../../engine/on-demand.ts';
import { comparedActions, outcomeAt } from '../../../playback/explanation/situation.ts';
import { type Lesson, plain } from '../../../course/lesson/lesson.ts';
import { createLessonPlayer, type LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { eventAt, lastShared } from '../../../simulator/timeline/timeline.ts';
import { narrate } from '../../../views/narration/narration.ts';
import type { LoadedLesson } from '../../../app/course/loaded-lesson.ts';
import { openLesson } from '../../../stored/links/open-lesson.ts';
import { readRoute } from '../../../playback/links/route.ts';
import { type Offscreen, openOffscreen } from '../Offscreen.tsx';
import { pictureOf } from '../image/image.ts';
import type { RecordEntry } from '../../../app/presentation/lecture-record.ts';
import { isOwn } from '../../../course/lesson/ids/id.ts';
import { loadLesson } from '../../../app/course/load-lesson.ts';
import { figureMarks } from '../../../app/stop/stop-marks.ts';
import { topicOf } from '../../../playback/player/stop-topic.ts';
import { currentStopView } from '../../../playback/player/stop-view.ts';
import { shownBeside } from '../../../playback/player/shown-beside.ts';
import { forPrint, argumentOf } from '../../../app/workbench/figure-view.ts';
import { atSolution, authorsAttack } from '../../../playback/player/task-positions.ts';
import { plainSentences, taskWords } from '../../../app/stop/task/task-words.ts';

/** A rendered figure. */
export interface Drawing {
  readonly picture: SVGSVGElement;
  /** Width divided by height. */
  readonly aspect: number;
  /** What just happened, in a sentence; empty at the start. */
  readonly narration: string;
}

/** The user's latest actions and their outcome, if the run has left the script. */
function whatIfInWords(lessonPlayer: LessonPlayer): string | undefined {
  const { player } = lessonPlayer;
  const taskState = player.task();
  if (taskState) return plainSentences(taskWords(taskState, false).news);
  const [run, { index }] = [player.run(), player.moment()];
  const start = lastShared(run.branch, player.store.getState().runs[0]!.branch);
  const done = comparedActions(run.branch, start, index).map(
    (action) => narrate(player.protocol, eventAt(run.branch, action.index)!).happened,
  );
  if (done.length === 0) return undefined;
  const { hidden } = player.protocol.viewModel;
  const { headline, reasons } = outcomeAt({ run, index, start, hidden, topic: topicOf(lessonPlayer) });
  return [...done, `${headline}.`, ...reasons.slice(0, 1)].join(' ');
}

/** Render sizes in px, for one figure and for two side by side. */
const ALONE = [620, 520] as const;
const ARGUMENT = [620, 400] as const;
const BOTH = [960, 560] as const;
/** A table is drawn alone and this much smaller, so that its text is large enough in print. */
const SINGLE_PICTURE = 0.68;
/** In less, a sequence diagram shows only three phases. */
const SEQUENCE = 0.9;

const sizeFor = ({ beside }: Lesson): readonly [number, number] => (beside ? BOTH : ALONE);

async function draw(offscreen: Offscreen, from: LessonPlayer): Promise<Drawing> {
  const stop = currentStopView(from, { isPrinted: true });
  const { player } = from;
  const view = { ...stop, player, beside: shownBeside(from), marks: figureMarks(stop, from) };
  const { focus, beside } = view;
  const isArgument = argumentOf(view) !== undefined;
  const [width, height] = isArgument ? ARGUMENT : beside ? BOTH : ALONE;
  const isAlone = focus !== undefined && focus !== 'network';
  const scale = focus === 'sequence' || isArgument ? SEQUENCE : isAlone ? SINGLE_PICTURE : 1;
  Object.assign(offscreen.element.style, { width: `${width * scale}px`, height: `${height * scale}px` });
  const figure = await offscreen.show(forPrint(view));
  const { branch } = player.run();
  const event = eventAt(branch, player.store.getState().index);
  await load(player.protocol.teaching);
  const whatIf = whatIfInWords(from);
  const narration = whatIf ?? (event && !isArgument ? narrate(player.protocol, event).happened : '');
  const notes = [...figure.querySelectorAll('.figure-weakened')].map(({ textContent }) => textContent);
  const picture = pictureOf(figure, {
    title: [...new Set(notes), whatIf ?? (stop.headline ? plain(stop.headline) : stop.caption)]
      .filter(Boolean)
      .join('. '),
    hasBackground: false,
  });
  return { picture, aspect: width / height, narration };
}

function drawCurrent(lessonPlayer: LessonPlayer): Promise<Drawing> {
  const offscreen = openOffscreen(...sizeFor(lessonPlayer.lesson));
  return draw(offscreen, lessonPlayer).finally(offscreen.close);
}

export function drawStop(lessonPlayer: LessonPlayer, index: number, isSolution = false): Promise<Drawing> {
  const { player } = lessonPlayer;
  lessonPlayer.go(index);
  if (isSolution) {
    const { challenge, at } = player.task()!;
    player.open(atSolution(challenge, at, authorsAttack(challenge)));
  }
  return drawCurrent(lessonPlayer);
}

function close({ player, beside }: LessonPlayer): void {
  player.close();
  beside?.close();
}

export function drawLessonStop(
  { lesson, protocol, beside }: LoadedLesson,
  index: number,
  isSolution = false,
): Promise<Drawing> {
  const lessonPlayer = createLessonPlayer(lesson, protocol, beside);
  return drawStop(lessonPlayer, index, isSolution).finally(() => close(lessonPlayer));
}

/** The figure for an entry of the lecture record. */
export async function drawSeen(lesson: Lesson, { hash }: RecordEntry): Promise<Drawing> {
  const route = readRoute(hash);
  if (route.page !== 'lesson') throw new Error('this link does not point to a lesson');
  // The lesson may have been updated since this was shown.
  const found = await loadLesson(route, isOwn(lesson.id) ? lesson : undefined);
  if (found?.route.page !== 'lesson') throw new Error('the lesson could not be loaded');
  const { loaded } = found;
  const { lessonPlayer } = openLesson(loaded.lesson, loaded.protocol, loaded.beside, found.route);
  return drawCurrent(lessonPlayer).finally(() => close(lessonPlayer));
}
