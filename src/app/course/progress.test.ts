import { beforeEach, describe, expect, it } from 'vitest';
import { stubLocalStorage } from '../../../tools/testing/local-storage.ts';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { allProgress, noteProgress, placeIn, storedProgress } from './progress.ts';

const lesson = sampleLesson();

beforeEach(() => void stubLocalStorage());

it('resumes at the last place, but remembers the furthest step', () => {
  for (const step of [0, 1, 2]) noteProgress(lesson, step, 'far', false);
  noteProgress(lesson, 1, 'near', false);
  expect([placeIn('sample'), allProgress().sample]).toMatchObject([
    'near',
    { furthest: 2, step: 'survivors', done: false },
  ]);
});

it('stays done on a later visit, which starts at the beginning', () => {
  for (const step of [0, 1, 2]) noteProgress(lesson, step, 'end', step === 2);
  noteProgress(lesson, 1, 'again', false);
  expect([placeIn('sample'), allProgress().sample!.done]).toEqual([undefined, true]);
});

describe('a lesson of six steps', () => {
  const long = { ...lesson, steps: [0, 1, 2, 3, 4, 5].map((n) => ({ ...lesson.steps[0]!, id: `s${n}` })) };
  const visit = (...steps: readonly number[]): void =>
    steps.forEach((step) => noteProgress(long, step, `at ${step}`, step === 5));

  it.each([
    ['a search hit at its end', [5, 5], 0, undefined],
    ['a link to the step before, and Next', [4, 5], 0, undefined],
    ['the End key', [0, 5], 0, undefined],
    ['a look at the end of a half-read lesson', [0, 1, 5], 1, 'at 1'],
  ])('is not finished by %s', (_, steps, furthest, place) => {
    visit(...steps);
    expect([allProgress().sample, placeIn('sample')]).toMatchObject([{ done: false, furthest }, place]);
  });

  it.each([[[0, 1, 2, 4, 5]], [[5, 0, 1, 2, 3, 4, 5]]])('is finished by the steps %j', (steps) => {
    visit(...steps);
    expect(allProgress().sample).toMatchObject({ done: true, furthest: 5 });
  });

  it('is finished by a reader who began it in an earlier release', () => {
    localStorage.setItem('parley.progress/sample', '{"furthest":4,"step":"s4","done":false}');
    visit(5);
    expect(allProgress().sample!.done).toBe(true);
  });
});

it('follows the furthest step when an earlier one is removed', () => {
  for (const step of [0, 1]) noteProgress(lesson, step, '', false);
  noteProgress({ ...lesson, steps: lesson.steps.slice(1) }, 0, '', false);
  expect(allProgress().sample).toMatchObject({ furthest: 0, step: 'crash' });
});

it.each([
  [true, undefined],
  [false, 'place'],
])('takes no credit from a merged lesson that is done: %s, and keeps its record', (done, place) => {
  for (const step of [1, 2])
    noteProgress(
      { ...lesson, id: 'pbft-silent', identity: 'pbft-silent' },
      step,
      'place',
      done && step === 2,
    );
  const { entries } = storedProgress();
  expect(Object.entries(allProgress())).toMatchObject([['pbft-new-view', { furthest: 0, done: false }]]);
  expect(placeIn('pbft-new-view')).toBe(place);
  for (const step of [0, 1])
    noteProgress({ ...lesson, id: 'pbft-new-view', identity: 'pbft-new-view' }, step, '', false);
  expect(storedProgress().entries).toMatchObject({
    ...entries,
    'pbft-new-view': { furthest: 1, done: false },
  });
});
