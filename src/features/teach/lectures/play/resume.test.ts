import { expect, it, onTestFinished } from 'vitest';
import { stubIndexedDb } from '../../../../../tools/testing/indexed-db.ts';
import { stubLocalStorage } from '../../../../../tools/testing/local-storage.ts';
import { loadSampleLecture } from '../../../../../tools/testing/sample-lecture.ts';
import { addLecture, deleteLecture } from '../storage/saved-lectures.ts';
import { openLecture } from './resume.ts';

it('opens at the address, or for a reader without one at the item that was last read', async () => {
  stubIndexedDb();
  const { lecture } = await loadSampleLecture();
  stubLocalStorage({ 'parley.lecture-places': JSON.stringify({ [lecture.id]: 'own' }) });
  const key = await addLecture(lecture);
  onTestFinished(() => deleteLecture(key));
  const itemAt = async (path: string[], isReading: boolean) =>
    (await openLecture(key, path, isReading, String)).path()[0];
  expect([await itemAt([], true), await itemAt([], false), await itemAt(['lab'], true)]).toEqual([
    'own',
    'welcome',
    'lab',
  ]);
  await expect(openLecture('own-missing', [], true, String)).rejects.toThrow('only in the browser where');
});
