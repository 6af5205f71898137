/** Side-by-side lessons on the projector: each run shows its own evidence. */
import { expect, type Page } from '@playwright/test';
import { openLesson, test } from './helpers.ts';

async function project(page: Page, stop: string) {
  await openLesson(page, stop);
  await page.keyboard.press('h');
  const figures = page.locator('.presentation .figure');
  await expect(figures).toHaveCount(2);
  return [figures.first(), figures.last()] as const;
}

test('shows the panel that the step asks for', async ({ page }) => {
  for (const figure of await project(page, 'paxos-remember/word?stop=ask-word'))
    await expect(figure.locator('[data-panel=ledger] .ballot-title').first()).toBeVisible();
});

test('narrates both runs when they differ', async ({ page }) => {
  await project(page, 'raft-why-every-rule/paper?stop=crash-s1');
  const narration = page.locator('.presentation-sentence');
  await expect(narration).toBeVisible();
  await expect(narration.locator('span')).toHaveText([
    /^Left: .*its log from disk/,
    /^Right: .*has lost its log/,
  ]);
});

test('shows each client’s result, and marks only the run that violates a property', async ({ page }) => {
  const [left, right] = await project(page, 'raft-reading.1.2.0/new?stop=settle');
  await expect(left.locator('[data-node=C2]')).toContainText('unset');
  await expect(right.locator('[data-node=C2]')).toContainText('X=1');
  const marks = await page
    .locator('.presentation .figure-title')
    .evaluateAll((titles) =>
      titles.map((title) => getComputedStyle(title, '::before').content.includes('✕')),
    );
  expect(marks).toEqual([true, false]);
  await expect(page.locator('.presentation .violation-banner .status-badge')).toHaveAccessibleName(
    /^Violated \(left\)/,
  );
});

test('says what a newly violated property requires', async ({ page }) => {
  await project(page, 'paxos-two-leaders/line?stop=answer-line');
  // A headline takes the place of the full text.
  await page.keyboard.press(',');
  await expect(page.getByText('Monotonicity: np never decreases')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.locator('.presentation-property')).toHaveCount(0);
});

test('shows a space-time diagram of each run if the step asks for one', async ({ page }) => {
  await project(page, 'raft-peace/dice');
  await expect(page.locator('.presentation .space-time-names')).toHaveText([/S1.*S4/, /S1.*S4/]);
});

test('a node on the right opens the menu, whose actions apply to both runs @ci', async ({ page }) => {
  const figures = await project(page, 'raft-why-every-rule/paper?stop=crash-s1');
  await figures[1].locator('[data-node=S3]').click();
  await page.getByRole('button', { name: /^Crash/ }).click();
  for (const figure of figures)
    await expect(figure.locator('[data-node=S3]')).toHaveAccessibleName(/crashed/);
});

test('names each of two quorums, and draws them with different lines', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  // Full screen would replace the viewport's size.
  await page.addInitScript(() =>
    Object.defineProperty(Element.prototype, 'requestFullscreen', { value: undefined }),
  );
  const [, right] = await project(page, 'pbft-overlap.1.2.0/behind?stop=settle');
  const names = right.locator('.loop-key span').filter({ visible: true });
  await expect(names).toHaveText(['X=1', 'X=2']);
  for (const lines of [right.locator('.loop-line'), names.locator('path')]) {
    await expect(lines.first()).toHaveCSS('stroke-width', '3.5px');
    await expect(lines.last()).toHaveCSS('stroke-width', '1px');
  }
});
