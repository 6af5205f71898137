import { expect, it } from 'vitest';
import { addIds } from '../ids/add-ids.ts';
import { type Lesson, plainProse } from '../lesson.ts';
import { parseLesson } from './parse.ts';
import { raft } from '../../../protocols/raft/raft.ts';

function read(text: string): Lesson {
  const parsed = parseLesson(text, { loaded: [raft] });
  if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
  expect(parsed.notices).toEqual([]);
  return parsed.lesson;
}

const passagesOf = ({ steps }: Lesson) =>
  steps[0]!.blocks.flatMap((block) => (block.kind === 'prose' ? block.prose : []));

it.each([
  ['Text. {focus=certificates}', undefined],
  ['Text. {#a focus=certificates}', 'a'],
  ['Text. {focus=certificates #a}', 'a'],
  ['Text. {focus=certificates} {#a}', 'a'],
  ['Text. {#a} {focus=certificates}', 'a'],
  ['Text. {#a}\n\n{focus=certificates}', 'a'],
  ['Text. {focus=certificates} => settle', undefined],
])('reads the picture of a stop in %j', (text, id) => {
  const passages = passagesOf(read(`## One\n\n${text}\n`));
  expect(passages.map((passage) => [passage.focus, passage.id])).toEqual([['certificates', id]]);
  expect(plainProse(passages)).toBe('Text.');
});

it('shows an escaped focus as text', () => {
  expect(plainProse(passagesOf(read('## One\n\nWrite \\{focus=logs}\n')))).toBe('Write {focus=logs}');
});

it('warns of a focus in the middle of a paragraph', () => {
  expect(parseLesson('## One\n\nText. {focus=logs} More.\n').notices).toMatchObject([
    { line: 3, message: 'this focus is shown as text' },
  ]);
});

it('shows the named panels if the step lists none', () => {
  expect(read('## One {focus=machine}\n\nText. {focus=logs}\n').steps[0]!.show).toEqual([
    'network',
    'machine',
    'logs',
    'algorithm',
  ]);
  expect(read('## One {focus=sequence}\n\nText.\n').steps[0]!.show).toEqual(['network', 'algorithm']);
  expect(read('## One {focus=network}\n\nText.\n').steps[0]!.show).toEqual([]);
});

it('leaves the script hash alone, and survives the addition of ids', () => {
  const text = '## One {focus=logs}\n\nText. {focus=network}\n=> elect S1\n';
  const lesson = read(text);
  expect(lesson.script).toBe(read('## One\n\nText.\n=> elect S1\n').script);
  expect(passagesOf(read(addIds(text, lesson)))).toMatchObject([{ id: 'elect-s1', focus: 'network' }]);
});

it.each([
  ['## One {focus=lgos}\n\nText.', 1, 'unknown picture "lgos"', 'logs'],
  [
    '## One\n\nText. {focus=algorithm}',
    3,
    '"algorithm" cannot be the main picture',
    'use one of: network sequence certificates',
  ],
  [
    '## One {show=network,logs}\n\nText. {focus=certificates}',
    3,
    'the main picture is "certificates", but the step does not show it',
    'add certificates to show= in line 1',
  ],
  ['## One\n\n```predict focus=\nWhich?\n- [ ] A\n- [ ] B\n```', 3, 'unknown picture ""', 'use one of'],
  ['## One\n\n=> settle\n\n{focus=logs}', 5, 'focus= does not follow a passage', 'move it'],
])('says how to correct %j', (text, line, message, hint) => {
  expect(parseLesson(text)).toMatchObject({
    ok: false,
    problems: [{ line, message, hint: expect.stringContaining(hint) as string }],
  });
});
