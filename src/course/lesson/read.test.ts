import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readLessonFile } from './files/file.ts';
import { imageDefinition } from './files/image-data.ts';
import type { Lesson } from './lesson.ts';
import { limits } from './limits.ts';
import { problemLine } from './problem.ts';
import { withNodesRenamed } from './playback/rename-nodes.ts';
import { plainProse, type Prose } from './rich-text.ts';
import { meaningOf, writeIds } from './ids/write-ids.ts';
import { restoreLessonFile } from '../../stored/lessons/restore-lesson.ts';

const fixture = (name: string): Buffer => readFileSync(`e2e/fixtures/lessons/${name}`);
const dataUrl = (padding: Buffer = Buffer.of()): string =>
  `data:image/png;base64,${Buffer.concat([fixture('quorum.png'), padding]).toString('base64')}`;

async function lessonOf(text: string): Promise<Lesson> {
  const parsed = await restoreLessonFile(text);
  if (!parsed.ok) throw new Error(parsed.problems.map((problem) => problemLine('f', problem)).join('\n'));
  return parsed.lesson;
}
const proseOf = async (body: string): Promise<Prose> =>
  (await lessonOf(`## Step\n${body}`)).steps[0]!.blocks.flatMap((block) =>
    block.kind === 'prose' ? block.prose : [],
  );

describe('damaged text', { tags: 'slow' }, () => {
  const sentence = fc.constantFrom(
    'S1 asks for votes, and gets them.',
    'Is the café’s “leader” up – or not?',
    'It costs $5 and `a => b` costs $10.',
    'We need $n \\ge 2f+1$ servers:',
  );
  const action = fc.constantFrom(
    'elect S1 with S2 S3',
    'settle',
    'cut S1 -> S2',
    'heal S1 - S2',
    'write "a b" to S1',
    'partition S1 | S2 S3',
    'submit X? to S1',
  );
  const stop = fc
    .tuple(sentence, fc.array(action, { minLength: 1, maxLength: 3 }))
    .map(([text, actions]) => [text, ...actions].join('\n=> '));
  const block = fc.oneof(
    stop,
    fc.constantFrom(
      '- one\n- two',
      '> [!speaker]\n> Wait.',
      '```do\ncut S2 -> S3\n```',
      '```predict\nWho?\n- [x] S1 := S1 is leader\n- [ ] Nobody\nWhy: Votes.\n```',
    ),
  );
  const lessons = fc
    .array(fc.array(block, { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: 3 })
    .map((steps) =>
      [
        '---\ntitle: "Week 3: Raft"\nprotocol: raft\ncluster:\n  latency: 10-20ms\n---',
        ...steps.flatMap((blocks, i) => [`## Step ${i} {fig="A figure."}`, ...blocks]),
      ].join('\n\n'),
    );
  const substitutions: readonly (readonly [RegExp, string])[] = [
    [/^=>/gm, '⇒'],
    [/^=>/gm, '\uf0e8'],
    [/^=>/gm, '→'],
    [/^=>/gm, '=&gt;'],
    [/^=>/gm, '\t=>'],
    [/^=>/gm, '\u200f=>'],
    [/ ->/g, ' →'],
    [/ ->/g, ' –>'],
    [/ - /g, ' – '],
    [/10-20/g, '10–20'],
    [/^---$/gm, '—'],
    [/"(Week.*)"/g, '$1'],
    [/"(.*?)"/g, '“$1”'],
    [/"(.*?)"/g, '„$1“'],
    [/protocol: raft/g, 'Protocol: Raft'],
    [/settle/g, 'Settle'],
    [/```do/g, '```Do'],
    [/^## /gm, '##'],
    [/^- /gm, '•\t'],
    [/^ {2}/gm, '\t'],
    [/^(##|=>|-|>|title:) /gm, '$1\u00a0'],
    [/\[ \]/g, '[\u00a0]'],
    [/\n\n/g, '\n\n<!-- ## Old\n=> crash S1 -->\n\n'],
    [/\n\n/g, '\n\u00a0\n'],
    [/Step /g, 'Step\u00a0'],
    [/^##.*/gm, '\u001b[32m$&\u001b[0m'],
    [/$/gm, '  '],
    [/é/g, 'e\u0301'],
    [/\b(?=[A-Z])/g, '\u200b'],
    [/\n/g, '\r\n'],
  ];
  const expectSame = async (damaged: string, clean: string): Promise<void> => {
    expect(JSON.parse(meaningOf(await lessonOf(damaged)))).toEqual(
      JSON.parse(meaningOf(await lessonOf(clean))),
    );
  };

  it('reads like the original after any combination of word processor substitutions', async () => {
    await fc.assert(
      fc.asyncProperty(lessons, fc.subarray([...substitutions]), (clean, chosen) =>
        expectSame(
          chosen.reduce((text, [from, to]) => text.replace(from, to), clean),
          clean,
        ),
      ),
      { seed: 1, numRuns: 100 },
    );
  });

  it('reads like the original after paragraphs are rewrapped', async () => {
    await fc.assert(
      fc.asyncProperty(stop, fc.integer({ min: 50, max: 120 }), (clean, width) =>
        expectSame(
          `## A\n${clean.replaceAll('\n', ' ').replace(new RegExp(`(.{1,${width}})( |$)`, 'g'), '$1\n')}`,
          `## A\n${clean}`,
        ),
      ),
      { seed: 2, numRuns: 150 },
    );
  });

  it('yields a lesson or located errors after arbitrary insertions', async () => {
    const scrap = fc.oneof(
      fc.string({ unit: 'binary' }),
      fc.constantFrom('\n```', '$', '\n$$\n', '<!--', '-->', '=>', '![', '\n|-|\n', '{#', '\n> '),
    );
    await fc.assert(
      fc.asyncProperty(lessons, fc.array(fc.tuple(fc.nat(), scrap)), async (clean, edits) => {
        const text = edits.reduce(
          (all, [at, piece]) => all.slice(0, at % all.length) + piece + all.slice(at % all.length),
          clean,
        );
        const parsed = await restoreLessonFile(text);
        expect(parsed.ok || parsed.problems.length > 0).toBe(true);
        for (const { line, message } of parsed.ok ? [] : parsed.problems) {
          expect(message).not.toContain('cannot be read');
          expect(line).toBeGreaterThan(0);
        }
      }),
      { seed: 3, numRuns: 100 },
    );
  });

  it.each(['arrow-action', 'nbsp-heading', 'prettier-wrap', 'smart-quotes', 'utf16'])(
    'reads %s.md like the reference',
    async (name) => {
      const read = await readLessonFile(
        new File([new Uint8Array(fixture(`${name}.md`))], name),
        () => undefined,
      );
      await expectSame(read.ok ? read.text : read.why, fixture('reference.md').toString());
    },
  );

  it.each([
    ['```predcit\nQ?\n```', 'did you mean "predict"'],
    ['```chalenge\nBreak it.\n:= S1 is down\n=> crash S1\n```', 'did you mean "challenge"'],
    ['```quiz\nQ?\n- [x] A\n```', 'unknown block "quiz"'],
    ['```\nelect S1\n```', 'has no name'],
    ['‘’’do\nelect S1\n‘’’', 'three backticks'],
    ['```js\nx\n\n## Next', 'never closed'],
    ['```js\nx\n```do\nsettle\n```', 'not closed before'],
    ['$$\nx\n\n## Next\nA.', 'not closed before'],
    ['> ```do\n> settle\n> ```', 'inside a list or quote'],
    ['> [!key] A. => crash S1', 'does not run'],
    ['[!speaker] Secret.', 'not in a quote'],
    ['> A.\n> [!speaker] Secret.', 'a note cannot'],
    ['Next {#next time=2m}', 'outside a heading'],
    ['<!-- a\n=> cut S1 → S2', 'not closed'],
    ['<h2>Next</h2>', 'HTML is not supported'],
    ['![a](https://example.org/a.png)', 'not loaded from'],
    ['![a](data:image/png;base64,AAAA)', 'is damaged'],
    ['[a][b]\n\n[b]: javascript:x', 'cannot link'],
  ])('rejects %j with its line and a remedy', async (body, message) => {
    await expect(proseOf(body)).rejects.toThrow(new RegExp(`^f:2:(?=.*${message}).*hint: `));
  });

  it.each([
    'crash S1',
    '⇒ Raft is safe.',
    'A majority => progress.',
    '#Next',
    'A. ## Next',
    '$\\nope$',
    '![a](my image.png)',
    '| a | b | |---|---|',
  ])('keeps %j as text, with a warning', async (body) => {
    expect(await restoreLessonFile(`## Step\n${body}`)).toMatchObject({ ok: true, notices: [{ line: 2 }] });
    expect(plainProse(await proseOf(body))).toBe(body);
  });

  it('refuses a 30 MB file without reading it', async () => {
    const file = { name: 'a.md', size: 30_000_000, arrayBuffer: () => expect.unreachable() };
    expect(JSON.stringify(await readLessonFile(file, () => undefined))).toContain(
      'a.md is 30 MB, and the limit is 8 MB',
    );
  });
});

describe('Markdown', () => {
  it.each([
    '$5 and $10',
    '$5-$10',
    '5$, 10$',
    'Prepare<n>',
    '<PREPARE, v, n>',
    '<view:3>',
    '<p>',
    '~5 or ~6',
    'S1 → S2',
    '#1 wins',
    'è vero',
    'a <=> b',
  ])('keeps %j as text, without a warning', async (text) => {
    expect(await proseOf(text)).toMatchObject([{ text: [{ kind: 'text', text }] }]);
    expect((await restoreLessonFile(`## Step\n${text}`)).notices).toEqual([]);
  });

  it.each([
    [
      '$5 *or* $\\{a\\}$',
      {
        text: [
          { text: '$5 ' },
          { kind: 'emphasis' },
          { text: ' ' },
          { kind: 'math', text: '\\{a\\}', display: false },
        ],
      },
    ],
    ['$$ x $$', { text: [{ kind: 'math', display: true }] }],
    ['\\=> crash S1', { text: [{ text: '=> crash S1' }] }],
    ['A <!-- b --> `<!-- c -->`', { text: [{ text: 'A ' }, { text: '<!-- c -->' }] }],
    ['```go\n=> crash S1\n## “a” <!--\n```', { kind: 'code', code: '=> crash S1\n## “a” <!--' }],
    ['3. a\n   - b', { start: 3, nested: [[{ items: [[{ text: 'b' }]] }]] }],
    ['a | b\n-------------|--:\n1 | 2', { kind: 'table', align: [null, 'right'] }],
    ['> a\n\n{#q}', { kind: 'quote', id: 'q' }],
    ['https://example.org', { text: [{ href: 'https://example.org' }] }],
    ['S1 می\u200cرود', { text: [{ kind: 'rtl', text: [{ text: 'S1 می\u200cرود' }] }] }],
  ])('parses %j', async (body, passage) => {
    expect(await proseOf(body)).toMatchObject([passage]);
  });

  it('counts images against their own limits, once per use', async () => {
    const src = dataUrl(Buffer.alloc(1_900_000));
    expect(await proseOf(`![a](${src})`)).toMatchObject([
      { text: [{ kind: 'image', width: 480, height: 240 }] },
    ]);
    await expect(proseOf(`${'![a][b] '.repeat(4)}${imageDefinition('b', src)}`)).rejects.toThrow(
      'images exceed 8 MB',
    );
    await expect(proseOf(`![a](${dataUrl(Buffer.alloc(limits.imageBytes))})`)).rejects.toThrow(
      'larger than 2 MB',
    );
  });

  it('leaves image data alone when nodes are renamed', async () => {
    const src = `${dataUrl().slice(0, -4)}+S1/`;
    const lesson = withNodesRenamed(
      await lessonOf(`## A\n\`\`\`predict\n![S1][i]\n- a\n- b\n\`\`\`${imageDefinition('i', src)}`),
      new Map([['S1', 'S2']]),
    );
    expect(lesson.steps[0]!.blocks).toMatchObject([{ question: [{ text: 'S2', src }] }]);
  });

  it('refuses to add ids where they would become part of an action', async () => {
    expect(await writeIds('## A\nS1 fails. => submit x to S1', lessonOf)).toMatchObject({ ok: false });
  });
});
