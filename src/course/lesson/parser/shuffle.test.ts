import { expect, it } from 'vitest';
import { plain } from '../lesson.ts';
import { parseLesson } from './parse.ts';
import { fileIndexes, questionsOf } from '../questions.ts';

function question(id: string, options: string[], shuffle = 'yes') {
  const lines = options.map((text, i) => `- [${i === 0 ? 'x' : ' '}] ${text} {#o${i}}`).join('\n');
  const parsed = parseLesson(
    `---\nshuffle: ${shuffle}\n---\n## A\n~~~predict #${id}\nWhich?\n${lines}\n~~~\n`,
  );
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  return questionsOf(parsed.lesson)[0]!.prediction;
}
const ids = Array.from({ length: 60 }, (_, i) => `q${i}`);
const orders = (options: string[], shuffle?: string) =>
  ids.map((id) => fileIndexes(question(id, options, shuffle), [0, 1, 2]).join(''));

it('uses every order, and keeps it when options are reworded', () => {
  expect(new Set(orders(['Cat', 'Dog', 'Owl'])).size).toBe(6);
  expect(orders(['A cat', 'A dog', 'An owl'])).toEqual(orders(['Cat', 'Dog', 'Owl']));
});

it('keeps the written order unless the lesson asks for shuffling', () => {
  expect(new Set(orders(['Cat', 'Dog', 'Owl'], 'no'))).toEqual(new Set(['012']));
});

it.each([
  ['None.', 'Three.', '12.'],
  ['One vote', 'Two votes', 'Ten votes'],
  ['Term 2', 'Term 9', 'Term 10'],
])('sorts %s, %s, %s', (a, b, c) => {
  for (const id of ids.slice(0, 5))
    expect(question(id, [c, a, b]).options.map(({ text }) => plain(text))).toEqual([a, b, c]);
});
