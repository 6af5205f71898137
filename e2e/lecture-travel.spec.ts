/** A lecture with a PDF arrives whole, by every way that it can leave a browser. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { PDFDocument } from '@cantoo/pdf-lib';
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { strFromU8, unzipSync, zipSync } from 'fflate';
import { pdfFile } from './decks/make-pdf.ts';
import {
  BLUE,
  expectDrawn,
  GREEN,
  LECTURE,
  NOTE,
  PDF_JS,
  SLIDES,
  storedDecks,
} from './decks/travel-helpers.ts';
import { mistakesOf, node, test as base } from './helpers.ts';
import {
  button,
  download,
  field,
  importLecture,
  itemTitles,
  openPresenter,
  saved,
} from './lecture-helpers.ts';
import { Lms } from './lms.ts';

/** `elsewhere` opens a page in a browser profile that has never seen the lecture. */
const test = base.extend<{ readonly elsewhere: (offline?: boolean) => Promise<Page> }>({
  elsewhere: async ({ browser }, give) => {
    const contexts: BrowserContext[] = [];
    await give(async (offline = false) => {
      contexts.push(await browser.newContext({ offline }));
      return await contexts.at(-1)!.newPage();
    });
    for (const context of contexts) await context.close();
  },
});

const PREVIEW = '.builder-preview';
const TITLES = ['Replicated logs', 'Log repair', /./];

async function choose(page: Page, files: Parameters<Page['setInputFiles']>[1]): Promise<void> {
  await page.goto('./#/lectures');
  await page.getByLabel('Import').setInputFiles(files);
}

async function expectWhole(page: Page): Promise<void> {
  await expectDrawn(page, BLUE, PREVIEW);
  await expect(itemTitles(page)).toHaveText(TITLES);
}

async function openExport(page: Page): Promise<void> {
  await choose(page, [LECTURE, SLIDES]);
  await expectWhole(page);
  await button(page, 'Export').click();
}

test('one file takes a lecture and its PDF to another browser @ci', async ({ page, elsewhere }) => {
  await openExport(page);
  await expect(page.getByText('A link cannot hold a PDF')).toBeVisible();
  await expect(page.getByTestId('share-link')).toBeHidden();
  const students = unzipSync(readFileSync(await download(page, 'Lecture file (.zip)')));
  expect(Object.keys(students)).toEqual(['week-3.md', expect.stringMatching(/^slides-\w+\.pdf$/)]);
  expect(strFromU8(students['week-3.md']!)).not.toContain(NOTE);
  expect((await PDFDocument.load(Object.values(students)[1]!)).getPageCount()).toBe(2);
  const zip = await download(page, 'Backup (.zip)');

  const other = await elsewhere();
  const mistakes = mistakesOf(other);
  await choose(other, zip);
  await expectWhole(other);
  await other.reload();
  await expectWhole(other);
  await expect(field(other, 'Private notes')).toHaveValue(NOTE);
  expect(mistakes).toEqual([]);
});

test('an archive that was packed again can be dropped', async ({ page }) => {
  const zip = zipSync({
    'Week 3\\README.md': Buffer.from('# Read me'),
    'Week 3\\week-3.md': LECTURE.buffer,
    'Week 3\\Slides.PDF': SLIDES.buffer,
    '__MACOSX/Week 3/._week-3.md': Buffer.from([0, 5, 22, 7]),
  });
  await page.goto('./#/lectures');
  // By then the page listens for drops.
  await expect(page.getByText('Lectures that you create or import')).toBeVisible();
  const dataTransfer = await page.evaluateHandle(
    (bytes) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes)], 'Week 3.zip'));
      return transfer;
    },
    [...zip],
  );
  await page.getByText('Drop your slides here').dispatchEvent('drop', { dataTransfer });
  await expectWhole(page);
});

test('a lecture file without its PDF asks for it, and loses nothing', async ({ page, elsewhere }) => {
  await openExport(page);
  const files = unzipSync(readFileSync(await download(page, 'Backup (.zip)')));
  const exported = { ...LECTURE, buffer: Buffer.from(files['week-3-with-notes.md']!) };
  for (const file of [exported, LECTURE]) {
    const other = await elsewhere();
    await choose(other, file);
    const notice = other.getByText('This lecture shows slides.pdf, which this browser does not have');
    await expect(notice).toBeVisible();
    await button(other, 'Export').click();
    await button(other, 'Offline page (.html)').click();
    await expect(other.getByText('The page needs slides.pdf')).toBeVisible();
    await other.keyboard.press('Escape');
    if (file === exported) {
      await other
        .getByLabel('Choose file')
        .setInputFiles(pdfFile('slides.pdf', [{ title: 'Another version' }]));
      await expect(other.getByText('is not the file that this lecture was made with')).toBeVisible();
    }
    await other.getByLabel('Choose file').setInputFiles({ ...SLIDES, name: 'Week 3 final.pdf' });
    await expectWhole(other);
    await expect(notice).toBeHidden();
    await saved(other);
    await other.reload();
    await expectWhole(other);
    await expect(field(other, 'Private notes')).toHaveValue(NOTE);
  }
});

test('adding the missing PDF fills its pages, and another PDF is inserted', async ({ page }) => {
  await choose(page, LECTURE);
  await expect(page.getByText('This lecture shows slides.pdf')).toBeVisible();
  await page
    .getByLabel('Add PDF or images')
    .setInputFiles([SLIDES, pdfFile('more.pdf', [{ title: 'Another deck' }])]);
  await expect(itemTitles(page)).toHaveText(TITLES.toSpliced(1, 0, 'Another deck'));
});

test('the offline page draws its pages and plays its step without a network', async ({ page, elsewhere }) => {
  await openExport(page);
  const file = await download(page, 'Offline page (.html)');
  const html = readFileSync(file, 'utf8');
  expect([html.includes(PDF_JS), html.includes(NOTE)]).toEqual([true, false]);
  expect(/content="(default-src[^"]*)"/.exec(html)![1]).toMatch(/script-src( 'sha256-[^']+')+;/);

  const other = await elsewhere(true);
  const mistakes = mistakesOf(other);
  await other.goto(pathToFileURL(file).href);
  await expectDrawn(other, BLUE);
  await expect(other.locator('article').getByText('A line for </script> screen readers')).toBeAttached();
  await button(other, 'Next').click();
  await expectDrawn(other, GREEN);
  await button(other, 'Next').click();
  await expect(node(other, 'S1')).toBeVisible();
  await other.goto(`${pathToFileURL(file).href}#/lectures/in-this-file/present/page-3`);
  await expectDrawn(other, GREEN, '.presentation-screen');
  await expectDrawn(await openPresenter(other), GREEN, 'body');
  expect(mistakes).toEqual([]);

  const third = await elsewhere();
  await choose(third, file);
  await expectWhole(third);
});

test('only an export with a PDF contains pdf.js', async ({ page, elsewhere }) => {
  await importLecture(page);
  await button(page, 'Export').click();
  expect(await download(page, 'Lecture file (.md)')).toMatch(/\.md$/);
  expect(readFileSync(await download(page, 'Offline page (.html)')).includes(PDF_JS)).toBe(false);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="16" height="9"><rect width="16" height="9" fill="rgb(${GREEN.join()})"/></svg>`;
  await choose(page, { name: 'map.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(svg) });
  await button(page, 'Export').click();
  const file = await download(page, 'Offline page (.html)');
  expect(readFileSync(file).includes(PDF_JS)).toBe(false);
  const other = await elsewhere(true);
  await other.goto(pathToFileURL(file).href);
  await expectDrawn(other, GREEN);
});

test('a SCORM package draws its pages in an LMS', async ({ page, elsewhere }) => {
  await openExport(page);
  await page.getByRole('link', { name: 'Assign', exact: true }).click();
  const zip = await download(page, 'SCORM package (.zip)');
  const other = await elsewhere(true);
  await expectDrawn(await new Lms().launch(other, zip, 'Ada'), BLUE);
});

test('JPEG 2000, JBIG2 and a symbol font that is not embedded are drawn, also offline', async ({
  page,
  elsewhere,
}) => {
  const colors = [
    [0, 128, 255],
    [0, 0, 0],
    [255, 0, 0],
  ] as const;
  await choose(page, 'e2e/fixtures/decks/codecs.pdf');
  for (const [i, color] of colors.entries()) {
    await page.locator('.builder-item').nth(i).click();
    await expectDrawn(page, color, PREVIEW);
  }
  await button(page, 'Export').click();
  const other = await elsewhere(true);
  await other.goto(pathToFileURL(await download(page, 'Offline page (.html)')).href);
  for (const color of colors) {
    await expectDrawn(other, color);
    await other.getByRole('button', { name: /^(Next|Finish)/ }).click();
  }
  await choose(page, 'e2e/fixtures/decks/japanese.pdf');
  await expect(page.getByText('japanese.pdf does not contain all of its fonts')).toBeVisible();
});

test('the progress file includes the PDF, and deleting its last lecture deletes it', async ({
  page,
  elsewhere,
}) => {
  await openExport(page);
  await page.goto('./#/');
  const file = await download(page, 'Export progress');
  const other = await elsewhere();
  await other.goto('./#/');
  await other.getByLabel('Import progress').setInputFiles(file);
  await expect(other.getByText(/with 1 lecture\.$/)).toBeVisible();
  await other.goto('./#/lectures');
  await button(other, 'Duplicate').click();
  await expectWhole(other);
  await other.goto('./#/lectures');
  for (const decksLeft of [1, 0]) {
    await button(other, 'Delete').first().click();
    await expect(button(other, 'Undo')).toHaveCount(2 - decksLeft);
    expect(await storedDecks(other)).toHaveLength(decksLeft);
  }
  await button(other, 'Undo').first().click();
  await other.getByRole('link', { name: 'Edit', exact: true }).click();
  await other.reload();
  await expectWhole(other);
});

test('full storage is reported, and both windows still show the pages', async ({ page }) => {
  await page.addInitScript(() => {
    const put = Reflect.get(IDBObjectStore.prototype, 'put');
    IDBObjectStore.prototype.put = function (this: IDBObjectStore, ...args) {
      if (this.name === 'decks') throw new DOMException('', 'QuotaExceededError');
      return put.apply(this, args);
    };
  });
  await choose(page, [LECTURE, SLIDES]);
  await expect(page.getByText('storage is full or blocked, so slides.pdf is kept only until')).toBeVisible();
  await page.getByRole('link', { name: 'Present' }).first().click();
  await expectDrawn(page, BLUE, '.presentation-screen');
  await expectDrawn(await openPresenter(page), BLUE, 'body');
});
