/** Tells the figure what a stop is about, so that it can give that priority. */
import type { World } from '../../engine/world.ts';
import { plainProse, quotedIn } from '../../lesson/lesson.ts';
import type { LessonStop } from '../../lesson/stops.ts';
import type { LessonPlayer } from '../../player/lesson-player.ts';
import { type StopView, wordsOf } from '../../player/stop-view.ts';
import { type Marks, marksOf, NO_MARKS } from '../../views/marks.ts';

/** The moments of a stop and of its step. `stops` includes those of the step. */
export function spansOf(
  stop: LessonStop,
  stops: readonly LessonStop[],
): Pick<Marks, 'step' | 'stop' | 'beside'> {
  const ofStep = stops.filter((one) => one.step === stop.step);
  const [first, last] = [ofStep[0]!, ofStep.at(-1)!];
  return {
    step: { from: first.from, to: last.to },
    stop: { from: stop.from, to: stop.to },
    beside: stop.beside && { step: { from: first.beside!.from, to: last.beside!.to }, stop: stop.beside },
  };
}

/** The marks of a figure that is drawn apart from its text. The text describes the scripted run, so a what-if has none. */
export function figureMarks(
  { isWhatIf, hidden }: StopView,
  lessonPlayer: LessonPlayer,
  stop = lessonPlayer.currentStop(),
): Marks {
  if (isWhatIf) return NO_MARKS;
  return {
    ...NO_MARKS,
    ...spansOf(stop, lessonPlayer.playback.stops),
    point: stop.to > stop.from ? lessonPlayer.scheduleOf(stop).point : undefined,
    hidesHints: hidden.hints,
  };
}

/** The nodes and entries that a stop's sentence names. They also decide which message the logs show. */
export const sentenceMarks = ({ lead }: StopView, { setup }: World): Marks =>
  marksOf(plainProse(lead), quotedIn(lead), setup.cluster.ids);

/** `index` is that of the stop. */
export function stopMarks(view: StopView, lessonPlayer: LessonPlayer, index: number): Marks {
  const { step, subject, mainPanels, isWhatIf } = view;
  const hidesOtherProperties = !step.show.includes('properties');
  if (isWhatIf) return { ...NO_MARKS, hidesOtherProperties };
  const actions = step.blocks.flatMap((block) => (block.kind === 'do' ? block.lines : []));
  const count = (pattern: RegExp): number => actions.filter(({ text }) => pattern.test(text)).length;
  const { stops, branch } = lessonPlayer.playback;
  const stop = stops[index]!;
  return {
    ...figureMarks(view, lessonPlayer, stop),
    ...sentenceMarks(view, branch.moments[stop.to]!.world),
    hidesOtherProperties,
    favorsRightRun: count(/^beside:/) > count(/^(?!beside:|both:)/),
    stepText: step.blocks.map(wordsOf).join(' '),
    subject,
    mainPanels,
  };
}
