/** Links into lessons. */
import type { Lesson, Step } from '../../course/lesson/lesson.ts';
import { writeRoute } from '../../playback/links/route.ts';

/** The link names its stop, because one without a stop is read as a link from an earlier release. */
export const stepHref = (lesson: Lesson, { id, stops }: Step, stopNumber = 0): string =>
  writeRoute({ page: 'lesson', lesson: lesson.id, step: id, stopNumber, stop: stops?.[stopNumber] });
