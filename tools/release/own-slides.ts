/** Imports, exports and solves a lecture with a PDF and own questions on a release's site, and collects the results. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { SLIDES } from '../../e2e/decks/travel-helpers.ts';
import { download, type OriginStorage, storageOf } from './site.ts';
import { SLIDES_LECTURE } from './teaching-fixtures.ts';
import { button, LMS, openExport } from './teaching-storage.ts';

/** A record of `parley-decks`, with its bytes, or the Blob of 0.9.0, in Base64. */
export type DeckRecord = Readonly<Record<string, unknown>> & { readonly name: string };

export interface OwnSlidesFixture {
  /** Holds the lecture, but not its files, which are in `decks`. */
  readonly origin: OriginStorage;
  readonly decks: readonly DeckRecord[];
  /** The address of the stored lecture in the builder, from `#` on. */
  readonly lectureAddress: string;
  /** The export with notes, in Base64. */
  readonly zip: string;
  readonly progressFile: string;
  /** The SCORM data model after a student answered the first of two questions correctly. */
  readonly scorm: Readonly<Record<string, string>>;
}

/** Runs in the page. */
const READ_DECKS = `(async () => {
  const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const database = await result(indexedDB.open('parley-decks'));
  const records = await result(database.transaction('decks').objectStore('decks').getAll());
  const base64 = (bytes) => btoa(String.fromCharCode(...bytes));
  const keys = await result(database.transaction('decks').objectStore('decks').getAllKeys());
  return records.map((record, i) => record instanceof Uint8Array ? { name: keys[i], bytes: base64(record) } : record);
})()`;

/** A script that puts the records back into a page's database. */
export const restoreDecks = (decks: readonly DeckRecord[]): string => `new Promise((resolve) => {
  const decode = (base64) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
  const records = JSON.parse(${JSON.stringify(JSON.stringify(decks))}, (_, value) => value?.blobType === undefined
    ? value
    : new Blob([decode(value.base64)], { type: value.blobType }));
  const opening = indexedDB.open('parley-decks');
  opening.onupgradeneeded = () => opening.result.createObjectStore('decks');
  opening.onsuccess = () => {
    const transaction = opening.result.transaction('decks', 'readwrite');
    for (const record of records) transaction.objectStore('decks').put(record.bytes ? decode(record.bytes) : record, record.name);
    transaction.oncomplete = () => resolve();
  };
})`;

export async function ownSlides(page: Page, site: string): Promise<OwnSlidesFixture> {
  await page.goto(`${site}#/lectures`);
  await page
    .getByLabel('Import')
    .setInputFiles([
      { name: 'slides.md', mimeType: 'text/markdown', buffer: readFileSync(SLIDES_LECTURE) },
      SLIDES,
      { name: 'quorum.png', mimeType: 'image/png', buffer: readFileSync('e2e/fixtures/lessons/quorum.png') },
    ]);
  await page.getByText(/^Saved in this browser/).waitFor();
  const lectureAddress = new URL(page.url()).hash;
  const decks = await page.evaluate<DeckRecord[]>(READ_DECKS);
  const { indexedDB, ...stored } = (await storageOf(page)) as OriginStorage & {
    indexedDB: { name: string }[];
  };
  const origin = { ...stored, indexedDB: indexedDB.filter(({ name }) => name !== 'parley-decks') };

  await button(page, 'Export').click();
  const zip = (await download(page, button(page, 'Backup (.zip)'))).toString('base64');
  await page.getByRole('link', { name: 'Assign', exact: true }).click();
  const scormPackage = unzipSync(await download(page, button(page, 'SCORM package (.zip)')));
  await page.goto(`${site}#/`);
  const progressFile = String(await download(page, button(page, 'Export progress')));

  const inLms = await openExport(page, `${site}scorm`, strFromU8(scormPackage['index.html']!), LMS);
  const next = button(inLms, /^(Next|Check answer)( ▸)?$/);
  await next.waitFor();
  while ((await inLms.getByRole('radio', { name: /Two/ }).count()) === 0) await next.click();
  await inLms.getByRole('radio', { name: /Two/ }).click();
  await next.click();
  await button(inLms, /^Results/).click();
  await inLms.getByRole('dialog').getByRole('button', { name: 'Exit' }).click();
  const scorm = await inLms.evaluate<Record<string, string>>('window.cmi');
  return { origin, decks, lectureAddress, zip, progressFile, scorm };
}
