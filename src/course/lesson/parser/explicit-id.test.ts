import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Block } from '../lesson.ts';
import { parseLesson } from './parse.ts';

function blocks(body: string): readonly Block[] {
  const parsed = parseLesson(`## Step\n${body}`);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ line, message }) => `${line}: ${message}`).join());
  return parsed.lesson.steps[0]!.blocks;
}

it.each([
  [' ', 2],
  ['\n', 3],
  ['\n\n', 4],
])('reads an id that follows a passage after %j', (gap, endLine) => {
  fc.assert(
    fc.property(fc.stringMatching(/^[a-z\d]{1,8}(-[a-z\d]{1,8}){0,2}$/), (id) => {
      const text = [{ kind: 'text', text: 'One.' }];
      expect(blocks(`One.${gap}{#${id}}`)).toMatchObject([{ prose: [{ id, endLine, text }] }]);
      expect(blocks(`- One.${gap}{#${id}}`)).toMatchObject([{ prose: [{ id, endLine, items: [text] }] }]);
    }),
    { seed: 1, numRuns: 10 },
  );
});

it('reads ids of fences and options', () => {
  expect(
    blocks(
      '```given #g\nx\n```\n```do #d\nsettle\n```\n```predict #p pick=one\nQ?\n- [x] A := S1 is up {#a}\n- B {#b}\n```',
    ),
  ).toMatchObject([
    { id: 'g' },
    { id: 'd' },
    {
      id: 'p',
      options: [
        { id: 'a', claim: { text: 'S1 is up', column: 12 } },
        { id: 'b', text: [{ text: 'B' }] },
      ],
    },
  ]);
});

it('keeps an escaped id as text', () => {
  expect(blocks('One \\{#a}')).toMatchObject([{ prose: [{ text: [{ text: 'One {#a}' }] }] }]);
});

it.each([
  ['One. {#Bad}', '2: "Bad" is not a valid id'],
  ['{#a}', '2: the id "a" does not follow a passage'],
  ['One. {#a}\n\n{#b}', '4: this passage already has the id "a"'],
  ['```check #a\nx\n```', '2: a check block cannot have an id'],
])('rejects %j', (body, message) => {
  expect(() => blocks(body)).toThrow(message);
});
