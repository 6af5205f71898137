import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { emptyLecture, newItem } from '../../../../course/lecture/lecture.ts';
import { stubIndexedDb } from '../../../../../tools/testing/indexed-db.ts';
import { mayBeEvicted } from '../../../../app/shell/persistence.ts';
import { addLecture } from '../storage/saved-lectures.ts';
import { cacheDeck, deleteUnusedDecks, isUnsavedDeck, savedDeck, sweepDecks } from './deck-store.ts';

const DAY = 24 * 3600_000;
const deckCalled = (name: string) => ({
  name,
  file: new Blob(['bytes']),
  pages: [{ title: '', text: '', aspect: 1 }],
});
const saveLectureWith = (deck: string) =>
  addLecture({ ...emptyLecture('week'), items: [{ ...newItem('page', `${deck}/1`), id: 'a' }] });
beforeEach(() => {
  vi.stubGlobal('document', { querySelector: () => null });
  vi.stubGlobal('parleyUnsavedDecks', undefined);
});
afterEach(() => {
  mayBeEvicted.setState(false);
  vi.unstubAllGlobals();
});

it('deletes a deck a day after its last use, and spares one that is used again', async () => {
  const records = stubIndexedDb().records('decks');
  await saveLectureWith('used.pdf');
  const ages = { 'used.pdf': 2 * DAY, 'old.pdf': DAY, 'recent.pdf': DAY / 2, 'new.pdf': undefined };
  for (const [name, age] of Object.entries(ages))
    records.set(name, { ...deckCalled(name), unusedSince: age && Date.now() - age });
  records.set('bytes/old.pdf', new Uint8Array(1));
  await sweepDecks();
  expect(
    [...records].map(([name, record]) => [name, typeof (record as { unusedSince?: number }).unusedSince]),
  ).toEqual([
    ['used.pdf', 'undefined'],
    ['recent.pdf', 'number'],
    ['new.pdf', 'number'],
  ]);
});

it('spares a deck that this page has just saved, until it is deleted by name', async () => {
  const records = stubIndexedDb().records('decks');
  await saveLectureWith('kept.pdf');
  for (const name of ['kept.pdf', 'imported.pdf']) await cacheDeck(deckCalled(name));
  await sweepDecks(0);
  const deleted = await deleteUnusedDecks(['kept.pdf', 'imported.pdf', 'absent.pdf']);
  expect(deleted).toMatchObject([{ name: 'imported.pdf', file: { size: 5 } }]);
  expect([...records.keys()]).toEqual(['bytes/kept.pdf', 'kept.pdf']);
});

it('keeps a deck in memory for as long as the storage is full', async () => {
  const database = stubIndexedDb();
  const deck = deckCalled('refused.pdf');
  database.isFull = true;
  expect([await cacheDeck(deck), isUnsavedDeck(deck.name), (await savedDeck(deck.name))?.pages]).toEqual([
    false,
    true,
    deck.pages,
  ]);
  database.isFull = false;
  expect([await cacheDeck(deck), isUnsavedDeck(deck.name)]).toEqual([true, false]);
});
