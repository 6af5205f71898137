import { course } from 'virtual:course';
import { lessons } from 'virtual:lessons';
import { beforeEach, expect, it } from 'vitest';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { movedLessons } from '../../stored/ids/moved-lessons.ts';
import { lessonsOf } from '../../course/lesson/course/order.ts';
import { addToCourse } from './add-to-course.ts';
import { entryOf } from '../../stored/editions/lesson-called.ts';

beforeEach(() => {
  const [plan, entries, moved] = [{ ...course }, { ...lessons }, [...movedLessons]];
  return () => {
    Object.assign(course, plan);
    for (const id of Object.keys(lessons)) Reflect.deleteProperty(lessons, id);
    Object.assign(lessons, entries);
    movedLessons.clear();
    for (const [former, current] of moved) movedLessons.set(former, current);
  };
});

const topic = { id: 'own', title: 'Own', description: '', objective: '', lessons: [] };
const topicsWith = (id: string): readonly string[] =>
  lessonsOf(course).flatMap((card) => (card.id === id ? [card.topic] : []));

it.each(['nakamoto', 'pbft-two-faces'])('lists and opens the project’s own lesson %s', async (id) => {
  const lesson = { ...sampleLesson(), id };
  addToCourse({
    topic: { ...topic, lessons: [{ ...lessonsOf(course)[0]!, id, topic: 'own' }] },
    lessons: [{ id, protocol: 'raft', load: () => Promise.resolve({ lesson }) }],
    protocols: [],
  });
  expect(topicsWith(id)).toEqual(['own']);
  expect((await entryOf(id)!.load()).lesson).toBe(lesson);
});

it('does not list a lesson whose protocol the project replaces', () => {
  const before = course.topics.map(({ id }) => id);
  addToCourse({ topic, lessons: [], protocols: [{ id: 'nakamoto' }] });
  expect(course.topics.map(({ id }) => id)).toEqual(before.filter((id) => id !== 'nakamoto'));
});
