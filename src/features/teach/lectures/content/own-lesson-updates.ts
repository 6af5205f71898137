/** Finds the user's own lessons that have changed since a lecture took its copies of them. */
import { type Lecture, lessonsUsedBy } from '../../../../course/lecture/lecture.ts';
import { addIds } from '../../../../course/lesson/ids/add-ids.ts';
import { isOwn } from '../../../../course/lesson/ids/id.ts';
import type { Block, Lesson } from '../../../../course/lesson/lesson.ts';
import { type Question, questionsOf } from '../../../../course/lesson/questions.ts';
import { ownLesson } from '../../../../app/own-lessons/own-lessons.ts';
import { checkedText } from './lesson-library.ts';

export interface LessonUpdate {
  readonly id: string;
  readonly title: string;
  readonly markdown: string;
}

/** An id that is not written out changes with the wording. A question is then known by its step and its options. */
function withEarlierIds(now: Lesson, before: Lesson): Lesson {
  const outline = ({ steps }: Lesson, { step, prediction }: Question): string =>
    [steps[step]!.id, ...prediction.options.map(({ id }) => id!).sort()].join();
  const onlyIn = (one: Lesson, other: Lesson): readonly Question[] => {
    const ids = questionsOf(other).map(({ prediction }) => prediction.id);
    return questionsOf(one).filter(({ prediction }) => !ids.includes(prediction.id));
  };
  const [gone, added] = [onlyIn(before, now), onlyIn(now, before)];
  const ids = new Map<Block, string>();
  for (const question of added) {
    const same = gone.filter((one) => outline(before, one) === outline(now, question));
    const rivals = added.filter((one) => outline(now, one) === outline(now, question));
    if (same.length === 1 && rivals.length === 1) ids.set(question.prediction, same[0]!.prediction.id!);
  }
  if (ids.size === 0 && now.id === before.id) return now;
  const steps = now.steps.map((step) => ({
    ...step,
    blocks: step.blocks.map((block) => (ids.has(block) ? { ...block, id: ids.get(block)! } : block)),
  }));
  return { ...now, id: before.id, steps };
}

async function updateOf(id: string, copy: string): Promise<readonly LessonUpdate[]> {
  const text = (await ownLesson(id))?.markdown;
  const isSame = (markdown: string): boolean => markdown.trimEnd() === copy.trimEnd();
  if (text === undefined || isSame(text)) return [];
  const [now, before] = await Promise.all([text, copy].map((one) => checkedText(one).catch(() => undefined)));
  if (!now) return [];
  const continued = before ? withEarlierIds(now, before) : now;
  const markdown = continued === now ? text : addIds(text, continued);
  return isSame(markdown) ? [] : [{ id, title: now.title, markdown }];
}

/** A lesson with errors is not offered. Nor is one whose every passage the lecturer has edited. */
export async function ownLessonUpdates({ items, lessons }: Lecture): Promise<readonly LessonUpdate[]> {
  const played = lessonsUsedBy({ items: items.filter(({ edited }) => edited === undefined) }).filter(isOwn);
  return (await Promise.all(played.map((id) => updateOf(id, lessons[id] ?? '')))).flat();
}

export const withLessonUpdated = (lecture: Lecture, { id, markdown }: LessonUpdate): Lecture => ({
  ...lecture,
  lessons: { ...lecture.lessons, [id]: markdown },
});
