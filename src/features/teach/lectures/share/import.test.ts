import { afterEach, beforeEach, expect, it } from 'vitest';
import { stubIndexedDb } from '../../../../../tools/testing/indexed-db.ts';
import { packLesson } from '../../../../playback/links/short-link.ts';
import { deleteLecture, savedLecture, savedLectures } from '../storage/saved-lectures.ts';
import { importLectureFiles, importLink } from './import.ts';

const LECTURE = '---\nlecture: 1\ntitle: Week 1\n---\n\n## Welcome\n\nText.\n';
const importText = (text: string) =>
  importLectureFiles([new File([text], 'week.md')], {
    signal: new AbortController().signal,
    onPhase: () => undefined,
  });

beforeEach(() => void stubIndexedDb());
afterEach(async () => Promise.all((await savedLectures()).map(({ key }) => deleteLecture(key))));

it('adds the same lecture once, whether it comes as a file or as a link', async () => {
  const { keys, messages } = await importText(LECTURE);
  expect([(await savedLecture(keys[0]!))!.title, messages]).toEqual(['Week 1', []]);
  expect(await importLink(packLesson('', LECTURE).slice('#/s/'.length))).toBe(keys[0]);
});

it('imports a lecture with an error in one item, but not one from a newer version', async () => {
  const damaged = await importText(`${LECTURE}\n## Late {time=soon}\n`);
  expect([damaged.keys.length, ...damaged.messages]).toEqual([
    1,
    'week.md was imported, but has errors.',
    expect.stringMatching(/^Line 10:/),
  ]);
  const newer = await importText(LECTURE.replace('lecture: 1', 'lecture: 99'));
  expect([newer.keys, newer.messages[0]]).toEqual([[], 'week.md was not imported.']);
});

it('says whether a link is damaged or too new', async () => {
  await expect(importLink('2.abc')).rejects.toThrow('damaged');
  await expect(importLink('9.abc.defg')).rejects.toThrow('newer version');
});
