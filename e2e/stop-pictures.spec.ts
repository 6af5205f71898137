/** A stop's picture shows its sentence wherever it is drawn, and the pictures of arguments can be operated. */
import { expect } from '@playwright/test';
import { navigate, openLesson, stayInWindow, test } from './helpers.ts';

test('a refusal stays with its reason, in the lesson and on the projector', async ({ open: page }) => {
  await openLesson(page, 'five-servers/promise?stop=elect-s3');
  await expect(page.locator('.trail')).toHaveCount(3);
  await expect(page.locator('.trail-label', { hasText: 'log is behind' }).first()).toBeVisible();
  await stayInWindow(page);
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(
    page.locator('.presentation-screen .trail-label', { hasText: 'log is behind' }).first(),
  ).toBeVisible();
});

test('an illustrated question does not say what is chosen', async ({ open: page }) => {
  await openLesson(page, 'paxos-four-phases/highest?stop=two-reports');
  await expect(page.locator('.trail')).toHaveCount(3);
  await expect(page.locator('.ballot-quorum')).toHaveCount(0);
});

test('the keyboard pulls two quorums apart, and stays at the stop', async ({ open: page }) => {
  await openLesson(page, 'quorums-whom/read-write?stop=sizes');
  await expect(page.locator('.overlap-verdict')).toContainText('always share');
  await page.getByRole('button', { name: 'Decrease write' }).press('Space');
  await expect(page.locator('.overlap-verdict')).toHaveText('They can miss each other.');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.overlap-outline')).toHaveCount(1);
  await expect(page.locator('.overlap button')).toHaveCount(0);
});

test('the slider reruns the lease with another clock', async ({ open: page }) => {
  await openLesson(page, 'raft-reading/clock?stop=stale-reply');
  await expect(page.locator('.compared-outcome')).toContainText('stale');
  const slider = page.getByRole('slider', { name: /clock/ });
  await slider.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', '25');
  await slider.press('End');
  await expect(page.locator('.compared-outcome')).toContainText('C2 waits');
});

test('an article gives each argument a figure', async ({ open: page }) => {
  await navigate(page, '#/article/paxos-four-phases');
  await expect(page.locator('.compared-outcome:not(:empty)')).toHaveText([
    'the cat was chosen',
    'nothing was chosen',
  ]);
  for (const hasText of ['asked by P3', 'asked by P2']) {
    const outlines = page.locator('.network', { hasText }).locator('.ballot-quorum');
    await expect(outlines).toHaveCount(2);
    const quorums = await outlines.evaluateAll((all) =>
      all.map((one) => one.getAttribute('data-members')!.split(' ')),
    );
    expect(quorums[0]!.filter((id) => quorums[1]!.includes(id))).toEqual(['A2']);
  }
  await expect(page.locator('.trail-label').first()).toBeVisible();
});
