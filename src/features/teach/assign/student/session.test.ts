// @module-tag slow: it answers every question of the lessons' main steps.
import { lessons } from 'virtual:lessons';
import { beforeEach, expect, it, vi } from 'vitest';
import { stubLocalStorage } from '../../../../../tools/testing/local-storage.ts';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { writeLecture } from '../../../../course/lecture/write.ts';
import { gradedQuestionsOf } from '../../../../course/lesson/questions.ts';
import { prepareLecture } from '../../lectures/content/load-lecture.ts';
import { resultsOf } from '../../lectures/play/results.ts';
import { lectureOf } from '../export/sources.ts';
import { scored, totalsOf, withKeys } from '../../../../stored/grades/scoring.ts';
import { startSession } from './session.ts';
import { browserStorage } from './storage.ts';

beforeEach(() => {
  stubLocalStorage();
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', new EventTarget());
});

it.each(Object.keys(lessons))('correct answers earn every point of %s', async (id) => {
  const loaded = await prepareLecture(
    id,
    parseLecture(writeLecture(await lectureOf(`lesson/${id}`))).lecture!,
  );
  expect(loaded.items.flatMap(({ error }) => error ?? [])).toEqual([]);
  const exercises = withKeys(resultsOf(loaded.items));
  const storage = browserStorage(id, { name: 'Ada', id: '1' });
  const { player, save, close } = startSession({ ...loaded, exercises, renamed: new Map() }, storage);
  for (const index of loaded.items.keys()) {
    player.go(index);
    const lessonPlayer = player.lessonPlayer();
    for (const stop of lessonPlayer.playback.stops.keys()) {
      lessonPlayer.go(stop);
      for (const [i, { right }] of lessonPlayer.openQuestion()?.prediction.options.entries() ?? [])
        if (right) lessonPlayer.pick(i);
    }
  }
  expect(save()).toBe(true);
  close();
  const { lesson } = await lessons[id]!.load();
  const { length } = gradedQuestionsOf(lesson).filter(({ step }) => !lesson.steps[step]!.isOptional);
  expect(totalsOf(scored(exercises, storage.read()))).toMatchObject({ points: length, outOf: length });
});
