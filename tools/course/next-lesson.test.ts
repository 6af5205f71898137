/** What the course recommends after a lesson that is not on the learning path. */
import { course } from 'virtual:course';
import { expect, it } from 'vitest';
import {
  corePath,
  lessonsOf,
  lessonsOnPath,
  nextLesson,
  pathTo,
} from '../../src/course/lesson/course/order.ts';

const core = lessonsOnPath(corePath(course));

it('needs nothing that the reader has not met, and does not take a beginner to an advanced lesson', () => {
  for (const { id, level } of lessonsOf(course).filter((card) => !core.includes(card.id))) {
    const next = nextLesson(course, [id], id)!;
    expect.soft(pathTo(course, next.id, [id]), `${id} to ${next.id}`).toEqual([next]);
    expect.soft([level, next.level], `${id} to ${next.id}`).not.toEqual(['beginner', 'advanced']);
  }
});
