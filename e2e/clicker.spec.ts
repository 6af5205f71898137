/** A presenter's clicker sends PageDown and PageUp, which must work wherever the focus is. */
import { expect, type Page } from '@playwright/test';
import { playhead, node, openLesson, placeOf, test } from './helpers.ts';

const start = 'raft-log-repair/conflict?stop=run-until-2';
const counter = (page: Page) => page.getByRole('button', { name: /^Step \d+ of/ });
const path = (page: Page): string => new URL(page.url()).pathname;
/** Describes the focused element. */
const focus = (page: Page) =>
  page.evaluate(() => {
    const it = document.activeElement;
    return `${it?.tagName} ${it?.getAttribute('aria-label') ?? it?.textContent?.slice(0, 40)}`;
  });

test.describe('a clicker works', () => {
  test.beforeEach(async ({ open: page }) => {
    await openLesson(page, start);
  });

  test('on a page that was just opened', async ({ open: page }) => {
    const before = path(page);
    await page.keyboard.press('PageDown');
    await expect(counter(page)).toHaveText(/^Step 5 of/);
    await page.keyboard.press('PageUp');
    await expect(counter(page)).toHaveText(/^Step 4 of/);
    expect(path(page)).toBe(before);
  });

  test('with any element focused, without moving the focus', async ({ open: page }) => {
    await page.getByRole('button', { name: 'Show timeline' }).click();
    for (const there of [
      page.getByRole('button', { name: 'Search the course' }),
      page.getByRole('button', { name: 'Logs', exact: true }),
      page.getByRole('button', { name: 'Partition' }),
      node(page, 'S1'),
      page.locator('[data-entry][tabindex="0"]'),
      playhead(page),
    ]) {
      await there.focus();
      await expect(there).toBeFocused();
      await page.keyboard.press('PageDown');
      await expect(counter(page)).toHaveText(/^Step 5 of/);
      await expect(there).toBeFocused();
      await page.keyboard.press('PageUp');
      await expect(counter(page)).toHaveText(/^Step 4 of/);
      await expect(there).toBeFocused();
    }
    await page.getByRole('button', { name: 'Hide timeline' }).click();
  });

  test('after a click on a node, closing its menu', async ({ open: page }) => {
    await node(page, 'S2').click();
    const menu = page.getByRole('dialog', { name: 'Actions for S2' });
    await expect(menu).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(counter(page)).toHaveText(/^Step 5 of/);
    await expect(menu).toHaveCount(0);
    await expect(node(page, 'S2')).toBeFocused();
    await page.keyboard.press('PageUp');
    await expect(counter(page)).toHaveText(/^Step 4 of/);
  });

  test('after an answer was clicked', async ({ open: page }) => {
    await openLesson(page, 'raft-one-leader/majority');
    await page.getByRole('radio', { name: 'When it has three of the five votes.' }).click();
    const held = await focus(page);
    await page.keyboard.press('PageUp');
    await expect(counter(page)).toHaveText(/^Step 2 of/);
    await page.keyboard.press('PageDown');
    await expect(counter(page)).toHaveText(/^Step 3 of/);
    await page.getByRole('radio', { name: 'When it has three of the five votes.' }).click();
    expect(await focus(page)).toBe(held);
    await page.keyboard.press('PageDown');
    await expect(page.locator('.question-why')).toContainText('Correct.');
    await expect(counter(page)).toHaveText(/^Step 3 of/);
  });

  test('and a button held down does not skip steps', async ({ open: page }) => {
    await openLesson(page, 'raft-diverging-logs/portrait');
    await page.keyboard.down('PageUp');
    for (let i = 0; i < 5; i++) await page.keyboard.down('PageUp');
    await page.keyboard.up('PageUp');
    // Back stops at the question of that step, which has not been seen yet.
    await expect.poll(() => placeOf(page)).toBe('#/lesson/raft-diverging-logs/memory');
    await page.keyboard.press('PageUp');
    await expect.poll(() => placeOf(page)).toBe('#/lesson/raft-diverging-logs/meanwhile');
  });

  test('and changes only the step in the URL', async ({ open: page }) => {
    await openLesson(page, 'raft-diverging-logs/portrait');
    const [before, entries] = [path(page), await page.evaluate(() => history.length)];
    await page.keyboard.press('PageUp');
    await expect.poll(() => placeOf(page)).toMatch(/^#\/lesson\/raft-diverging-logs\/(?!portrait)/);
    expect(path(page)).toBe(before);
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });
});
