/** Properties of the bundled course as a whole. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { type Inline, type Lesson, plain, textsIn } from '../../src/course/lesson/lesson.ts';
import { choosesFigures, figuresIn, printedSteps } from '../../src/course/lesson/printed.ts';
import { lessonsOnFile } from './lessons-on-file.ts';
import { listedLessons, SPECIALIST_FILES } from './listed-lessons.ts';
import { syllabus } from './syllabus-items.ts';
import { guessScores } from '../../src/cli/question-stats.ts';

const lessons = lessonsOnFile().map(({ read }) => read());
const byId = new Map(lessons.map((lesson) => [lesson.id, lesson]));

/** Everything in the steps that a student can read. */
const studentText = ({ steps }: Pick<Lesson, 'steps'>) =>
  steps.flatMap(({ blocks }) =>
    blocks.flatMap((block): readonly (readonly Inline[])[] => {
      if (block.kind === 'predict')
        return [
          block.question,
          block.why,
          ...block.options.flatMap(({ text, because = [] }) => [text, because]),
        ];
      return block.kind === 'prose' || (block.kind === 'note' && block.note !== 'speaker')
        ? textsIn(block.prose)
        : [];
    }),
  );

const pieces = (text: readonly Inline[]): readonly Inline[] =>
  text.flatMap((piece) => (typeof piece.text === 'string' ? [piece] : [piece, ...pieces(piece.text)]));

const isAboutReasons = ({ strategy }: { strategy: string }) => strategy.endsWith('a reason');

it('gives all options of a question a reason, or none', () => {
  expect(
    guessScores(lessons)
      .filter(isAboutReasons)
      .map(({ questions }) => questions),
  ).toEqual([0, 0]);
});

it.each(guessScores(lessons).filter((one) => !isAboutReasons(one)))(
  'guessing "$strategy" beats chance by at most eight points',
  ({ questions, score, chance }) => {
    expect(questions).toBeGreaterThan(20);
    expect(score - chance).toBeLessThanOrEqual(8);
  },
);

const terms = parse(readFileSync('lessons/terms.yaml', 'utf8')) as Record<string, string[]>;

it.each(Object.entries(terms))('%s defines its core terms', (id, wanted) => {
  const defined = studentText(byId.get(id)!)
    .flatMap(pieces)
    .flatMap((piece) => (piece.kind === 'term' ? [piece.term.toLowerCase(), piece.text.toLowerCase()] : []));
  expect(wanted.filter((term) => !defined.some((one) => one.includes(term.toLowerCase())))).toEqual([]);
});

it('uses standard terms rather than invented ones', () => {
  const invented =
    /\b(patience|signs? of life|whoever|liars?|mend(s|ed)?|bears?|two faces|in pencil|envelopes?|under way)\b/i;
  const found = lessons.flatMap((lesson) =>
    [
      lesson.title,
      ...lesson.objectives,
      ...lesson.steps.map(({ title }) => title),
      ...lesson.steps.flatMap(({ headlines = [] }) => headlines.map(plain)),
      ...studentText(lesson).map(plain),
    ]
      .filter((text) => invented.test(text))
      .map((text) => `${lesson.id}: ${text}`),
  );
  expect(found).toEqual([]);
});

it('links only to lessons and steps that exist', () => {
  const links = lessons
    .flatMap(studentText)
    .flatMap(pieces)
    .flatMap((piece) => (piece.kind === 'link' && piece.href.startsWith('#/lesson/') ? [piece.href] : []));
  expect(links.length).toBeGreaterThan(0);
  const isBroken = (href: string) => {
    const [, , id, step] = href.split('?')[0]!.split('/');
    // Without `stop`, a link to a step counts as one from an earlier release, and may open that release's run.
    if (step !== undefined && !href.includes('stop=')) return true;
    return !byId.get(id!)?.steps.some((one) => step === undefined || one.id === step);
  };
  expect(links.filter(isBroken)).toEqual([]);
});

const { meetings } = (
  parse(readFileSync('lessons/learning-paths.yaml', 'utf8')) as { meetings: { lessons: string[] }[] }[]
)[0]!;
const core = meetings.flatMap((meeting) => meeting.lessons).map((id) => byId.get(id)!);

const listed = listedLessons().map(({ read }) => read());

it('names only existing lessons as specialist ones', () => {
  expect(listed.length + SPECIALIST_FILES.length).toBe(lessons.length);
});

it.each(listed.filter((lesson) => !core.includes(lesson)))('$id lets the reader make a move', ({ id }) => {
  expect(readFileSync(lessonsOnFile().find((one) => one.id === id)!.file, 'utf8')).toMatch(
    /^(=> )?your move/m,
  );
});

it('teaches every item of the syllabus in the text of a listed lesson', () => {
  const letters = (text: string) => text.replace(/[^\p{L}\d]/gu, '').toLowerCase();
  const untaught = syllabus.filter(({ id, step, quotation }) => {
    const lesson = listed.find((one) => one.teaches.includes(id) && step.startsWith(`${one.id}/`));
    const steps = lesson?.steps.filter((one) => step === `${lesson.id}/${one.id}`) ?? [];
    return !quotation || !letters(studentText({ steps }).map(plain).join()).includes(letters(quotation));
  });
  expect(untaught.map(({ id, step, quotation }) => `${id} ${step}: ${quotation}`)).toEqual([]);
});

it.each(listed)('$id has a short headline at every stop', ({ steps }) => {
  const unfit = steps.flatMap(({ id, stops, headlines }) =>
    stops!.flatMap((stop, i) => {
      const words = plain(headlines?.[i] ?? []).match(/\S*\w\S*/g)?.length ?? 0;
      // A theorem or a definition, whose name is bold, needs room for its conditions.
      const limit = headlines?.[i]?.some(({ kind }) => kind === 'strong') ? 24 : 16;
      return words === 0 || words > limit ? `${id}/${stop}: ${words} words` : [];
    }),
  );
  expect(unfit).toEqual([]);
});

it.each(guessScores(core).filter(({ strategy }) => /^(always|never) /.test(strategy)))(
  'in the core, guessing "$strategy" beats chance by at most twelve points',
  ({ score, chance }) => expect(score - chance).toBeLessThanOrEqual(12),
);

it.each(listed)(
  '$id chooses the figures of its article and its cover, and lists questions for search',
  ({ steps }) => {
    expect(choosesFigures(steps)).toBe(true);
    expect(figuresIn(printedSteps({ steps }).filter((_, i) => steps[i]!.isCover)).length).toBeGreaterThan(0);
    expect(steps.filter(({ answers }) => answers).length).toBeGreaterThan(steps.length / 2);
  },
);

it('never asks the reader of a still picture to click', () => {
  const found = lessons.flatMap((lesson) =>
    [...studentText(lesson).map(plain), ...figuresIn(printedSteps(lesson)).map(({ caption }) => caption)]
      // A question may ask to select some of its options.
      .filter((text) =>
        /\b(click|tap|drag)\b|\bselect (?!all|every)/i.test(
          text.replace(/\b(it|to|may|can|must) select\b/gi, ''),
        ),
      )
      .map((text) => `${lesson.id}: ${text}`),
  );
  expect(found).toEqual([]);
});
