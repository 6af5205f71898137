import { afterEach, beforeEach, expect, it } from 'vitest';
import { type FakeIndexedDb, stubIndexedDb } from '../../../../../tools/testing/indexed-db.ts';
import { emptyLecture, newItem } from '../../../../course/lecture/lecture.ts';
import { saveLesson } from '../../../../app/own-lessons/own-lessons.ts';
import { addMoment } from '../from-lab/add-moment.ts';
import {
  addLecture,
  deleteLecture,
  isUnsavedLecture,
  savedLecture,
  savedLectures,
  saveLecture,
} from './saved-lectures.ts';

const key = 'own-test';
const lecture = emptyLecture('test');
const deleteAll = async () => Promise.all((await savedLectures()).map((one) => deleteLecture(one.key)));
let database: FakeIndexedDb;

beforeEach(async () => {
  database = stubIndexedDb();
  await deleteAll();
  await saveLecture(key, lecture);
});
afterEach(deleteAll);

it('merges with what another tab has saved', async () => {
  await saveLecture(key, { ...lecture, title: 'theirs' }, lecture);
  const merged = await saveLecture(key, { ...lecture, description: 'mine' }, lecture);
  expect([merged, await savedLecture(key)]).toEqual(
    Array(2).fill({ ...lecture, title: 'theirs', description: 'mine' }),
  );
});

it('never overwrites a record in an unknown format, and lists the lecture from memory instead', async () => {
  database.records('lectures').set(key, { format: 9 });
  expect(await savedLectures()).toEqual([]);
  await saveLecture(key, lecture);
  expect([database.records('lectures').get(key), isUnsavedLecture(key)]).toEqual([{ format: 9 }, true]);
  expect(await savedLectures()).toMatchObject([{ key, lecture }]);
});

it('adds each lecture once, and never over another', async () => {
  expect(await addLecture({ ...lecture }, 'own-other')).toBe(key);
  expect(await addLecture({ ...lecture, title: 'changed' }, key)).not.toBe(key);
  expect([await savedLecture(key), (await savedLectures()).length]).toEqual([lecture, 2]);
});

it('adds a lab moment last, after an item or in its place', async () => {
  const add = (at: number, place = {}) => addMoment(`#/lab/raft/three?at=${at}`, { key, ...place });
  const items = async () => (await savedLecture(key))!.items;
  await add(1);
  await add(2);
  const item = (await items())[0]!.id;
  expect((await add(3, { item })).message).toContain('as item 2');
  await add(4, { item, replaces: true });
  expect((await items()).map(({ target }) => /at=(\d)/.exec(target)![1])).toEqual(['4', '3', '2']);
  await deleteLecture(key);
  await expect(add(5)).rejects.toThrow('has been deleted');
});

it('gives a lecture of 1.3.0 the own lesson that it played, once', async () => {
  const old = {
    ...lecture,
    items: [newItem('step', 'own-a/one')],
    lessons: { 'own-a': 'When it was added' },
  };
  database.records('lectures').set(key, { key, lecture: old, changed: 1 });
  for (const markdown of ['What it played', 'A later change']) {
    await saveLesson({ id: 'own-a', markdown, changed: 2 });
    expect((await savedLecture(key))!.lessons).toEqual({ 'own-a': 'What it played' });
  }
});
