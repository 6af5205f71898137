/** The main path: the steps before the task, in each lesson of the core. */
import { course as plan } from 'virtual:course';
import { glossary } from 'virtual:glossary';
import { expect, it } from 'vitest';
import { termsIn } from '../../src/app/learn/search/documents.ts';
import { meaningsIn, namesOf, termKey } from '../../src/app/parts/glossary/glossary.ts';
import { corePath, lessonsOf, lessonsOnPath } from '../../src/course/lesson/course/order.ts';
import {
  type AnyTask,
  type Block,
  keyPointsOf,
  mainSteps,
  plain,
  plainProse,
} from '../../src/course/lesson/lesson.ts';
import { stopOutlinesOf } from '../../src/course/lesson/stops.ts';
import { course } from '../release/test-support.ts';
import { budgets } from '../../src/course/lesson/budgets.ts';
import { teachingSeconds } from '../../src/course/lesson/teaching-time.ts';

const core = lessonsOnPath(corePath(plan)).map((id) => course.get(id)!);

/** What a reader sees without opening a note. */
function textOf(block: Block | AnyTask): string {
  if (block.kind === 'prose' || (block.kind === 'note' && block.note === 'key'))
    return plainProse(block.prose);
  if (block.kind === 'predict')
    return [block.question, block.why, ...block.options.map(({ text }) => text)].map(plain).join(' ');
  if (block.kind !== 'task' && block.kind !== 'challenge') return '';
  return [block.text, block.more, block.why, ...block.hints].map(plain).join(' ');
}

const mentions = (text: string, name: string) =>
  new RegExp(
    `(?<![\\w-])${name.replace(/[^\w -]/g, '\\$&')}s?(?![\\w-])`,
    /[A-Z]/.test(name) ? '' : 'i',
  ).test(text);

it('defines each term of the glossary that is jargon, no later than the stop that first uses it', () => {
  const defined = new Set<string>();
  const early = new Map<string, string>();
  for (const lesson of core) {
    const stops = mainSteps(lesson).flatMap((step) =>
      stopOutlinesOf(step, 0).map(({ blocks }) => [step.id, step.blocks.slice(...blocks)] as const),
    );
    const meant = glossary.filter(
      (entry) => entry.jargon && meaningsIn(glossary, entry.term, [lesson.protocol]).includes(entry),
    );
    for (const [place, blocks] of [...stops, ['task', [lesson.task!]] as const]) {
      for (const block of blocks)
        if (block.kind !== 'task' && textOf(block))
          for (const term of termsIn(block)) defined.add(termKey(term));
      const text = blocks.map(textOf).join(' ');
      for (const entry of meant) {
        const names = namesOf(entry);
        if (
          !early.has(entry.term) &&
          !names.some((name) => defined.has(termKey(name))) &&
          mentions(text, entry.term)
        )
          early.set(entry.term, `${lesson.id}/${place}`);
      }
    }
  }
  expect(defined.size).toBeGreaterThan(80);
  expect(Object.fromEntries(early)).toEqual({});
});

it.each(core)('$id has its cover and a key point before the task, and time for each stop', (lesson) => {
  const steps = mainSteps(lesson);
  expect(steps.some(({ isCover }) => isCover)).toBe(true);
  expect(keyPointsOf(steps)).not.toEqual([]);
  expect(lessonsOf(plan).find(({ id }) => id === lesson.id)!.steps).toBe(steps.length);
  expect(lesson.minutes + 0.5).toBeGreaterThanOrEqual(teachingSeconds(steps) / 60);
});

it('gives every article a lead of its own, which names no node', () => {
  const unfit = [...course.values()].filter(
    ({ lead = '', steps }) =>
      lead === '' ||
      /\b[SPACLMW]\d\b/.test(lead) ||
      steps[0]!.blocks.some((block) => textOf(block).includes(lead.slice(0, 60))),
  );
  expect(unfit.map(({ id }) => id)).toEqual([]);
});

it('fills each class of the semester with 40 to 90 minutes, counting the optional steps', () => {
  const minutes = plan.learningPaths
    .find(({ id }) => id === 'term')!
    .meetings.map(
      ({ lessons }) => lessons.flatMap((id) => budgets(course.get(id)!)).reduce((a, b) => a + b) / 60,
    );
  expect(minutes.filter((one) => one < 40 || one > 90)).toEqual([]);
});
