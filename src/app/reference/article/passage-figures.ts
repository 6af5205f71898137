/** What the figure of a passage shows. */
import type { Run } from '../../../drivers/run.ts';
import type { Lesson } from '../../../lesson/lesson.ts';
import type { LessonStop } from '../../../lesson/stops.ts';
import { hideMarks } from '../../../player/hide-marks.ts';
import { stopView } from '../../../player/stop-view.ts';
import { pictureMarks } from '../../stop/stop-marks.ts';
import type { ArticleFigureProps } from './ArticleFigure.tsx';

export interface PassageMoment {
  readonly lesson: Lesson;
  readonly runs: readonly Run[];
  /** The stops of the passage, and the one that the figure shows. */
  readonly stops: readonly LessonStop[];
  readonly shown: LessonStop;
  readonly number: string;
  readonly hidesHints: boolean;
}

/** Whether the passage has a question whose answer the figure must not give away. */
export const asksQuestion = (lesson: Lesson, stops: readonly LessonStop[]): boolean =>
  stops.some((_, index) => stopView(lesson, stops, { index }).hidden.hints);

/** One picture for each run. */
export function figuresOf({
  lesson,
  runs,
  stops,
  shown,
  number,
  hidesHints,
}: PassageMoment): readonly ArticleFigureProps[] {
  const view = stopView(lesson, stops, { index: stops.indexOf(shown) });
  const { step, focus = 'network' } = view;
  const marks = pictureMarks(view, shown, stops, runs);
  const drawn = focus === 'argument' ? runs.slice(0, 1) : runs;
  return drawn.map((run, side) => ({
    name: `Figure ${number}`,
    run: { ...run, protocol: hideMarks(run.protocol, step.hidden) },
    step: { ...step, focus },
    marks: { ...marks, ...(side > 0 && marks.beside), hidesHints },
    index: side === 0 ? shown.to : shown.beside!.to,
    title:
      drawn.length > 1
        ? `${side === 0 ? 'Left' : 'Right'}: ${lesson.beside?.titles?.[side] ?? run.protocol.title}`
        : undefined,
  }));
}
