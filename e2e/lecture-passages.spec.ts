/** A lecturer trims a passage and changes it in place. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { faultsOf } from './checks.ts';
import { mistakesOf, pressUntil, stayInWindow, test } from './helpers.ts';
import {
  button,
  download,
  field,
  importLecture,
  itemTitles,
  openPresenter,
  saved,
} from './lecture-helpers.ts';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const projected = (page: Page) => page.locator('.presentation-headline').first();

async function editOnProjector(page: Page) {
  await page.mouse.move(600, 300);
  await button(page, 'Presenter tools').click();
  await page.getByRole('menuitem', { name: 'Edit', exact: true }).click();
  await expect(field(page, 'Sentence on the projector')).toBeFocused();
}

async function addToNewLecture(page: Page, query: string) {
  await page.goto('./#/lectures');
  await stayInWindow(page);
  await button(page, 'New lecture').click();
  await button(page, 'Add demonstration or lesson').click();
  await field(page, 'Search demonstrations and lessons').fill(query);
}

test('two passages are trimmed and reworded, presented, exported and opened again @ci', async ({ page }) => {
  const mistakes = mistakesOf(page);
  await addToNewLecture(page, 'figure 8');
  await page
    .locator('[data-demo=figure-8]')
    .getByRole('button', { name: /^Challenge only/ })
    .click();
  await button(page, 'Add: Committing entries from earlier terms (Figure 8)').click();
  await expect(itemTitles(page)).toHaveCount(2);
  await button(page, 'Done').click();
  await page.getByRole('combobox', { name: 'To' }).selectOption({ index: 1 });
  await expect(page.getByRole('group', { name: /Stops to show: \d of/ })).toBeVisible();
  await itemTitles(page).first().click();
  await expect(button(page, 'Challenge')).toHaveAttribute('aria-pressed', 'true');
  await expect(page.locator('.builder-total')).toContainText('with challenges on phones');
  await field(page, 'Sentence 2').fill('From the **builder**.');
  await saved(page);
  expect(await faultsOf(page)).toEqual([]);

  await page.getByRole('link', { name: 'Present', exact: true }).click();
  const presenter = await openPresenter(page);
  await editOnProjector(page);
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('From the projector.');
  await button(page, 'Save').click();
  for (const window of [page, presenter]) await expect(projected(window)).toHaveText('From the projector.');
  await pressUntil(page, 'PageDown', '.presentation-headline', 'From the builder.');
  await expect(presenter.getByRole('region', { name: 'Notes', exact: true })).toContainText('S2');
  await presenter.getByRole('button', { name: 'More tools' }).click();
  await button(presenter, 'Edit').click();
  await field(presenter, 'Sentence on the projector').fill('From the presenter view.');
  await button(presenter, 'Save').click();
  await expect(projected(page)).toHaveText('From the presenter view.');
  await presenter.close();

  await page.goto(page.url().replace(/present.*/, 'edit'));
  await button(page, 'Export').click();
  await expect(page.getByRole('region', { name: 'Video' })).toContainText(/Only “Figure 8[^]*\d+ s of video/);
  const file = await download(page, 'Lecture file (.md)');
  expect(readFileSync(file, 'utf8')).toMatch(/lecture: 4[^]*to=trap\/attack[^]*From the projector/);
  await page.evaluate(() => indexedDB.deleteDatabase('parley-lectures'));
  await page.reload();
  await importLecture(page, file);
  await expect(field(page, 'Sentence 1')).toHaveValue('From the projector.');
  await expect(itemTitles(page)).toHaveCount(2);
  expect(mistakes).toEqual([]);
});

test('the editor changes the passage, with its sentences, and leads back to where Undo reaches it', async ({
  page,
}) => {
  await addToNewLecture(page, 'figure 8');
  await page
    .locator('[data-demo=figure-8]')
    .getByRole('button', { name: /^Walkthrough only/ })
    .click();
  await button(page, 'Done').click();
  await field(page, 'Sentence 6').fill('Mine.');
  await saved(page);
  await page.getByRole('link', { name: 'Present', exact: true }).click();
  await editOnProjector(page);
  await button(page, 'Edit questions and actions').click();
  await expect(page.locator('.cm-activeLine')).toContainText(/^Mine\./);
  await page.keyboard.type('Also ');
  await expect(page.locator('.write-headline b')).toHaveText('Also Mine.');
  await page.keyboard.press('ControlOrMeta+Home');
  await expect(page.locator('.write-headline')).toContainText('Not in this item');
  await button(page, 'Back to the lecture').click();
  await expect(projected(page)).toHaveText('Also Mine.');
  await page.goto(page.url().replace(/present.*/, 'edit'));
  await expect(itemTitles(page)).toHaveCount(1);
  await expect(page.getByRole('group', { name: 'Stops to show: 5 of 10' })).toBeVisible();
  await expect(page.locator('.builder-item')).toContainText('Edited');
  await button(page, 'Undo').click();
  await expect(field(page, 'Sentence 6')).toHaveValue('Mine.');
});

test('a ready-made lecture is edited in a copy, at the same stop', async ({ page }) => {
  await page.goto('./#/lectures/raft-lecture/present/figure-8/1');
  await editOnProjector(page);
  await page.keyboard.type('Look. ');
  await button(page, 'Save').click();
  await expect(projected(page)).toContainText('Look. S1 crashes');
  await expect(page).toHaveURL(/lectures\/own-\w+\/present\/figure-8\/1$/);
});
