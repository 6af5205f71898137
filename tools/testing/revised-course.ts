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

/** Reverses the steps, and moves the first question to another one. Every id stays. */
export function rearranged(lesson: Lesson): Lesson {
  const [first] = gradedQuestionsOf(lesson);
  const revised = withoutFirstQuestion(lesson);
  const steps = revised.steps.map((step, i, { length }) =>
    first && i === (first.step + 1) % length ? { ...step, blocks: [...step.blocks, first.prediction] } : step,
  );
  return { ...revised, steps: steps.reverse() };
}

/** Edits every lesson, and deletes a whole lesson into which two others were merged. */
export function reviseCourse(edit: (lesson: Lesson) => Lesson = withoutFirstQuestion): void {
  const before = { ...lessons };
  onTestFinished(() => void Object.assign(lessons, before));
  for (const [id, { protocol, load }] of Object.entries(before)) {
    let lesson: Lesson | undefined;
    const revised = async (): ReturnType<typeof load> => ({
      lesson: (lesson ??= edit((await load()).lesson)),
    });
    Object.assign(lessons, { [id]: { protocol, load: revised } });
  }
  Reflect.deleteProperty(lessons, 'raft-one-leader');
}
