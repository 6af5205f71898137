import { expect, it, vi } from 'vitest';
import { loadSampleLecture } from '../../../../../tools/testing/sample-lecture.ts';
import { lectureShortcuts } from './lecture-keys.ts';
import { createLecturePlayer } from './lecture-player.ts';

it('makes Home and End span the lecture, and drops the keys of the figure on a slide', async () => {
  const lecture = createLecturePlayer(await loadSampleLecture(), () => undefined);
  const ofLesson = ['Home', 'End', 'C'].map((key) => ({ keys: [key], run: vi.fn() }));
  const shortcutFor = (key: string) =>
    lectureShortcuts(ofLesson, lecture, () => undefined).find(({ keys }) => keys.includes(key));
  const after = (key: string) => (
    shortcutFor(key)!.run!(),
    [lecture.path()[0], shortcutFor('C') !== undefined]
  );
  expect([after('End'), after('Home')]).toEqual([
    ['lab', true],
    ['welcome', false],
  ]);
  expect(shortcutFor('Shift E')!.when!()).toBe(false);
});
