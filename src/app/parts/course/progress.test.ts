import { beforeEach, expect, it } from 'vitest';
import { stubLocalStorage } from '../../../../tools/testing/local-storage.ts';
import { sampleLesson } from '../../../../tools/testing/sample-lesson.ts';
import { allProgress, noteProgress, placeIn } from './progress.ts';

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
