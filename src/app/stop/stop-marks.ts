/** Tells the figure what a stop is about, so that it can give that priority. */
import { plainProse, quotedIn } from '../../lesson/lesson.ts';
import type { LessonPlayer } from '../../player/lesson-player.ts';
import { type StopView, wordsOf } from '../../player/stop-view.ts';
import { type Marks, marksOf, NO_MARKS } from '../../views/marks.ts';

/** The text describes the scripted run, so a what-if has no marks. */
export function stopMarks(
  { step, lead, subject, mainPanels, isWhatIf, hidden }: StopView,
  lessonPlayer: LessonPlayer,
  index: number,
): Marks {
  const hidesOtherProperties = !step.show.includes('properties');
  if (isWhatIf) return { ...NO_MARKS, hidesOtherProperties };
  const actions = step.blocks.flatMap((block) => (block.kind === 'do' ? block.lines : []));
  const count = (pattern: RegExp): number => actions.filter(({ text }) => pattern.test(text)).length;
  const { stops, branch } = lessonPlayer.playback;
  const stop = stops[index]!;
  const ofStep = stops.filter((one) => one.step === stop.step);
  const [first, last] = [ofStep[0]!, ofStep.at(-1)!];
  return {
    ...marksOf(plainProse(lead), quotedIn(lead), branch.moments[stop.to]!.world.setup.cluster.ids),
    step: { from: first.from, to: last.to },
    stop: { from: stop.from, to: stop.to },
    point: stop.to > stop.from ? lessonPlayer.scheduleOf(stop).point : undefined,
    beside: stop.beside && { step: { from: first.beside!.from, to: last.beside!.to }, stop: stop.beside },
    hidesOtherProperties,
    hidesHints: hidden.hints,
    favorsRightRun: count(/^beside:/) > count(/^(?!beside:|both:)/),
    stepText: step.blocks.map(wordsOf).join(' '),
    subject,
    mainPanels,
  };
}
