import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type FakeIndexedDb, stubIndexedDb } from '../../../tools/testing/indexed-db.ts';
import { stubLocalStorage } from '../../../tools/testing/local-storage.ts';
import {
  deleteLesson,
  importLesson,
  importSharedLesson,
  isUnsaved,
  ownLesson,
  ownLessons,
  saveDraft,
  saveLesson,
} from './own-lessons.ts';

const id = 'own-test';
const version = (name: string, changed = 1) => ({ id, markdown: `text ${name}`, version: name, changed });
const texts = async () => (await ownLessons()).map(({ markdown }) => markdown);
const deleteAll = async () => Promise.all((await ownLessons()).map((lesson) => deleteLesson(lesson.id)));
let database: FakeIndexedDb;

beforeEach(async () => {
  database = stubIndexedDb();
  stubLocalStorage();
  await deleteAll();
  await saveLesson(version('first'));
});
afterEach(deleteAll);

it('overwrites only a version that the editor has seen', async () => {
  expect(await saveLesson(version('second'), ['first'])).toBe('saved');
  expect(await saveLesson(version('stale'), ['first'])).toBe('conflict');
  expect(await ownLesson(id)).toEqual(version('second'));
});

it('keeps a refused lesson in memory until a save succeeds', async () => {
  database.isFull = true;
  expect([await saveLesson(version('second')), isUnsaved(id), await texts()]).toEqual([
    'refused',
    true,
    ['text second'],
  ]);
  database.isFull = false;
  expect([await saveLesson(version('third')), isUnsaved(id), await texts()]).toEqual([
    'saved',
    false,
    ['text third'],
  ]);
});

describe('the text that a closing page left', () => {
  it('replaces the version that it was based on', async () => {
    saveDraft(version('left'), ['first']);
    expect(await ownLesson(id)).toEqual(version('left'));
    expect([database.records('lessons').get(id), Object.keys(localStorage)]).toEqual([version('left'), []]);
  });

  it('becomes a copy if another window has saved since', async () => {
    saveDraft(version('left', 2), ['first']);
    await saveLesson(version('other', 3));
    expect(await ownLesson(id)).toEqual(version('other', 3));
    expect(await texts()).toEqual(['text other', 'text left']);
  });

  it('stays while the database refuses it, but not after its lesson is deleted', async () => {
    database.isFull = true;
    saveDraft(version('left'), ['first']);
    expect([await texts(), Object.keys(localStorage).length]).toEqual([['text left'], 1]);
    await deleteLesson(id);
    expect(await texts()).toEqual([]);
  });
});

it('imports each text once, and never over another', async () => {
  expect(await importSharedLesson('text first')).toBe(id);
  expect(await importLesson(version('imported', 2))).not.toBe(id);
  expect(await importLesson({ ...version('free', 3), id: 'own-free' })).toBe('own-free');
  expect(await texts()).toEqual(['text free', 'text imported', 'text first']);
});
