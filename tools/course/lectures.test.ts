import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { DEFAULT_SECONDS, isFromLesson, type LectureItem } from '../../src/course/lecture/lecture.ts';
import { parseLecture } from '../../src/course/lecture/parse.ts';
import { type Inline, plain, type Step, textsIn } from '../../src/course/lesson/lesson.ts';
import { isKindId, problemKinds } from '../../src/course/practice/catalog.ts';
import { generateProblem } from '../../src/course/practice/generate.ts';
import { allProtocols } from '../../src/protocols/index.ts';
import { demosOnFile } from '../demos/demos-on-file.ts';
import { lessonsOnFile } from './lessons-on-file.ts';

const protocols = await allProtocols();
const steps = new Map(
  lessonsOnFile().flatMap(({ read }) => {
    const { id, protocol, steps: all } = read();
    return all.map((step): [string, Step & { protocol: string }] => [
      `${id}/${step.id}`,
      { ...step, protocol },
    ]);
  }),
);

const demos = new Map(demosOnFile().map(({ id, lesson }) => [id, { ...lesson, time: 60 * lesson.minutes }]));
const sourceOf = (target: string) => steps.get(target) ?? demos.get(target);

type Entry = { term: string; in?: string[]; also?: string[]; forms?: string[]; jargon?: true };
const jargon = Object.values(parse(readFileSync('lessons/glossary.yaml', 'utf8')) as Record<string, Entry[]>)
  .flat()
  .filter((entry) => entry.jargon);
const anyOf = (names: readonly string[], flags: string) =>
  new RegExp(
    `(?<![\\w-])(${names.map((name) => name.replace(/[()+]/g, '\\$&')).join('|')})s?(?![\\w-])`,
    flags,
  );

const markdownOf = (text: readonly Inline[]) =>
  text
    .map((piece) =>
      piece.kind === 'term' || piece.kind === 'strong' ? `**${plain([piece])}**` : plain([piece]),
    )
    .join('');

const projectedStep = ({ title, blocks, headlines = [] }: Step) => [
  title,
  ...headlines.map(markdownOf),
  ...blocks
    .flatMap((block) => {
      if (block.kind === 'predict')
        return [block.question, ...block.options.map(({ text }) => text), block.why];
      return block.kind === 'prose' || (block.kind === 'note' && block.note === 'key')
        ? textsIn(block.prose)
        : [];
    })
    .map(markdownOf),
];

/** What the item projects or has the lecturer say, with the terms that it defines in bold. */
function projected({ kind, target, title, text }: LectureItem): readonly string[] {
  const [topic = '', seed] = target.split('/');
  if (kind === 'step') return [title, text, ...projectedStep(steps.get(target)!)];
  if (kind === 'demo') return [title, text, ...demos.get(target)!.steps.flatMap(projectedStep)];
  if (!isKindId(topic)) return [title, text];
  const { statement, parts, solution } = generateProblem(
    topic,
    Number(seed),
    protocols[problemKinds[topic].protocol]!,
  );
  return [text, statement, ...parts.map(({ prompt }) => prompt), ...solution.steps.flatMap(projectedStep)];
}

describe.each(readdirSync('lectures').filter((name) => name.endsWith('.md')))(
  'the ready-made lecture %s',
  (file) => {
    const { items } = parseLecture(readFileSync(`lectures/${file}`, 'utf8')).lecture!;

    it('fills its time', () => {
      const total = items.reduce(
        (sum, { seconds, target, kind }) =>
          sum + (seconds ?? sourceOf(target)?.time ?? DEFAULT_SECONDS[kind]),
        0,
      );
      expect(total / 60).toBe(file.includes('talk') ? 45 : 90);
    });

    it('has speaker notes on every slide, lab moment and problem', () => {
      const silent = items.filter(({ notes, kind }) => !notes && !isFromLesson(kind));
      expect(silent.map(({ id }) => id)).toEqual([]);
    });

    it('defines each piece of the glossary’s jargon no later than the item that first uses it', () => {
      const texts = items.map((item) => projected(item).join('\n'));
      const taught = items.map(({ target }) => sourceOf(target)?.protocol);
      const early = jargon
        .filter((entry) => entry.in?.some((id) => taught.includes(id)) ?? true)
        .flatMap(({ term, also = [], forms = [] }) => {
          const used = texts.findIndex((text) => anyOf([term], /[A-Z]/.test(term) ? '' : 'i').test(text));
          const defined =
            texts
              .slice(0, used + 1)
              .join('\n')
              .match(/\*\*.+?\*\*/g)
              ?.join() ?? '';
          return used < 0 || anyOf([term, ...also, ...forms], 'i').test(defined)
            ? []
            : [`${term} in ${items[used]!.id}`];
        });
      expect(early).toEqual([]);
    });
  },
);
