import { expect, it } from 'vitest';
import { course } from '../../../tools/release/test-support.ts';
import { plain, type Prediction } from '../../course/lesson/lesson.ts';
import { parseLesson } from '../../course/lesson/parser/parse.ts';
import { gradedQuestionsOf, inFileOrder, questionsOf } from '../../course/lesson/questions.ts';
import { inReviewOrder, withOptionsMoved } from './review-order.ts';

const SEEDS = Array.from({ length: 50 }, (_, seed) => seed);

/** The first option is correct. */
function lessonWith(options: readonly string[]) {
  const lines = options.map((text, i) => `- [${i === 0 ? 'x' : ' '}] ${text}`).join('\n');
  const parsed = parseLesson(`## A\n~~~predict\nWhich?\n${lines}\n~~~\n`);
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  return parsed.lesson;
}

const reviewed = (question: Prediction, seed: number): Prediction =>
  inReviewOrder(
    question,
    question.options.map(({ id }) => id!),
    seed,
  );

const orders = (...options: string[]): readonly string[] => {
  const { prediction } = questionsOf(lessonWith(options))[0]!;
  return [
    ...new Set(
      SEEDS.map((seed) =>
        reviewed(prediction, seed)
          .options.map(({ text }) => plain(text))
          .join(),
      ),
    ),
  ].sort();
};

it('uses every order in which the correct answer has moved', () => {
  expect(orders('S1', 'S2', 'S3')).toEqual(['S2,S1,S3', 'S2,S3,S1', 'S3,S1,S2', 'S3,S2,S1']);
  expect(orders('Yes', 'No')).toEqual(['No,Yes']);
});

it.each([
  ['None.', 'Three.', '12.'],
  ['One vote', 'Two votes', 'Ten votes'],
  ['Term 2', 'Term 9', 'Term 10'],
])('keeps %s, %s, %s in order', (...options) => expect(orders(...options)).toEqual([options.join()]));

it.each(['Both.', 'Neither one.', 'All three of them.', 'None of the above'])('puts “%s” last', (last) =>
  expect(orders('Cat', last, 'Dog')).toEqual([`Dog,Cat,${last}`]),
);

it('leaves a lesson alone whose author has not asked for shuffling', () => {
  const lesson = lessonWith(['Cat', 'Dog']);
  expect(withOptionsMoved(lesson, questionsOf(lesson)[0]!)).toBe(lesson);
});

it('keeps the file order of every question in the course, to which saved answers refer', () => {
  const questions = [...course.values()].flatMap(gradedQuestionsOf).map(({ prediction }) => prediction);
  for (const question of questions) expect(inFileOrder(reviewed(question, 1))).toEqual(inFileOrder(question));
  const positions = ({ options }: Prediction): string => options.map(({ right }) => right).join();
  const unmoved = questions.filter((question) => positions(reviewed(question, 1)) === positions(question));
  expect(unmoved.length / questions.length).toBeLessThan(0.2);
});
