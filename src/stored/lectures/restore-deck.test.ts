import { expect, it } from 'vitest';
import { isDeckRecord, restoreDeck } from './restore-deck.ts';

const bytesApart = (): Promise<ArrayBuffer> => new Blob(['apart']).arrayBuffer();

it.each([
  ['0.9.0', { file: new Blob(['whole'], { type: 'application/pdf' }) }, 'whole', undefined],
  ['today', { file: { size: 5, type: 'application/pdf' }, readBy: 2 }, 'apart', 2],
])('reads the file of a record of %s', async (_, fields, text, readBy) => {
  const record = { name: 'talk.pdf', pages: [], ...fields };
  expect(isDeckRecord(record)).toBe(true);
  const deck = restoreDeck(record, bytesApart);
  expect(deck).toMatchObject({ name: 'talk.pdf', readBy, file: { size: 5, type: 'application/pdf' } });
  expect(new TextDecoder().decode(await deck.file.arrayBuffer())).toBe(text);
});

it('refuses a record in an unknown format', () => {
  expect(isDeckRecord({ name: 'talk.pdf', pages: [], file: 'elsewhere' })).toBe(false);
});
