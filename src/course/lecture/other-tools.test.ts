/** Lectures written with the habits of Pandoc, reveal.js, remark, Marp, Slidev and Beamer. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { studentsText } from '../../../tools/testing/students-text.ts';
import { unattachedImages } from '../lesson/files/image-data.ts';
import { parseLesson } from '../lesson/parser/parse.ts';
import { plainProse } from '../lesson/rich-text.ts';
import { emptyLecture, type Lecture, newItem } from './lecture.ts';
import { parseLecture } from './parse.ts';
import { splitNotes } from './private-notes.ts';
import { readSlideText } from './slide-text.ts';
import { writeLecture } from './write.ts';
import { studentsLesson } from '../../stored/lessons/for-students.ts';

const HEAD = '---\nlecture: 1\n---\n';
const PNG =
  'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';

const read = (body: string): Lecture => parseLecture(HEAD + body).lecture!;
const outline = ({ items }: Lecture) =>
  items.map(({ title, target, text }) => [title, target, text].join('|'));
const shown = (text: string) => readSlideText(text, emptyLecture('a'));

const NOTES = [
  '::: notes\nPRIVATE\n\nPRIVATE\n:::',
  ':::: {.notes}\n::: inner\nPRIVATE\n:::\nPRIVATE\n::::',
  ':::Notes PRIVATE :::',
  ':::\u00a0notes\nPRIVATE',
  'Note:\nPRIVATE\n\n- PRIVATE',
  'NOTES:\n```sh\n# PRIVATE\n---\n```\nPRIVATE',
  '???\nPRIVATE <!-- PRIVATE\n## PRIVATE\n--> PRIVATE',
  '<!--\nPRIVATE\n\n---\nPRIVATE\n-->',
  '<aside class="notes">\nPRIVATE\n</aside>',
  '<aside class="notes">PRIVATE</aside><aside class="notes">PRIVATE</aside>',
  '\\note{PRIVATE {x}\nPRIVATE}',
];

describe('a speaker note', () => {
  const inSlides = [...NOTES, 'Note: PRIVATE\nPRIVATE', '::: notes\n## PRIVATE\n---\nPRIVATE\n:::'];

  it.each(inSlides)('written as %j stays private and within its slide', async (note) => {
    for (const next of ['\n\n## B\n', '\n---\n## B\n', '\n\n---\n\n### B\n', '\n\nB\n=====\n']) {
      const lecture = read(`## A\nOne\n${note}${next}Two`);
      expect(outline(lecture), next).toEqual(['A||One', 'B||Two']);
      expect(lecture.items[0]!.notes.match(/PRIVATE/g)).toEqual(note.match(/PRIVATE/g));
      expect(outline(parseLecture(writeLecture(lecture)).lecture!)).toEqual(outline(lecture));
      expect(await studentsText(lecture)).not.toContain('PRIVATE');
    }
  });

  it.each(inSlides)('written as %j stays private in the text of a stored slide', async (note) => {
    const text = `One\n\n${note}`;
    expect(splitNotes(text).text).toBe('One');
    expect(
      await studentsText({ ...emptyLecture('a'), items: [{ ...newItem('slide'), text }] }),
    ).not.toContain('PRIVATE');
  });

  it.each(NOTES)('written as %j is private in a lesson, whose actions still run', async (note) => {
    const markdown = `---\nprotocol: raft\n---\n## A\nOne\n\n${note}\n=> crash S1\n\n> [!key] Two\n\n## B\nThree\n`;
    const summary = (text: string) => {
      const parsed = parseLesson(text);
      if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
      const blocks = parsed.lesson.steps.flatMap((step) => step.blocks);
      return blocks.flatMap((block) =>
        block.kind === 'note' && block.note === 'speaker'
          ? []
          : 'prose' in block
            ? plainProse(block.prose)
            : block.kind,
      );
    };
    const copy = await studentsLesson(markdown);
    expect(copy).not.toContain('PRIVATE');
    for (const text of [markdown, copy]) expect(summary(text)).toEqual(['One', 'do', 'Two', 'Three']);
  });

  it('leaves the lessons and images at the end of a file alone', () => {
    const lecture = read(
      `## ![x][a] {step=own-a/b}\nNote:\nPRIVATE\n\n[a]: ${PNG}\n\n\`\`\`\`lesson own-a\n## B\nNote:\nC\n\`\`\`\``,
    );
    expect(lecture).toMatchObject({ definitions: { a: PNG }, lessons: { 'own-a': '## B\nNote:\nC\n' } });
  });

  it('is not found in code, or where the text continues after it', () => {
    const text = '```\nNote:\n::: notes\n```\n`\\note{a}` and **Note:** this???';
    expect(outline(read(`## A\n${text}`))).toEqual([`A||${text}`]);
    expect(outline(read('## A\n::: notes\nx\n:::\nOne <aside class="notes">x</aside>two'))).toEqual([
      'A||One two',
    ]);
  });

  it('is pointed out if it may be an ordinary sentence', () => {
    expect(parseLecture(`${HEAD}## A\nNote: a majority is three.`).notices).toMatchObject([{ line: 5 }]);
    for (const note of ['Note: a majority is three.', 'Note:\nA majority is three.'])
      expect(parseLesson(`---\nprotocol: raft\n---\n## A\nOne\n\n${note}`).notices).toMatchObject([
        { line: 7 },
      ]);
  });
});

it.each([
  ['## A\nOne\n\n---\n\nTwo\n\n***\n\n## C\n\n---\n', ['A||One', '||Two', 'C||']],
  ['One.\n---\n- Two\n---\nThree', ['||One.', '||- Two', '||Three']],
  ['A\n===\nOne\n\nB {step=a/b}\n-----\nTwo', ['A||One', 'B|a/b|Two']],
  ['## A\n\n---\nlayout: center\n---\n\n# B', ['A||', 'B||']],
  ['## A\n{step=a/b}\nOne', ['A|a/b|One']],
  ['## A\nOne\n\n{step=a/b}\n{practice=c/1}', ['A||One', '|a/b|', '|c/1|']],
  ['## A\n### B {step=a/b}\n### C\n{step=a/c}\n### D', ['A||', 'B|a/b|', 'C|a/c|### D']],
  ['## A\n| a | b |\n|---|---|\n```\n---\n```', ['A||| a | b |\n|---|---|\n```\n---\n```']],
])('finds the items in %j', (body, items) => {
  expect(parseLecture(HEAD + body).problems).toEqual([]);
  expect(outline(read(body))).toEqual(items);
});

it('names a line that may be a title or the end of a slide', () => {
  const { lecture, notices } = parseLecture(`${HEAD}## A\n\nB\n---\nTwo`);
  expect([outline(lecture!), notices]).toMatchObject([['A||', 'B||Two'], [{ line: 6 }]]);
});

it('gives a note after a rule to the slide that follows', () => {
  expect(read('## A\n\n---\n<!-- x -->\n## B').items.map(({ notes }) => notes)).toEqual(['', 'x']);
});

it.each([
  ['2min', 120],
  ['1:30', 90],
  ['1:00:00', 3600],
  ['1m30s', 90],
  ['"1.5 minutes"', 90],
  ['45sec', 45],
  ['5', undefined],
  ['1:75', undefined],
])('reads time=%s', (time, seconds) => {
  const { lecture, problems } = parseLecture(`${HEAD}## A {#a}\n{time=${time}}`);
  expect([lecture!.items[0]!.id, lecture!.items[0]!.seconds]).toEqual(['a', seconds]);
  expect(problems.map(({ line }) => line)).toEqual(seconds ? [] : [5]);
  const parsed = parseLesson(`---\nprotocol: raft\n---\n## A {time=${time}}\nOne`);
  expect(parsed.ok ? parsed.lesson.steps[0]!.time : undefined).toBe(seconds);
});

it('keeps the author and the date', () => {
  const { lecture, problems } = parseLecture(
    '---\nlecture: 1\nauthor: [Ada, Bob]\ndate: 2026-10-01\n---\n## A',
  );
  expect(problems).toEqual([]);
  expect(parseLecture(writeLecture(lecture!)).lecture).toMatchObject({
    author: 'Ada, Bob',
    date: '2026-10-01',
  });
});

it.each([
  ['$5 for \\( n \\) and `\\(n\\)`', '$5 for $n$ and `\\(n\\)`'],
  ['\\(n\\) nodes', '$n$ nodes'],
  ['\\[\nn\n\\]', '$$\nn\n$$'],
  ['\\[n\\]', '$$n$$'],
  [`<img width=9 alt='A dot' src="${PNG}"/>`, `![A dot](${PNG})`],
])('shows %j like its Markdown', (written, markdown) => {
  expect(shown(markdown)).toMatchObject({ problems: [], notices: [] });
  expect(shown(written)).toEqual(shown(markdown));
});

it.each(['<b>a</b>', '::: columns', 'See {step=a/b} here', '\\(a', '***'])('names the line of %j', (text) => {
  expect(shown(`One\n\n${text}`).notices).toMatchObject([{ line: 3, hint: expect.any(String) as string }]);
});

it.each(['```predict\nQ\n- [x] Two\n```', '> ~~~Predict pick=one\n> - [x] Two\n> ~~~'])(
  'hides the question %j below a step, which cannot ask it',
  async (block) => {
    const text = `One\n\n${block}`;
    expect(shown(text)).toMatchObject({ prose: shown('One').prose, notices: [{ line: 3 }] });
    const lecture = read(`## {step=five-servers/crash}\n${text}`);
    expect(writeLecture(lecture)).toContain('[x] Two');
    expect(await studentsText(lecture)).not.toContain('Two');
  },
);

it('reads a file that mixes these habits', async () => {
  const file = readFileSync('e2e/fixtures/lectures/other-slide-habits.md', 'utf8');
  expect(unattachedImages(file)).toEqual(['a.png']);
  const { lecture, problems } = parseLecture(`${file}\n[a.png]: ${PNG}`);
  const slides = lecture!.items.map(({ text }) => readSlideText(text, lecture!));
  expect([problems, ...slides.map((slide) => slide.problems)].flat()).toEqual([]);
  expect(slides.map(({ prose }) => plainProse(prose).trim())).toEqual([
    'First slide.',
    'Second slide.',
    'Visible text.',
    'Any two of n = 2f + 1 servers. Alice has $100 and Bob $50.',
    '',
    '',
  ]);
  expect(lecture!.items.at(-1)).toMatchObject({
    title: 'A step on the next line',
    target: 'raft-log-repair/nap',
  });
  expect(await studentsText(lecture!)).toContain(PNG);
  expect(await studentsText(lecture!)).not.toMatch(/on the exam/);
});
