/** Handouts and QR codes. */
import { expect } from '@playwright/test';
import { arrive, navigate, openLesson, test } from './helpers.ts';

test('a handout fills its sheets and keeps answers for the last ones', async ({ open: page }) => {
  await navigate(page, '#/handout/raft-one-leader');
  await expect(page.getByTestId('pages')).toHaveText(/pages, A4 or Letter/, { timeout: 60_000 });
  const steps = page.locator('article .part:has(.paper-picture)');
  await expect(steps).toHaveCount(11);
  await expect(steps.nth(0)).toContainText('Whose election timeout will expire first?');
  await expect(steps.nth(0)).toContainText('Time advances to 120 ms');
  await expect(steps.nth(0).locator('.paper-picture > svg')).not.toContainText(/candidate/i);
  await expect(steps.nth(2)).toContainText('When does S3 become leader?');
  await expect(steps.nth(2).locator('.paper-picture > svg')).not.toContainText(/leads|3 of 5|^leader/i);
  await expect(page.locator('.paper-question ~ *')).toHaveCount(0);
  const articles = await page.locator('article').count();
  expect(articles, 'sheets for eleven steps, their notes and the answers').toBeLessThanOrEqual(7);
  // Text that follows a question moves to the answer sheets.
  await expect(page.locator('article').last()).toContainText('writes them to disk before it replies');
});

test('the QR code fills the screen, and long words in a notice do not widen the page', async ({
  open: page,
}) => {
  await openLesson(page, 'raft-one-leader');
  await page.keyboard.press('q');
  await page.getByRole('button', { name: 'Enlarge', exact: true }).click();
  const code = (await page.locator('.share-code svg').boundingBox())!;
  const { width, height } = page.viewportSize()!;
  expect(code.width).toBeGreaterThan(0.9 * Math.min(width, height));
  expect(code.y).toBeGreaterThanOrEqual(0);
  expect(code.y + code.height).toBeLessThanOrEqual(height);
  await page.setViewportSize({ width: 390, height: 844 });
  for (const place of [`lesson/${'x'.repeat(300)}`, `lesson/raft-one-leader/${'x'.repeat(300)}`]) {
    await arrive(page, `#/${place}`);
    await expect(page.getByRole('alert')).toContainText('xxx');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  }
});
