/** Adds the lecturer's questions to a slide, page or lab moment, which then plays like a step of a lesson. */
import { type Lecture, type LectureItem, SECONDS_PER_QUESTION } from '../../../../course/lecture/lecture.ts';
import { withTopics } from '../../../../course/lesson/default-pictures.ts';
import type { Prediction } from '../../../../course/lesson/lesson.ts';
import type { LessonStop } from '../../../../course/lesson/stops.ts';
import type { LoadedTarget } from './load-target.ts';
import { LECTURE_PREFIX } from '../../../../course/lesson/ids/id.ts';

interface OwnQuestions {
  readonly questions: readonly Prediction[];
  readonly item: LectureItem;
  readonly lecture: Lecture;
  /** The item has a stop to itself before its first question. */
  readonly isShownFirst: boolean;
}

/** Each question has a stop that asks it and one that answers it. Answers are saved as `lecture:ID/ITEM.QUESTION`. */
export function withQuestions(
  target: LoadedTarget,
  { questions, item, lecture, isShownFirst }: OwnQuestions,
): LoadedTarget {
  if (questions.length === 0) return target;
  const blocks = questions.map((question) =>
    withTopics({ ...question, id: `${item.id}.${question.id!}` }, target.step.show, lecture.lang),
  );
  const step = { ...target.step, blocks };
  const identity = LECTURE_PREFIX + lecture.id;
  return {
    ...target,
    step,
    lesson: { ...target.lesson, id: identity, identity, lang: lecture.lang, steps: [step] },
    seconds: target.seconds + SECONDS_PER_QUESTION * questions.length,
    playback() {
      const playback = target.playback();
      const alone = playback.stops[0]!;
      const stops = questions.flatMap((_, i): readonly LessonStop[] => [
        { ...alone, blocks: [i, i + 1], after: i, asks: i },
        { ...alone, blocks: [i + 1, i + 1], after: i + 1, answers: [i] },
      ]);
      return { ...playback, stops: isShownFirst ? [alone, ...stops] : stops };
    },
  };
}
