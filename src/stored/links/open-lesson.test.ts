import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/raft.ts';
import { sampleLesson, STOPS } from '../../../tools/testing/sample-lesson.ts';
import { type LessonRoute, openLesson } from './open-lesson.ts';

function openedAt(place: Partial<LessonRoute>, part?: readonly [number, number]) {
  const { lessonPlayer, warning } = openLesson(
    sampleLesson(),
    raft,
    undefined,
    { page: 'lesson', lesson: 'sample', ...place },
    part,
  );
  return [lessonPlayer.store.getState().stopIndex, warning];
}
it('opens at the stop in the address, or else at the start of its step or of the lesson', () => {
  expect(openedAt({ step: 'crash', stopNumber: 1 })).toEqual([STOPS.answersOne, undefined]);
  expect(openedAt({ step: 'crash', stopNumber: 9, notice: 'Moved.' })).toEqual([STOPS.asksOne, 'Moved.']);
  expect(openedAt({ step: 'gone' })).toEqual([STOPS.start, expect.stringContaining('no step “gone”')]);
  expect(openedAt({ step: 'survivors' }, [1, 2])).toEqual([STOPS.asksMany - STOPS.asksOne, undefined]);
});

it('opens the lesson with a warning if its what-if is damaged', () => {
  expect(openedAt({ step: 'crash', from: 1, userActions: '???' })).toEqual([
    STOPS.asksOne,
    expect.stringContaining('cannot be shown'),
  ]);
});
