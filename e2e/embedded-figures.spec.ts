/** What an embedded lesson draws. `layout.spec.ts` checks every stop, and `embedding.spec.ts` the hosts. */
import { expect, type Page } from '@playwright/test';
import { faultsOf, hiddenContent } from './checks.ts';
import { menuOf, node, pressUntil, sentence, test } from './helpers.ts';

async function embed(page: Page, place: string, width = 390, height = 640): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.goto(`./?embed=1#/lesson/${place.replace(/^[\w-]+/, '$&.latest')}`);
}

test('a small frame shows the panel that a stop is about, and lets the reader switch', async ({ page }) => {
  await embed(page, 'leader-collects/known?stop=ask-known');
  const table = page.locator('.received table');
  await expect(table).toBeInViewport({ ratio: 1 });
  await expect(node(page, 'P1')).toBeHidden();
  expect([...(await faultsOf(page)), ...(await hiddenContent(page))]).toEqual([]);
  await page.getByRole('button', { name: 'Show: Network' }).click();
  await expect(node(page, 'P1')).toBeVisible();
  await expect(table).toHaveCount(0);

  // The choice lasts for one stop.
  await pressUntil(page, 'PageDown', '.question-why');
  await expect(page.locator('.question-why')).toBeVisible();
  await page.getByRole('button', { name: 'Back' }).click();
  await expect(table).toBeVisible();

  await page.setViewportSize({ width: 960, height: 600 });
  for (const picture of [table, node(page, 'P1')]) await expect(picture).toBeVisible();
  await expect(page.getByRole('button', { name: /^Show: / })).toHaveCount(0);
});

test('a small frame keeps a quorum system that replaces the network', async ({ page }) => {
  await embed(page, 'quorums-your-own/votes');
  await expect(page.locator('.quorum-weights')).toBeVisible();
  await expect(page.locator('.network')).toHaveCount(0);
});

test('names a violation, but not during a question', async ({ page }) => {
  await embed(page, 'leader-collects/known?stop=ask-known');
  await expect(page.locator('.question')).toBeVisible();
  await expect(page.locator('.violation-banner')).toHaveCount(0);
  // The question does not fit, so Next first scrolls to its end.
  await expect(page.getByRole('button', { name: 'Continue reading' })).toBeVisible();
  await pressUntil(page, 'PageDown', '.question-why');
  await expect(page.locator('.violation-banner')).toContainText('Agreement');

  // Of several, it names the one that the step is about.
  await embed(page, 'raft-best-leader/lost?stop=settle');
  await expect(page.locator('.violation-banner')).toContainText('State machine safety');
});

test('explains a what-if, which the lesson’s text does not describe', async ({ page }) => {
  await embed(page, 'raft-log-repair/probe?stop=guess', 960, 600);
  await expect(node(page, 'S2')).toBeVisible();
  await expect(sentence(page)).toBeHidden();
  await (await menuOf(page, 'S2')).getByRole('button', { name: /^Crash/ }).click();
  await expect(page.locator('.explanation')).toContainText('You crashed S2.');
});

test('a pair takes an answer from the right figure too', async ({ page }) => {
  await embed(page, 'paxos-two-leaders/late?stop=ask-late', 1280, 720);
  const option = page.getByRole('radio', { name: /A3/ });
  await expect(option).not.toBeChecked();
  await page.locator('.embed-figure .figure').nth(1).locator('[data-node="A3"]').click();
  await expect(option).toBeChecked();
});
