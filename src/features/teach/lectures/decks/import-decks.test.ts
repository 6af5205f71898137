import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { emptyLecture, MAX_ITEMS, newItem } from '../../../../course/lecture/lecture.ts';
import { DECK_LIMITS, pagePlace } from '../../../../course/lecture/pages.ts';
import { stubImages } from '../../../../../tools/testing/images.ts';
import { stubIndexedDb } from '../../../../../tools/testing/indexed-db.ts';
import { mayBeEvicted } from '../../../../app/shell/persistence.ts';
import { supplyDecks } from '../share/supply-decks.ts';
import { decksOf, findDeck } from './find-deck.ts';
import { importPages, prepareReplacement } from './import-decks.ts';
import type { DeckWork } from './useDeckReader.tsx';

const work = { onPhase: () => undefined, signal: new AbortController().signal } as DeckWork;
const lecture = emptyLecture('week');
const gif = (name: string, content = name) => new File([`GIF8${content}`], name);
const showing = (...decks: readonly string[]) => ({
  ...lecture,
  items: decks.map((deck) => newItem('page', `${deck}/1`)),
});
beforeEach(() => {
  stubIndexedDb();
  stubImages(40, 30);
});
afterEach(() => {
  mayBeEvicted.setState(false);
  vi.unstubAllGlobals();
});

it('stores usable files in natural order, and says why it left out the others', async () => {
  const huge = Object.defineProperty(gif('x.gif'), 'size', { value: DECK_LIMITS.bytes + 1 });
  const { items, messages } = await importPages(
    lecture,
    [gif('slide_10.gif'), huge, gif('a.pptx'), gif('b.md'), gif('slide_2.gif')],
    work,
  );
  expect(items.map(({ title }) => title)).toEqual(['slide 2', 'slide 10']);
  expect(messages).toEqual(
    ['in PowerPoint', 'Lectures page', 'larger than 100 MB'].map(
      (text) => expect.stringContaining(text) as string,
    ),
  );
  const { file } = await findDeck(pagePlace(items[0]!.target).deck);
  expect(new TextDecoder().decode(await file.arrayBuffer())).toBe('GIF8slide_2.gif');
});

it('fills a lecture exactly up to its limit', async () => {
  const almostFull = { ...lecture, items: Array.from({ length: MAX_ITEMS - 1 }, () => newItem('slide')) };
  expect(await importPages(almostFull, [gif('a.gif'), gif('b.gif')], work)).toMatchObject({
    items: [{ title: 'a' }],
    messages: [expect.stringContaining('b.gif does not fit')],
  });
});

it('rejects if it is canceled, or if a replacement is not a PDF', async () => {
  await expect(
    importPages(lecture, [gif('a.gif')], { ...work, signal: AbortSignal.abort(new Error('canceled')) }),
  ).rejects.toThrow('canceled');
  await expect(prepareReplacement(lecture, 'a.pdf', gif('a.gif'), work)).rejects.toThrow('is not a PDF');
});

it('supplies a missing deck by its name, or by its content under any name', async () => {
  const { items } = await importPages(lecture, [gif('cat.gif', 'cat')], work);
  const { deck } = pagePlace(items[0]!.target);
  stubIndexedDb();
  expect(await decksOf(showing(deck))).toEqual({ decks: [], missing: [deck] });
  await expect(findDeck(deck)).rejects.toThrow('“cat.gif” are not in this browser');
  const files = [gif('other.gif'), gif('renamed.gif', 'cat'), gif('dog.gif')];
  const { names, used } = await supplyDecks(showing(deck, 'dog.gif', 'owl.gif'), 'week.md', files, work);
  expect([...names]).toEqual([
    [deck, deck],
    ['dog.gif', expect.stringMatching(/^dog-\w{14}\.gif$/)],
  ]);
  expect([...used].map(({ name }) => name)).toEqual(['renamed.gif', 'dog.gif']);
  expect((await decksOf(showing(deck))).missing).toEqual([]);
});
