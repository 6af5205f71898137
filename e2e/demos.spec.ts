/** Demonstrations: the way to them, the ways to use them, and their layout on a small projector. */
import { expect, type Page } from '@playwright/test';
import { mistakesOf, openLesson, stayInWindow, test } from './helpers.ts';
import { button, itemTitles, openPresenter, screenTitle } from './lecture-helpers.ts';
import { walk } from './walk-stops.ts';

test.use({ viewport: { width: 1024, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const card = (page: Page, id: string) => page.locator(`[data-demo=${id}]`);
const headline = (page: Page) => page.locator('.presentation-headline');

async function advanceTo(page: Page, text: RegExp): Promise<void> {
  for (let presses = 0; presses < 60 && !text.test(await page.locator('main').innerText()); presses++)
    await page.keyboard.press('PageDown');
  await expect(page.locator('main')).toContainText(text);
}

test('from the home page, two clicks present Figure 8 to its end @smoke', async ({ page }) => {
  const mistakes = mistakesOf(page);
  await page.goto('./');
  await stayInWindow(page);
  await page.getByRole('link', { name: 'Teach', exact: true }).first().click();
  await expect(card(page, 'three-generals').locator('[data-node=L1]')).toBeInViewport();
  await card(page, 'figure-8').getByRole('link', { name: 'Present' }).click();
  await expect(screenTitle(page)).toContainText('Figure 8');
  for (const text of [/has been overwritten/, /does not commit it/, /no promise is broken/])
    await advanceTo(page, text);
  await expect(page.locator('.both-runs')).toContainText('b was never committed');
  for (const text of [/When does S5 lose its chance/, /What if/, /S5 cannot win/])
    await advanceTo(page, text);
  await page.keyboard.press('Escape');
  await expect(headline(page)).toContainText('What if');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('heading', { name: 'Teach with Parley' })).toBeVisible();
  expect(mistakes).toEqual([]);
});

test('a lesson’s text is in the presenter view until one key projects it, also after a reload', async ({
  page,
}) => {
  await openLesson(page, 'raft-one-leader');
  await page.keyboard.press('h');
  const presenter = await openPresenter(page);
  const text = await presenter.locator('.presenter-text p').last().innerText();
  await expect(headline(page)).toBeVisible();
  await expect(page.locator('main')).not.toContainText(text);
  await presenter.keyboard.press(',');
  await expect(page.locator('main')).toContainText(text);
  await expect(presenter.locator('.presenter-text')).toHaveCount(0);
  await page.reload();
  await expect(page.locator('main')).toContainText(text);
  await page.keyboard.press(',');
  await expect(headline(page)).toBeVisible();
});

test('the lecturer’s own what-if is explained, and R returns to the headline', async ({ page }) => {
  await page.goto('./#/lectures/demo--raft-election/present/raft-election.what-if/0');
  await page.locator('.presentation-screen [data-node=S3]').click();
  await page.getByRole('button', { name: /^Crash/ }).click();
  await expect(page.locator('.explanation-headline')).toContainText('takes over from S3');
  await page.keyboard.press('r');
  await expect(headline(page)).toContainText('What if');
});

test('one is added to a lecture as one item, which is printed with its question', async ({ page }) => {
  await page.goto('./#/demos/no-such');
  await expect(page.getByText('There is no demonstration called “no-such”')).toBeVisible();
  await card(page, 'split-vote').getByRole('button', { name: 'Add to a lecture' }).click();
  await button(page, 'Add to a new lecture').click();
  await page.getByRole('link', { name: 'Open the lecture' }).click();
  await expect(itemTitles(page)).toHaveText(['Two candidates at once']);
  await expect(page.locator('.builder-total')).toContainText('1 item, 5 min');
  await page.goto(page.url().replace(/edit.*/, 'handout'));
  await expect(
    page
      .getByText(/Who leads term 2/)
      .filter({ visible: true })
      .first(),
  ).toBeVisible();
});

test('its link presents it, and its frame plays it and survives a reload', async ({ page }) => {
  await page.goto('./#/demos');
  await card(page, 'split-vote').getByRole('button', { name: 'Link' }).click();
  const link = await page.getByTestId('share-link').inputValue();
  const frame = await page.getByTestId('share-embed').inputValue();
  await page.goto(/src="(.*?)"/.exec(frame)![1]!.replaceAll('&amp;', '&'));
  await expect(page.locator('.embed .presentation-headline')).toHaveText([/^S3 leads/, /^Your move/]);
  await advanceTo(page, /Who leads term 2/);
  await page.waitForURL(/split-vote\/split/);
  await page.reload();
  await expect(page.locator('.embed')).toContainText('Who leads term 2');
  await page.keyboard.press(',');
  await expect(headline(page)).toHaveCount(0);
  await page.goto(link);
  await expect(page.locator('.presentation h1')).toHaveText('Two candidates at once');
});

test.describe(() => {
  // The page then preloads its lazy parts. One that loads on demand can arrive too late to be measured.
  test.use({ refusesServiceWorker: true });

  test('each has a picture in the gallery, and fits a projector of 1024 × 768 @slow', async ({ page }) => {
    test.slow();
    const mistakes = mistakesOf(page);
    await page.goto('./#/demos');
    await expect(card(page, 'figure-8')).toBeVisible();
    const ids: string[] = [];
    for (const one of await page.locator('[data-demo]').all()) {
      await one.scrollIntoViewIfNeeded();
      await expect(one.locator('[data-node]').first()).toBeVisible();
      ids.push((await one.getAttribute('data-demo'))!);
    }
    for (const id of ids) {
      await page.goto(`./#/demos/${id}`);
      await page.waitForURL(`**/present/${id}/0`);
      expect.soft(await page.evaluate(walk, [1024, 768] as const)).toEqual([]);
    }
    expect(mistakes).toEqual([]);
  });
});
