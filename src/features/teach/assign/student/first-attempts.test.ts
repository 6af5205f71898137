/** What an assignment records, and when it counts as complete. */
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { stubLocalStorage } from '../../../../../tools/testing/local-storage.ts';
import { loadSampleLecture } from '../../../../../tools/testing/sample-lecture.ts';
import { answerAt, optionCalled } from '../../../../../tools/testing/sample-lesson.ts';
import { NO_WORK, scored } from '../../../../stored/grades/scoring.ts';
import { type Assignment, assignmentFor } from './assignment.ts';
import { startSession } from './session.ts';

let assignment: Assignment;
let stored: { work: typeof NO_WORK; isComplete: boolean };
const scores = () => scored(assignment.exercises, stored.work).map(({ score }) => score);

beforeEach(async () => {
  const loaded = await loadSampleLecture();
  stubLocalStorage();
  vi.stubGlobal('window', new EventTarget());
  assignment = await assignmentFor(loaded);
  stored = { work: NO_WORK, isComplete: false };
});

function visit() {
  const session = startSession(assignment, {
    kind: 'browser',
    student: { name: 'Ada', id: '1' },
    read: () => stored.work,
    write: (work, _exercises, isComplete) => void (stored = { work, isComplete }),
    commit: () => true,
  });
  onTestFinished(() => session.close());
  function answer(index: number, label: string) {
    session.player.go(index);
    answerAt(session.player.lessonPlayer(), 0, label);
  }
  return { ...session, answer };
}

it('scores the first attempt at each question, and is complete with the last exercise', () => {
  const { answer, record } = visit();
  answer(1, 'S1');
  answer(1, 'S2');
  answer(2, 'Yes');
  record('raft-election/1', { answers: ['draft'], score: undefined });
  expect([scores(), stored.isComplete]).toEqual([[0, 1, null], false]);
  record('raft-election/1', { answers: [], score: 0 });
  expect([scores(), stored.isComplete]).toEqual([[0, 1, 0], true]);
});

it('needs a choice before it reveals an answer, and scores nothing until then', () => {
  const { player, needsAnswer } = visit();
  expect(needsAnswer()).toBe(false);
  player.go(1);
  expect(needsAnswer()).toBe(true);
  player.lessonPlayer().pick(0);
  expect([needsAnswer(), scores()]).toEqual([false, [null, null, null]]);
});

it('does not reveal a skipped question on the way back', () => {
  const { player } = visit();
  player.go(2);
  player.lessonPlayer().back();
  expect([player.path(), scores()]).toEqual([
    ['step', '0'],
    [null, null, null],
  ]);
});

it('resumes at the same stop, with the saved choice', () => {
  const first = visit();
  first.answer(1, 'S2');
  first.close();
  const { player, needsAnswer } = visit();
  expect(player.path()).toEqual(['step', '1']);
  const lessonPlayer = player.lessonPlayer();
  lessonPlayer.go(0);
  expect(Object.values(lessonPlayer.store.getState().picks)).toEqual([[optionCalled(lessonPlayer, 'S2')]]);
  expect([needsAnswer(), scores()]).toEqual([false, [1, null, null]]);
});

it('without exercises is complete at its closing slide', () => {
  assignment = { ...assignment, items: assignment.items.slice(0, 1), exercises: [] };
  const { player } = visit();
  expect(stored.isComplete).toBe(false);
  player.lessonPlayer().next();
  expect(stored.isComplete).toBe(true);
});
