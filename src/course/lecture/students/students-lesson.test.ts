/** A students' copy shows exactly what the original shows. What it leaves out is tested with markers, in each kind of export. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { demosOnFile } from '../../../../tools/demos/demos-on-file.ts';
import { demoMarkdown } from '../../../features/editor/demo-markdown.ts';
import { fingerprint } from '../../../engine/fingerprint.ts';
import { filesBelow } from '../../../node/files/paths.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { type Block, type Lesson, plainProse } from '../../lesson/lesson.ts';
import { passageStopsOf } from '../../lesson/passage-stops.ts';
import { checkLesson } from '../../lesson/read.ts';
import { widened } from '../passage.ts';
import { writeStudentsLesson } from './students-lesson.ts';
import { readWithSource } from '../../../stored/lessons/for-students.ts';

const FILES = ['lessons', 'src/features/editor/gallery'].flatMap((folder) =>
  filesBelow(folder)
    .filter((name) => name.endsWith('.md') && !name.endsWith('README.md'))
    .map((name) => `${folder}/${name}`),
);

const withoutPositions = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value, (key, one: unknown) =>
      ['line', 'column', 'endLine', 'cases'].includes(key) ? undefined : one,
    ),
  );

/** Neighboring passages may be joined, and an id may be written in another place. */
const contentOf = (blocks: readonly Block[]) =>
  blocks.flatMap((block): readonly unknown[] => {
    if (block.kind === 'prose') return block.prose.map((passage) => ({ ...passage, id: undefined }));
    if (block.kind === 'note' ? block.note === 'speaker' : block.kind === 'do' && block.lines.length === 0)
      return [];
    return [block.kind === 'predict' ? block : { ...block, id: undefined }];
  });

async function shownIn(lesson: Lesson, places?: ReadonlySet<string>) {
  const beside = lesson.beside && (await protocolCalled(lesson.beside.protocol));
  const { problems, stops, branch } = checkLesson(lesson, (await protocolCalled(lesson.protocol))!, beside);
  expect(problems).toEqual([]);
  return withoutPositions(
    passageStopsOf(lesson).flatMap(({ place, step, stopNumber, blocks, isOpen }, i) => {
      const { title, show, focus, fig, viewpoint, hidden, headlines, ...rest } = lesson.steps[step]!;
      const worlds = [stops[i]!.from, stops[i]!.to].map((at) => fingerprint(branch.moments[at]!.world));
      const content = contentOf(rest.blocks.slice(...blocks));
      const headline = headlines?.[stopNumber] ?? [];
      return places?.has(place) === false
        ? []
        : { place, title, show, focus, fig, viewpoint, hidden, headline, isOpen, worlds, content };
    }),
  );
}

async function expectFaithfulCopies(markdown: string, numRuns: number) {
  const read = await readWithSource(markdown);
  const { lesson } = read;
  const { lesson: whole } = await readWithSource(writeStudentsLesson(read));
  expect(withoutPositions({ ...whole, steps: [] })).toEqual(withoutPositions({ ...lesson, steps: [] }));
  expect(await shownIn(whole)).toEqual(await shownIn(lesson));

  const stops = passageStopsOf(lesson);
  const ranges = fc.array(fc.tuple(fc.nat(stops.length - 1), fc.nat(2)), { minLength: 1, maxLength: 3 });
  for (const chosen of fc.sample(fc.noBias(ranges), { seed: stops.length, numRuns })) {
    const kept = chosen.flatMap(([start, more]) => {
      const [first, last] = widened(stops, [start, Math.min(start + more, stops.length - 1)]);
      return stops.slice(first, last + 1);
    });
    const places = new Set(kept.map(({ place }) => place));
    const { lesson: copy } = await readWithSource(writeStudentsLesson(read, places));
    expect(await shownIn(copy, places), [...places].join()).toEqual(await shownIn(lesson, places));
    const others = passageStopsOf(copy)
      .filter(({ place }) => !places.has(place))
      .flatMap(({ step, blocks }) => copy.steps[step]!.blocks.slice(...blocks))
      .filter(({ kind }) => kind !== 'do' && kind !== 'given')
      .map((block) => (block.kind === 'prose' ? plainProse(block.prose) : block.kind));
    expect(others.filter((one) => one !== 'Omitted from this copy.')).toEqual([]);
  }
}

it('copies a lesson with challenges, questions and figures', () =>
  expectFaithfulCopies(readFileSync('lessons/raft/log-repair.md', 'utf8'), 3));

describe('copies', { tags: 'slow' }, () => {
  it.each(FILES)('%s', (file) => expectFaithfulCopies(readFileSync(file, 'utf8'), 6));

  it.each(demosOnFile())('the demonstration $id', (demo) => {
    const source = FILES.map((file) => readFileSync(file, 'utf8')).find((text) =>
      text.includes(`\nid: ${demo.source}\n`),
    )!;
    return expectFaithfulCopies(demoMarkdown(demo, source), 6);
  });
});
