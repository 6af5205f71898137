import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type FakeIndexedDb, stubIndexedDb } from '../../../tools/testing/indexed-db.ts';
import { stubLocalStorage } from '../../../tools/testing/local-storage.ts';
import { deleteLesson, type OwnLesson, ownLessons, saveLesson } from '../../app/own-lessons/own-lessons.ts';
import { createEditedLesson } from './edited-lesson.ts';

const own = { id: 'own-autosave', markdown: 'first', changed: 0, version: 'v1' };
const undo = () => 'the history';
let database: FakeIndexedDb;
const stored = (id = own.id) => database.records('lessons').get(id) as OwnLesson;

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  database = stubIndexedDb();
  stubLocalStorage();
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('history', { replaceState: vi.fn() });
  await saveLesson(own);
});

afterEach(async () => {
  vi.useRealTimers();
  for (const { id } of await ownLessons()) await deleteLesson(id);
});

function edit() {
  const { store, edit: setText, saveNow, watchPage } = createEditedLesson(own);
  const result = store.getState;
  const until = (status: string) =>
    vi.waitFor(() => expect(result().status).toBe(status), { timeout: 20_000, interval: 20 });
  return { result, type: (text: string) => setText(text, undo), leave: watchPage(), saveNow, until };
}

it('saves the text with its undo history once typing pauses, and only then says so', async () => {
  const { result, type, until } = edit();
  for (const text of ['a', 'ab', 'abc']) {
    type(text);
    await vi.advanceTimersByTimeAsync(600);
  }
  expect([result().status, stored().markdown]).toEqual(['saving', 'first']);
  await vi.advanceTimersByTimeAsync(100);
  await until('saved');
  expect(stored()).toMatchObject({ markdown: 'abc', undo: 'the history' });
  type('again');
  await until('saved');
  expect([result().id, stored().markdown]).toEqual([own.id, 'again']);
});

it('says that a save was refused, and tries the same text again', async () => {
  const { saveNow, type, until } = edit();
  database.isFull = true;
  type('precious');
  await until('refused');
  database.isFull = false;
  await saveNow();
  await until('saved');
  expect(stored().markdown).toBe('precious');
});

it('continues in a copy if another window has saved', async () => {
  const { result, type, until } = edit();
  await saveLesson({ ...own, markdown: 'theirs', version: 'v2' });
  type('mine');
  await until('saved');
  expect([stored().markdown, stored(result().id).markdown]).toEqual(['theirs', 'mine']);
});

it('leaves the text in localStorage at once when the page closes, until the database has it', async () => {
  const { type, until } = edit();
  type('last words');
  window.dispatchEvent(new Event('beforeunload'));
  expect(Object.values(localStorage).join()).toContain('last words');
  await until('saved');
  expect([stored().markdown, Object.keys(localStorage)]).toEqual(['last words', []]);
});

it('keeps a draft that is newer than the save in progress', async () => {
  const { type, saveNow, until } = edit();
  type('earlier');
  const saving = saveNow();
  type('last words');
  window.dispatchEvent(new Event('pagehide'));
  await saving;
  expect(Object.values(localStorage).join()).toContain('last words');
  await until('saved');
  expect([stored().markdown, Object.keys(localStorage)]).toEqual(['last words', []]);
});

it('saves when the editor is left', async () => {
  const { type, leave } = edit();
  type('on the way out');
  leave();
  await vi.waitFor(() => expect(stored().markdown).toBe('on the way out'), 20_000);
});
