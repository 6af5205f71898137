import { beforeEach, expect, it } from 'vitest';
import { stubLocalStorage } from '../../../../tools/testing/local-storage.ts';
import { sampleLesson } from '../../../../tools/testing/sample-lesson.ts';
import { allProgress, noteProgress, placeIn, storedProgress } from './progress.ts';

const lesson = sampleLesson();

beforeEach(() => void stubLocalStorage());

it('resumes at the last place, but remembers the furthest step', () => {
  noteProgress(lesson, 2, 'far', false);
  noteProgress(lesson, 1, 'near', false);
  expect([placeIn('sample'), allProgress().sample]).toMatchObject([
    'near',
    { furthest: 2, step: 'survivors', done: false },
  ]);
});

it('stays done on a later visit, which starts at the beginning', () => {
  noteProgress(lesson, 2, 'end', true);
  noteProgress(lesson, 1, 'again', false);
  expect([placeIn('sample'), allProgress().sample!.done]).toEqual([undefined, true]);
});

it('follows the furthest step when an earlier one is removed', () => {
  noteProgress(lesson, 1, '', false);
  noteProgress({ ...lesson, steps: lesson.steps.slice(1) }, 0, '', false);
  expect(allProgress().sample).toMatchObject({ furthest: 0, step: 'crash' });
});

it.each([
  [true, undefined],
  [false, 'place'],
])('takes no credit from a merged lesson that is done: %s, and keeps its record', (done, place) => {
  noteProgress({ ...lesson, id: 'pbft-silent', identity: 'pbft-silent' }, 2, 'place', done);
  const { entries } = storedProgress();
  expect(Object.entries(allProgress())).toMatchObject([['pbft-new-view', { furthest: 0, done: false }]]);
  expect(placeIn('pbft-new-view')).toBe(place);
  noteProgress({ ...lesson, id: 'pbft-new-view', identity: 'pbft-new-view' }, 1, '', false);
  expect(storedProgress().entries).toMatchObject({
    ...entries,
    'pbft-new-view': { furthest: 1, done: false },
  });
});
