/** What the owner of some work is told when the browser will not keep it. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { write } from './build-helpers.ts';
import { SLIDES } from './decks/travel-helpers.ts';
import { test } from './helpers.ts';
import { button, download, field, saved } from './lecture-helpers.ts';
import { newDevice } from './new-device.ts';

const offer = (page: Page): Locator => page.getByText(/^This browser may delete/);

async function answerPersist(page: Page, isGranted: boolean): Promise<void> {
  await page.addInitScript((answer) => {
    navigator.storage.persist = () => {
      document.documentElement.dataset.asked = '';
      return Promise.resolve(answer);
    };
  }, isGranted);
}

async function importSlides(page: Page): Promise<void> {
  await page.goto('./#/lectures');
  await page.getByLabel('Import').setInputFiles(SLIDES);
  await expect(page.getByText(/\b3 items/)).toBeVisible();
}

test('a backup is offered for a lecture, a lesson and code that the browser may delete', async ({ page }) => {
  await answerPersist(page, false);
  // As in Firefox and Safari.
  await page.addInitScript(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  await importSlides(page);
  await expect(offer(page)).toContainText('this lecture');
  await button(page, 'Dismiss').click();
  await page.reload();
  await saved(page);
  await expect(offer(page)).toHaveCount(0);

  await page.goto('./#/write');
  await page.locator('input[type=file]').first().setInputFiles('e2e/fixtures/lessons/table.md');
  await expect(offer(page)).toContainText('this lesson');

  await page.goto('./#/build/raft');
  await write(page, '// my own code');
  await page.reload();
  await expect(offer(page)).toContainText('your code');
  expect(JSON.parse(readFileSync(await download(page, 'Save a backup'), 'utf8'))).toMatchObject({
    code: { raft: { code: '// my own code' } },
    lessons: { length: 1 },
    lectures: { length: 1 },
    decks: { length: 1 },
  });
  await expect(page.getByText('To restore it, choose Import progress')).toBeVisible();
});

test('where storage is persistent, a chosen file is still offered, follows a reload, and restores the lecture', async ({
  page,
  browser,
}) => {
  await answerPersist(page, true);
  // No test can operate the system's dialog. A file in the origin's private file system has the same kind of handle.
  await page.addInitScript(
    `window.showSaveFilePicker = async () => (await navigator.storage.getDirectory()).getFileHandle('week.zip', { create: true })`,
  );
  await importSlides(page);
  await expect(page.locator('html[data-asked]')).toBeAttached();
  await button(page, 'Keep a backup file…').click();
  await expect(page.getByText('Backed up ·')).toBeVisible();
  await expect(offer(page)).toHaveCount(0);
  await page.reload();
  await expect(page.getByText('Backed up ·')).toBeVisible();
  await field(page, 'Private notes').fill('After the reload');
  const inFile = (): Promise<string> =>
    page.evaluate(async () => {
      const file = await (await (await navigator.storage.getDirectory()).getFileHandle('week.zip')).getFile();
      return Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(
        '',
      );
    });
  await expect.poll(() => inFile().catch(() => '')).toContain('After the reload');

  const other = await newDevice(browser);
  await other.goto('./#/lectures');
  const buffer = Buffer.from(await inFile(), 'latin1');
  await other.getByLabel('Import').setInputFiles({ name: 'week.zip', mimeType: 'application/zip', buffer });
  await expect(field(other, 'Private notes')).toHaveValue('After the reload');
  await expect(other.locator('.builder-preview canvas[data-page]')).toBeVisible();
  await other.close();
});

test('a lecture whose PDF was refused is not called saved', async ({ page }) => {
  await page.addInitScript(() => {
    const put = Reflect.get(IDBObjectStore.prototype, 'put');
    IDBObjectStore.prototype.put = function (value, key) {
      if (this.name === 'decks') throw new DOMException('', 'QuotaExceededError');
      return put.call(this, value, key);
    };
  });
  await importSlides(page);
  await expect(page.getByText('is kept only until you close')).toBeVisible();
  await button(page, 'Add slide').click();
  await expect(page.locator('.builder-total')).toContainText('Not saved · 4 items');
  await page.getByRole('link', { name: 'Lectures', exact: true }).click();
  await expect(page.getByText('Not saved: the browser refused')).toBeVisible();
});
