/** Revises today's course for one test, as a later release might, but without adding any redirect. */
import { lessons } from 'virtual:lessons';
import { onTestFinished } from 'vitest';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { gradedQuestionsOf } from '../../src/course/lesson/questions.ts';

function withoutFirstQuestion(lesson: Lesson): Lesson {
  const first = gradedQuestionsOf(lesson)[0]?.prediction;
  const steps = lesson.steps.map((step) => ({
    ...step,
    blocks: step.blocks.filter((block) => block !== first),
  }));
  return { ...lesson, steps, script: 'other' };
}

/** Deletes one question of every lesson, and a whole lesson into which two others were merged. */
export function reviseCourse(): void {
  const before = { ...lessons };
  onTestFinished(() => void Object.assign(lessons, before));
  for (const [id, { protocol, load }] of Object.entries(before)) {
    let lesson: Lesson | undefined;
    const revised = async (): ReturnType<typeof load> => ({
      lesson: (lesson ??= withoutFirstQuestion((await load()).lesson)),
    });
    Object.assign(lessons, { [id]: { protocol, load: revised } });
  }
  Reflect.deleteProperty(lessons, 'raft-one-leader');
}
