import { course as plan } from 'virtual:course';
import { expect, it } from 'vitest';
import { needsOptionalMaterial } from '../../src/features/practice/exam/exam.ts';
import { lessonsOnPath } from '../../src/course/lesson/course/order.ts';
import { course } from '../release/test-support.ts';
import { readExam, readExams } from './exam-files.ts';
import { plainProse } from '../../src/course/lesson/lesson.ts';

const lessons = [...course.values()];
const exams = readExams('lessons', lessons);
const core = lessonsOnPath(plan.learningPaths[0]!);

it.each(plan.topics)(
  '$id ends with exam questions, three of which the main path answers if the topic is in the core',
  ({ id, lessons }) => {
    const isCore = lessons.some((lesson) => core.includes(lesson.id));
    const answered = exams[id]!.filter((question) => !needsOptionalMaterial(question, core));
    expect((isCore ? answered : exams[id]!).length).toBeGreaterThanOrEqual(3);
    for (const { question, answer } of exams[id]!) {
      expect(answer).not.toEqual([]);
      // The page works this out from the cited steps.
      expect(plainProse(question)).not.toMatch(/further reading|go deeper/i);
    }
  },
);

it.each([
  ['raft-replication/enough', false],
  ['raft-replication/late', true],
  ['pbft-forgetting/stable', true],
  ['raft-replication/late, pbft-forgetting/stable', true],
  ['raft-replication/late, raft-replication/enough', false],
])('a question that cites %s needs optional material: %s', (steps, expected) => {
  const [question] = readExam(`- { question: a, answer: b, steps: [${steps}], reasoned: c }`, 'f', lessons);
  expect(needsOptionalMaterial(question!, core)).toBe(expected);
});

it.each([
  [
    '- { question: a, answer: b, steps: [five-servers/gone], reasoned: c }',
    'f, question 1: there is no step "five-servers/gone"',
  ],
  ['- { question: a, steps: [] }', '"answer"'],
  ['- { question: a, answer: b, steps: [] }', 'an answer needs "runs"'],
  ['- { question: a, answer: b, steps: [], reasoned: c }', 'needs the "steps"'],
])('reports the error in %s', (text, message) => {
  expect(() => readExam(text, 'f', lessons)).toThrow(message);
});
