/** Building, saving and exporting lectures. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { faultsOf, hiddenContent } from './checks.ts';
import { mistakesOf, stayInWindow, test } from './helpers.ts';
import {
  button,
  clickTo,
  download,
  field,
  importLecture,
  itemTitles,
  openPresenter,
  SAMPLE_LECTURE,
  saved,
  screenTitle,
} from './lecture-helpers.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const STEPS = [
  'A lieutenant is the traitor',
  'Phase 2: prepare',
  'Counting acceptances',
  'A follower falls behind',
];
const TITLES = ['Why majorities?', ...STEPS, 'Summary'];

async function addSlide(page: Page, title: string, text = ''): Promise<void> {
  await button(page, 'Add slide').click();
  await page.keyboard.insertText(title);
  await field(page, 'Slide text').fill(text);
}

async function addSteps(page: Page, titles: readonly string[]): Promise<void> {
  await button(page, 'Add demonstration or lesson').click();
  for (const title of titles) {
    await field(page, 'Search demonstrations and lessons').fill(title);
    await button(page, `Add: ${title}`).first().click();
    await expect(button(page, `Add again: ${title}`)).toBeVisible();
  }
  await button(page, 'Done').click();
}

test('a lecture with four protocols is built, given in two windows, and opened offline in a fresh profile @ci', async ({
  page,
  browser,
}) => {
  test.slow();
  const mistakes = mistakesOf(page);
  await page.goto('./#/lectures');
  await button(page, 'New lecture').click();
  await field(page, 'Lecture title').fill('Week 3: consensus');
  await addSlide(page, 'Summary', '- Quorums <b>intersect</b>. <!-- PRIVATE comment -->');
  await addSteps(page, STEPS);
  await field(page, 'Private notes').fill('PRIVATE: wait for hands.');
  await addSlide(page, 'Why majorities?', 'Because $2(f + 1) > 2f + 1$.');
  await page.getByLabel('Minutes').fill('1.5');
  await page.getByLabel('Add image').setInputFiles('e2e/fixtures/lessons/quorum.png');
  await expect(page.locator('.builder-preview img')).toBeVisible();
  await itemTitles(page).last().dragTo(itemTitles(page).first());
  await itemTitles(page).nth(1).click();
  for (const _ of STEPS) await page.keyboard.press('Alt+ArrowDown');
  await page.keyboard.press('Delete');
  await expect(itemTitles(page)).toHaveCount(5);
  await page.keyboard.press('ControlOrMeta+z');
  await saved(page);
  await page.reload();
  await expect(itemTitles(page)).toHaveText(TITLES);
  await expect(page.locator('.builder-item > p > small')).toContainText([
    'Slide',
    /generals/i,
    'PBFT',
    'Paxos',
    'Raft',
  ]);
  await expect(page.locator('.builder-item .still')).toHaveCount(4);
  await expect(page.getByText('6 items, 12 min')).toBeVisible();

  await button(page, 'Export').click();
  const html = await download(page, 'Offline page (.html)');
  expect(readFileSync(html, 'utf8')).not.toMatch(/PRIVATE(:| comment)/);
  expect(readFileSync(await download(page, 'Backup (.md)'), 'utf8')).toContain(
    '## A follower falls behind {step=raft-diverging-logs/nap}\n\n> [!speaker]\n> PRIVATE: wait for hands.',
  );
  await button(page, 'Close').click();

  await stayInWindow(page);
  await page.getByRole('link', { name: 'Present', exact: true }).click();
  const presenter = await openPresenter(page);
  const presenterMistakes = mistakesOf(presenter);
  for (const [i, title] of STEPS.entries()) {
    const [clicked, other] = i % 2 === 0 ? [presenter, page] : [page, presenter];
    expect(await clickTo(clicked, title)).toEqual([TITLES[i], title]);
    await expect(screenTitle(other)).toHaveText(title);
    await expect(other.locator('.presentation-screen [data-node]').first()).toBeVisible();
  }
  await expect(presenter.locator('.presenter-clock')).toContainText(/of 11:30.*this step: 7:15 to 10:30/);
  await expect(presenter.getByText('PRIVATE: wait for hands.')).toBeVisible();
  await expect(page.getByText('PRIVATE')).toHaveCount(0);
  await clickTo(presenter, 'Summary');
  await expect(page.locator('.lecture-slide li')).toHaveText('Quorums <b>intersect</b>.');
  await presenter.close();

  const fresh = await browser.newContext({ offline: true });
  const student = await fresh.newPage();
  const studentMistakes = mistakesOf(student);
  await student.goto(pathToFileURL(html).href);
  await expect(student.locator('main math')).toBeVisible();
  await expect(student.getByRole('img', { name: 'quorum' })).toBeVisible();
  await student.keyboard.press('h');
  expect(await clickTo(student, 'Summary')).toEqual(TITLES);
  expect(await clickTo(await openPresenter(student), TITLES[0]!, 'PageUp')).toEqual(TITLES.toReversed());
  await expect(screenTitle(student)).toHaveText(TITLES[0]!);
  await fresh.close();
  expect([...mistakes, ...presenterMistakes, ...studentMistakes]).toEqual([]);
});

test('two tabs lose nothing, and undo leaves the work of the other tab', async ({ page, context }) => {
  const address = await importLecture(page);
  const other = await context.newPage();
  // This tab is never notified, so each of its edits starts from an outdated version.
  await other.addInitScript(() =>
    Object.defineProperty(BroadcastChannel.prototype, 'onmessage', { value: null, writable: true }),
  );
  await other.goto(`${address}/edit`);
  await expect(itemTitles(other)).toHaveCount(6);
  await field(page, 'Title').fill('Mine');
  await addSlide(page, 'Added here');
  await saved(page);
  await field(other, 'Title').fill('Theirs');
  for (const tab of [page, other])
    await expect(itemTitles(tab)).toContainText(['Theirs', 'Mine', 'Added here']);
  for (const tab of [page, other])
    await expect(tab.getByText('Both versions were kept, and the second is item 2.')).toBeVisible();
  await button(page, 'Undo').click();
  await expect(itemTitles(page)).toContainText(['Theirs', 'Mine', 'Untitled slide']);
  await button(page, 'Redo').click();
  await expect(itemTitles(page)).toContainText(['Theirs', 'Mine', 'Added here']);
  await other.close();
});

test('a step of an own lesson travels in the link and in the progress export', async ({ page, browser }) => {
  await page.goto('./#/write');
  await page.locator('input[type=file]').setInputFiles('src/features/editor/gallery/empty.md');
  await expect(page).toHaveURL(/write\/own-/);
  await importLecture(page);
  await addSteps(page, ['The first step']);
  await button(page, 'Export').click();
  const link = await field(page, 'Link').inputValue();
  await page.goto('./#/');
  const progress = await download(page, 'Export progress');

  const other = await browser.newPage();
  await other.goto(link.slice(0, -20));
  await expect(other.getByRole('alert')).toContainText('damaged or incomplete');
  await other.goto(link);
  await button(other, 'Next').click();
  await expect(other.locator('article').getByText('The text that students read.')).toBeVisible();
  await button(other, 'Export').click();
  expect(readFileSync(await download(other, 'Backup (.md)'), 'utf8')).not.toMatch(/PRIVATE|What you say/);
  await other.goto('./#/');
  await other.getByLabel('Import progress').setInputFiles(progress);
  await expect(other.getByText('with 1 lecture')).toBeVisible();
  await other.goto('./#/lectures');
  await button(other, 'Delete').first().click();
  await button(other, 'Undo').click();
  await expect(button(other, 'Delete')).toHaveCount(2);
  await expect(other.getByText(/items · With notes · Saved \w+ \d/)).toHaveCount(1);
  await expect(other.getByText(/items · Saved \w+ \d/)).toHaveCount(1);
  await other.getByRole('link', { name: 'Edit' }).first().click();
  await expect(field(other, 'Private notes')).toHaveValue('PRIVATE: ask for an example.');
  await other.close();
});

test('a lecture that the browser refuses to save says so, and can be exported', async ({ page }) => {
  await page.goto('./#/lectures');
  await page.getByLabel('Import').setInputFiles('src/features/editor/gallery/empty.md');
  await expect(page.getByText('Line 1: this is not a lecture')).toBeVisible();
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await page.getByLabel('Import').setInputFiles(SAMPLE_LECTURE);
  await addSlide(page, 'Only in memory');
  await expect(page.getByText('The browser refused to save this lecture.')).toBeVisible();
  await button(page, 'Export').click();
  expect(readFileSync(await download(page, 'Lecture file (.md)'), 'utf8')).toContain('## Only in memory');
  await page.evaluate(() => (location.hash = '#/lectures'));
  await expect(page.getByText('7 items · With notes · Not saved')).toBeVisible();
});

for (const [colorScheme, width, height] of [
  ['light', 1280, 720],
  ['dark', 390, 844],
] as const)
  test(`the lecture pages pass axe and keep everything reachable: ${colorScheme}, ${width} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    const check = async (sign: string, within = 'body') => {
      await expect(page.locator(sign).first()).toBeVisible();
      expect
        .soft([...(await faultsOf(page, { within })), ...(await hiddenContent(page, within))], sign)
        .toEqual([]);
    };
    const address = await importLecture(page);
    await check('.builder-form');
    await button(page, 'Add demonstration or lesson').click();
    await field(page, 'Search demonstrations and lessons').fill('viewstamp');
    await check('[data-step]', 'dialog');
    await page.goto(`${address}/read/end`);
    await check('.lecture-reading');
    await page.keyboard.press('o');
    await check('.overview', 'dialog');
    await page.goto(`${address}/present/problem`);
    await check('.presentation table');
  });
