import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type FakeIndexedDb, stubIndexedDb } from '../../../../../tools/testing/indexed-db.ts';
import { withItemChanged, withItemsAt, withoutItem } from '../../../../course/lecture/edits.ts';
import { emptyLecture, type Lecture, newItem } from '../../../../course/lecture/lecture.ts';
import { deleteLecture, savedLecture, saveLecture } from '../storage/saved-lectures.ts';
import { createDraft, type LectureDraft } from './draft.ts';

const KEY = 'own-draft';
const slides = ['a', 'b'].map((id) => ({ ...newItem('slide'), id }));
const original = { ...withItemsAt(emptyLecture('draft'), 0, slides), title: 'original' };
const titled = (title: string) => (lecture: Lecture) => ({ ...lecture, title });
const lectureIn = ({ store }: LectureDraft) => store.getState().lecture;
const until = ({ store }: LectureDraft, state: object) =>
  vi.waitFor(() => expect(store.getState()).toMatchObject(state), { timeout: 20_000, interval: 1 });

let database: FakeIndexedDb;
let draft: LectureDraft;

/** The title after each move through the history. */
const titlesAfter = (...moves: ('undo' | 'redo')[]) =>
  moves.map((move) => (draft.revert(move), lectureIn(draft).title));

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', new EventTarget());
  database = stubIndexedDb();
  await saveLecture(KEY, original);
  draft = createDraft(KEY, original, original);
});

afterEach(async () => {
  await until(draft, { status: expect.not.stringMatching('saving') as string });
  await deleteLecture(KEY);
  vi.useRealTimers();
});

describe('undo', () => {
  it('and redo walk through the edits, and stop at either end', () => {
    for (const title of ['one', 'two']) draft.edit(titled(title));
    expect(titlesAfter('undo', 'undo', 'undo')).toEqual(['one', 'original', 'original']);
    expect(titlesAfter('redo', 'redo', 'redo', 'undo')).toEqual(['one', 'two', 'two', 'one']);
  });

  it('leaves nothing to redo after a new edit', () => {
    draft.edit(titled('abandoned'));
    draft.revert('undo');
    draft.edit((lecture) => withoutItem(lecture, 'a'));
    expect(titlesAfter('redo')).toEqual(['original']);
  });

  it('ignores an edit that changes nothing', () => {
    draft.edit(titled('one'));
    draft.edit((lecture) => lecture);
    expect(titlesAfter('undo')).toEqual(['original']);
  });

  it('takes back continuous typing at once, up to a pause or another field', () => {
    for (const [title, field, pause] of [
      ['t', 'title', 0],
      ['ty', 'title', 1000],
      ['typ', 'title', 1000],
      ['type', 'title', 2000],
      ['typed', 'other', 0],
    ] as const) {
      vi.setSystemTime(Date.now() + pause);
      draft.edit(titled(title), field);
    }
    expect(titlesAfter('undo', 'undo', 'undo')).toEqual(['type', 'typ', 'original']);
    expect(draft.store.getState().undo).toEqual([]);
  });

  it('puts a deleted item back in its place, and saves that', async () => {
    draft.edit((lecture) => withoutItem(lecture, 'a'));
    await until(draft, { status: 'saved' });
    draft.revert('undo');
    await until(draft, { status: 'saved' });
    expect(await savedLecture(KEY)).toEqual(original);
  });
});

describe('saving', () => {
  const warnsOnClosing = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));

  it('includes what is typed during a save', async () => {
    draft.edit(titled('first'));
    await Promise.resolve();
    draft.edit(titled('second'));
    expect(draft.store.getState().status).toBe('saving');
    await until(draft, { status: 'saved' });
    expect((await savedLecture(KEY))!.title).toBe('second');
  });

  it('warns while the browser refuses, and catches up afterwards', async () => {
    onTestFinished(draft.watch());
    expect(warnsOnClosing()).toBe(false);
    database.isFull = true;
    draft.edit(titled('precious'));
    await until(draft, { status: 'refused' });
    expect(warnsOnClosing()).toBe(true);
    database.isFull = false;
    draft.edit((lecture) => withoutItem(lecture, 'a'));
    await until(draft, { status: 'saved' });
    expect(database.records('lectures').get(KEY)).toMatchObject({
      lecture: { title: 'precious', items: [{ id: 'b' }] },
    });
  });

  it('shows the edit of another tab, which undo leaves alone', async () => {
    const other = createDraft(KEY, original, original);
    for (const tab of [draft, other]) onTestFinished(tab.watch());
    draft.edit(titled('mine'));
    other.edit((lecture) => withItemChanged(lecture, 'b', { text: 'theirs' }));
    const items = [{ id: 'a' }, { text: 'theirs' }];
    for (const tab of [draft, other]) await until(tab, { lecture: { title: 'mine', items }, conflicts: [] });
    draft.revert('undo');
    await until(other, { lecture: { title: 'original', items } });
  });

  it('keeps both texts and reports a conflict if two tabs change the same one', async () => {
    await saveLecture(KEY, withItemChanged(original, 'a', { text: 'theirs' }), original);
    draft.edit((lecture) => withItemChanged(lecture, 'a', { text: 'mine' }));
    await until(draft, { status: 'saved', conflicts: [{ copy: 'a-2' }] });
    expect(lectureIn(draft).items.map(({ text }) => text)).toEqual(['mine', 'theirs', '']);
  });
});
