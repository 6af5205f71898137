import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { studentsText } from '../../../tools/testing/students-text.ts';
import { emptyLecture, newItem } from './lecture.ts';
import { parseLecture } from './parse.ts';
import { writeLecture } from './write.ts';

const HEAD = '---\nlecture: 1\n---\n';
const sample = readFileSync('e2e/fixtures/lectures/week-3.md', 'utf8');
const read = (text: string) => parseLecture(text).lecture!;

it('writes back what it read', () => {
  expect(read(sample).items.map(({ kind }) => kind)).toEqual([
    'slide',
    'step',
    'step',
    'lab',
    'practice',
    'slide',
  ]);
  expect(writeLecture(read(sample))).toBe(sample);
});

it('reads and writes a title slide', () => {
  const { items } = read(`${HEAD}## Raft {layout=Title}\n\nWeek 3`);
  expect(items).toMatchObject([{ kind: 'slide', layout: 'title', title: 'Raft', text: 'Week 3' }]);
  expect(read(writeLecture({ ...emptyLecture('a'), items })).items).toEqual(items);
});

it.each([
  ['## A {layout=wide}', 'there is no layout "wide"'],
  ['## {step=five-servers/crash layout=title}', 'only a slide has a layout'],
])('reports the layout in %s', (heading, message) => {
  expect(parseLecture(HEAD + heading).problems).toMatchObject([{ line: 4, message }]);
});

it.each([
  ['a BOM and CRLF', `\ufeff${sample.replaceAll('\n', '\r\n')}`],
  ['attributes before the title', sample.replace('Why majorities? {time=2m}', '{time=2m} Why majorities?')],
  ['curly quotes', sample.replace(/"(.*)"/, '“$1”')],
  ['non-breaking spaces', sample.replaceAll('## ', '##\u00a0')],
  [
    'copied addresses',
    sample
      .replace('"#/lab', '"https://example.org/#/lab')
      .replace('raft-log-repair/nap', 'https://example.org/#/lesson/$&?beat=2'),
  ],
])('reads a file with %s like a clean one', (_, text) => {
  expect(parseLecture(text)).toMatchObject({ lecture: read(sample), problems: [] });
});

it.each([
  [sample.replace('lecture: 1', 'lecture: 6'), 2, 'newer Parley'],
  [`${HEAD}## A\n\`\`\`\n## B`, 5, 'never closed'],
  [HEAD + '## A\n'.repeat(501), 504, 'at most 500 items'],
  [HEAD + 'x'.repeat(250_000), 1, 'at most 250000 characters'],
])('refuses an unusable file (%#)', (text, line, message) => {
  const { lecture, problems } = parseLecture(text);
  expect([lecture, problems[0]!.line]).toEqual([undefined, line]);
  expect(problems[0]!.message).toContain(message);
});

it('keeps the items that have errors', () => {
  const { lecture, problems } = parseLecture(`${HEAD}## A {#a time=5}\n## B {#a}\n## The set {1, 2}`);
  expect(problems.map(({ line }) => line)).toEqual([4, 5]);
  expect(lecture!.items.map(({ title }) => title)).toEqual(['A', 'B', 'The set {1, 2}']);
});

it('keeps whatever is typed into an item within that item, and its notes private', async () => {
  const pieces = [
    '## ',
    '# ',
    '```',
    '~~~',
    '<!--',
    '-->',
    '{#a}',
    '{step=a/b}',
    '\\',
    '> ',
    '[!speaker]',
    '---',
    'word',
    ' ',
    '$$',
    '### ',
    '===',
    '::: notes',
    ':::',
    'Note:',
    '???',
  ];
  const text = (...more: string[]) => fc.string({ unit: fc.constantFrom(...pieces, ...more) });
  const typed = fc.record({ title: text(), text: text('\n', '\n\n'), notes: text('\n', '\n\n', 'PRIVATE') });
  await fc.assert(
    fc.asyncProperty(fc.array(typed, { maxLength: 3 }), async (fields) => {
      const items = fields.map((one, i) => ({ ...newItem('slide'), ...one, id: `s${i}` }));
      const back = read(writeLecture({ ...emptyLecture('a'), items }));
      expect(back.items.map(({ id, title }) => [id, title])).toEqual(
        items.map(({ id, title }) => [id, title.trim()]),
      );
      expect(await studentsText(back)).not.toContain('PRIVATE');
    }),
    { seed: 1, numRuns: 1000 },
  );
});

describe('the students’ copy', () => {
  it.each([
    '> [!speaker]\n> one\nPRIVATE',
    '>[!Speaker] PRIVATE',
    '> [!speakr]\n> PRIVATE',
    '> [speaker] PRIVATE',
    '- point\n  > [!speaker] PRIVATE',
    '<!--\n## PRIVATE\n-->',
    '> [!speaker] ![a][b]\n\n[b]: data:image/png;base64,PRIVATE',
  ])('leaves out %j', async (note) => {
    const lecture = read(`${HEAD}## A\n\n${note}\n\nPublic`);
    expect(writeLecture(lecture)).toContain('PRIVATE');
    expect((await studentsText(lecture)).match(/PRIVATE|Public/g)).toEqual(['Public']);
  });
});

it('reads a contained lesson back as it was written', () => {
  const markdown = readFileSync('lessons/raft/log-repair.md', 'utf8');
  const lecture = { ...read(`${HEAD}## {step=own-a/nap}`), lessons: { 'own-a': markdown } };
  expect(read(writeLecture(lecture))).toEqual(lecture);
});
