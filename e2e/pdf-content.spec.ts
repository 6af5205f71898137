/** PDFs that need more than drawing: character maps, fonts that are not embedded, speaker notes and similar pages. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type Locator, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { fromBase64 } from '../src/course/encoding/base64.ts';
import { splitPage } from '../src/course/lecture/encoded-deck.ts';
import { makePdf } from './decks/make-pdf.ts';
import { textInFile } from './decks/text-in-file.ts';
import { mistakesOf, test } from './helpers.ts';
import {
  button,
  download,
  field,
  importLecture,
  itemTitles,
  openPresenter,
  saved,
} from './lecture-helpers.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const deck = (name: string): string => `e2e/fixtures/decks/${name}.pdf`;
const SECRET = 'this is on the exam';

/** How far to the right there is dark ink between two heights of a page, all as fractions of it. */
async function inkEnd(container: Locator, from: number, to: number): Promise<number> {
  return await container
    .locator('canvas[data-page]')
    .first()
    .evaluate(
      (canvas: HTMLCanvasElement, [top, bottom]) => {
        const { width, height } = canvas;
        const copy = new OffscreenCanvas(width, Math.round((bottom - top) * height)).getContext('2d')!;
        copy.drawImage(canvas, 0, -top * height);
        const { data } = copy.getImageData(0, 0, width, copy.canvas.height);
        let end = 0;
        for (let i = 0; i < data.length; i += 4)
          if (data[i]! < 200) end = Math.max(end, ((i / 4) % width) + 1);
        return end / width;
      },
      [from, to] as const,
    );
}

async function offlineCopy(page: Page): Promise<Page> {
  await button(page, 'Export').click();
  const file = await download(page, 'Offline page (.html)');
  const other = await page.context().browser()!.newPage({ offline: true });
  await withoutArial(other);
  await other.goto(pathToFileURL(file).href);
  return other;
}

/** Makes the page measure what a computer without Arial or Liberation Sans would. */
async function withoutArial(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const measure = Reflect.get(CanvasRenderingContext2D.prototype, 'measureText');
    CanvasRenderingContext2D.prototype.measureText = function (text) {
      this.font = this.font.replace('Arial', 'monospace');
      return measure.call(this, text);
    };
  });
}

test('Chinese Beamer slides keep their text, also in an offline page', async ({ page }) => {
  const maps: string[] = [];
  page.on('request', (request) => request.url().includes('/cmaps-') && maps.push(request.url()));
  await page.route('**/cmaps-*', (route) => route.abort());
  await page.goto('./#/lectures');
  await page.getByLabel('Import').setInputFiles(deck('chinese-beamer'));
  await expect(page.getByText('A character map for its text could not be downloaded')).toBeVisible();
  await page.unroute('**/cmaps-*');
  await importLecture(page, deck('chinese-beamer'));
  await expect(itemTitles(page)).toHaveText(['Raft 的领导者选举']);
  // The title reaches this far only with its Chinese.
  expect(await inkEnd(page.locator('.builder-preview'), 0, 0.15)).toBeGreaterThan(0.2);
  expect(new Set(maps).size).toBe(1);
  const other = await offlineCopy(page);
  expect(await inkEnd(other.locator('main'), 0, 0.15)).toBeGreaterThan(0.2);
  await other.close();
});

test('bold Arial that is not embedded keeps its widths on a computer without it', async ({ page }) => {
  const pdf = makePdf([{ title: 'W' }])
    .toString('latin1')
    .replace('/Helvetica ', '/Arial,Bold');
  const file = { name: 'bold.pdf', mimeType: 'application/pdf', buffer: Buffer.from(pdf, 'latin1') };
  // The letter starts at 60 of 960 points, and is 0.944 of its 40 points wide. That of DejaVu Sans is 1.103.
  const expectWidth = async (container: Locator): Promise<void> =>
    expect(Math.abs(960 * (await inkEnd(container, 0, 0.3)) - (60 + 0.944 * 40))).toBeLessThan(3);
  await withoutArial(page);
  await page.goto('./#/lectures');
  const font = page.waitForResponse(/LiberationSans-Bold-/);
  await page.getByLabel('Import').setInputFiles(file);
  await font;
  await expectWidth(page.locator('.builder-preview'));
  const other = await offlineCopy(page);
  await expectWidth(other.locator('main'));
  expect(
    readFileSync(new URL(other.url().replace(/#.*/, '')), 'utf8').includes('"LiberationSans-Bold.ttf":'),
  ).toBe(true);
  await other.close();
});

test('a corrected letter does not move notes to the next, similar page', async ({ page }) => {
  await importLecture(page, deck('frames-typo'));
  await field(page, 'Private notes').fill('On the first page.');
  await page.getByLabel('Replace PDF').setInputFiles(deck('frames-fixed'));
  await expect(page.getByText('2 pages matched')).toBeVisible();
  await itemTitles(page).first().click();
  await expect(field(page, 'Private notes')).toHaveValue('On the first page.');
});

/** The note page has a gray header and a date, which reach the right edge. The slide has only its title there. */
async function expectSlideAlone(container: Locator): Promise<void> {
  const canvas = container.locator('canvas[data-page]').first();
  const aspect = await canvas.evaluate(({ width, height }: HTMLCanvasElement) => width / height);
  expect(aspect).toBeCloseTo(16 / 9, 1);
  expect(await inkEnd(container, 0, 0.25)).toBeGreaterThan(0.1);
  expect(await inkEnd(container, 0, 0.25)).toBeLessThan(0.5);
  await expect(container.page().locator('body')).not.toContainText(SECRET);
}

test('Beamer’s notes go to the presenter only, and no students’ copy has them unless asked', async ({
  page,
}) => {
  const mistakes = mistakesOf(page);
  const address = await importLecture(page, deck('beamer-notes'));
  await itemTitles(page).nth(1).click();
  await expect(page.getByText('The right half of this page holds speaker notes')).toBeVisible();
  await expectSlideAlone(page.locator('.builder-preview'));
  await expectSlideAlone(page.locator('.builder-item').nth(1));
  await saved(page);
  const hasNotes = async (pdf: Uint8Array): Promise<boolean> => {
    const text = await textInFile(pdf);
    expect(text).toContain('Leaderelection');
    return text.includes(SECRET.replaceAll(' ', ''));
  };
  const pdfInArchive = async (): Promise<Uint8Array> =>
    Object.entries(unzipSync(readFileSync(await download(page, 'Lecture file (.zip)')))).find(([name]) =>
      name.endsWith('.pdf'),
    )![1];
  const expectPageWithoutNotes = async (html: string): Promise<void> => {
    expect(html.includes(SECRET)).toBe(false);
    expect(await hasNotes(fromBase64(splitPage(html)!.decks[0]!.base64))).toBe(false);
  };
  await button(page, 'Export').click();
  expect(await hasNotes(await pdfInArchive())).toBe(false);
  await page.getByText('Include the speaker notes in beamer-notes.pdf').click();
  expect(await hasNotes(await pdfInArchive())).toBe(true);
  // An offline page that has the notes removes them by itself.
  const other = await page.context().browser()!.newPage({ offline: true });
  await other.goto(pathToFileURL(await download(page, 'Offline page (.html)')).href);
  await button(other, 'Export').click();
  const students = await download(other, 'Offline page (.html)');
  await expectPageWithoutNotes(readFileSync(students, 'utf8'));
  await other.goto(`${pathToFileURL(students).href}#/lectures/in-this-file/present/page-2`);
  await expectSlideAlone(other.locator('.presentation-screen'));
  await other.close();
  await page.getByRole('link', { name: 'Assign', exact: true }).click();
  const scorm = unzipSync(readFileSync(await download(page, 'SCORM package (.zip)')));
  await expectPageWithoutNotes(strFromU8(scorm['index.html']!));

  await page.goto(`${address}/handout/students`);
  const printed = page.getByRole('img', { name: /^Leader election/ }).first();
  expect(
    await printed.evaluate((image: HTMLImageElement) => image.naturalWidth / image.naturalHeight),
  ).toBeCloseTo(16 / 9, 1);
  expect(await page.content()).not.toContain(SECRET);

  await page.goto(`${address}/present/page-2`);
  const presenter = await openPresenter(page);
  const notes = presenter.getByRole('region', { name: 'Notes', exact: true });
  await expect(notes).toContainText(SECRET);
  expect(await inkEnd(notes, 0.25, 0.5)).toBeGreaterThan(0.2);
  await expectSlideAlone(page.locator('.presentation-screen'));
  expect(mistakes).toEqual([]);
});
