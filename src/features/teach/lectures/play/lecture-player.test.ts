import { beforeEach, describe, expect, it, vi } from 'vitest';
import { stubLocalStorage } from '../../../../../tools/testing/local-storage.ts';
import { loadSampleLecture } from '../../../../../tools/testing/sample-lecture.ts';
import { answerAt } from '../../../../../tools/testing/sample-lesson.ts';
import { keepAnswers } from '../../../../app/course/answers.ts';
import { saveAttempt } from '../../../practice/attempts.ts';
import { inSourceLesson } from '../content/item-player.ts';
import { createLecturePlayer, type LecturePlayer } from './lecture-player.ts';
import { resultsOf } from './results.ts';

let lecture: LecturePlayer;
const onOtherRevision = vi.fn();
const place = () => lecture.path().join('/');

/** The place after each of so many presses. Animations are skipped. */
const placesAfter = (move: 'next' | 'back' | 'nextStep' | 'previousStep', count: number) =>
  Array.from({ length: count }, () => {
    lecture.lessonPlayer()[move]();
    lecture.lessonPlayer().player.finish();
    return place();
  });

beforeEach(async () => {
  const loaded = await loadSampleLecture();
  expect(loaded.items.flatMap(({ error }) => error ?? [])).toEqual([]);
  stubLocalStorage();
  lecture = createLecturePlayer(loaded, onOtherRevision);
});

it('goes through the stops of each item, and past the solution of a problem, to the closing slide', () => {
  const places = ['step/0', 'step/1', 'own/0', 'own/1', 'problem/0', 'lab/0', 'end/0'];
  expect(placesAfter('next', 8)).toEqual([...places, 'end/0']);
  lecture.lessonPlayer().store.setState({ picks: { '1.0': [0], '2.0': [0] } });
  expect(placesAfter('back', 8)).toEqual([...places.toReversed().slice(1), 'welcome/0', 'welcome/0']);
});

it.each([
  ['reader', ['own/0', 'step/0']],
  ['class', ['own/1', 'own/0']],
] as const)('takes a %s back to a question that was skipped, or to its answer', (audience, places) => {
  lecture.lessonPlayer().store.setState({ audience });
  lecture.go(3);
  expect(placesAfter('back', 2)).toEqual(places);
});

it('shows the solution of a problem to a class', () => {
  lecture.lessonPlayer().store.setState({ audience: 'class' });
  lecture.go(3);
  expect(lecture.isSlide()).toBe(true);
  expect([...placesAfter('next', 1), lecture.isSlide()]).toEqual(['problem/1', false]);
});

it('jumps by item, and keeps the choices and the speed', async () => {
  await lecture.open(['step']);
  lecture.lessonPlayer().pick(1);
  lecture.lessonPlayer().player.setSpeed(2);
  expect([...placesAfter('nextStep', 1), ...placesAfter('next', 1)]).toEqual(['own/0', 'own/1']);
  expect(placesAfter('previousStep', 2)).toEqual(['own/0', 'step/0']);
  expect(Object.values(lecture.lessonPlayer().store.getState().picks)).toEqual([[1]]);
  expect(lecture.lessonPlayer().player.store.getState().speed).toBe(2);
});

it('opens a step that the lecture no longer has in its lesson', async () => {
  await lecture.open(['raft-figure-8-copies', '1']);
  expect(place()).toBe('welcome/0/raft-figure-8/copies/1');
  expect(lecture.store.getState().warning).toContain('no longer has that step');
});

it.each([
  ['adopting-a-value', 'promise'],
  ['adopting-a-value.bound', 'bound'],
])('opens %s, a demonstration that the lecture no longer has, as a detour', async (id, step) => {
  await lecture.open([id, '1']);
  expect(place()).toBe(`welcome/0/demo--adopting-a-value/${step}/1`);
  expect(lecture.store.getState().warning).toContain('no longer has that demonstration');
  lecture.endDetour();
  expect(place()).toBe('welcome/0');
});

it('opens an address, or warns that its item is gone', async () => {
  await lecture.open(['own', '1']);
  expect([place(), lecture.store.getState().warning]).toEqual(['own/1', undefined]);
  await lecture.open(['gone', '1']);
  expect([place(), lecture.store.getState().warning]).toEqual([
    'welcome/0',
    expect.stringContaining('“gone”'),
  ]);
});

it('follows another window only if that shows the same version', () => {
  lecture.follow('other', ['own', '1'], () => undefined);
  expect([place(), onOtherRevision.mock.lastCall]).toEqual(['welcome/0', ['other', ['own', '1']]]);
  lecture.follow(lecture.revision, ['own', '1'], () => undefined);
  expect(place()).toBe('own/1');
});

describe('a detour', () => {
  const DETOUR = ['own', '1', 'sample', 'survivors', '0'];

  it('keeps the plan at its item, and returns there after its last stop without its choices', async () => {
    await lecture.open(DETOUR);
    expect([lecture.path(), lecture.plannedStep()]).toEqual([DETOUR, 2]);
    lecture.lessonPlayer().pick(0);
    expect(placesAfter('next', 2)).toEqual(['own/1/sample/survivors/1', 'own/1']);
    expect(lecture.lessonPlayer().store.getState().picks).toEqual({});
  });

  it('that loads slowly does not undo a later move', async () => {
    const opening = lecture.open(DETOUR);
    lecture.go(4);
    await opening;
    expect(place()).toBe('lab/0');
  });

  it('into a missing lesson stays at its item', async () => {
    await lecture.open(['own', '0', 'missing']);
    expect([place(), lecture.store.getState().warning]).toEqual([
      'own/0',
      expect.stringContaining('"missing"'),
    ]);
  });
});

it('reads the results from the saved answers, once for an item that is used twice', () => {
  const scores = () =>
    resultsOf([...lecture.items, lecture.items[1]!]).map(({ index, score }) => [index, score]);
  expect(scores()).toEqual([1, 2, 3].map((index) => [index, undefined]));
  for (const [index, label] of [
    [1, 'S2'],
    [2, 'No'],
  ] as const) {
    lecture.go(index);
    keepAnswers(inSourceLesson(lecture.lessonPlayer(), lecture.items[index]!));
    answerAt(lecture.lessonPlayer(), 0, label);
  }
  saveAttempt('raft-election', 1, { score: 1 });
  expect(scores()).toEqual([
    [1, 1],
    [2, 0],
    [3, 1],
  ]);
});
