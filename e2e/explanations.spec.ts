import { expect, type Locator, type Page } from '@playwright/test';
import { arrive, menuOf, openLesson, stayInWindow, test, visitLab } from './helpers.ts';

const THREE_LEFT = 'five-servers/bear?beat=1&stop=elect-s5';

const headline = (page: Page): Locator => page.locator('.explanation').getByRole('heading');
const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name }).click();

async function crash(page: Page, ...ids: readonly string[]): Promise<void> {
  for (const id of ids) await (await menuOf(page, id)).getByRole('button', { name: `Crash ${id}` }).click();
}

test('a what-if plays to its evidence, survives a reload, and can be repaired', async ({ page }) => {
  await openLesson(page, THREE_LEFT);
  await expect(page.locator('[data-entry]').first()).toBeVisible();
  const figure = page.locator('.figure-main');
  const before = await figure.boundingBox();
  await crash(page, 'S5');
  await expect(figure).toContainText('reaches 2, needs 3');
  await expect(page.getByTestId('explained')).toContainText('You crashed S5. Nobody can be elected.');
  await expect(page.locator('.lesson-prose, .workbench-timeline')).toHaveCount(0);
  expect(await figure.boundingBox()).toEqual(before);
  await expect(page).toHaveURL(/&at=/);
  await page.reload();
  await expect(headline(page)).toHaveText('Nobody can be elected');
  await expect(figure).toContainText('reaches 2, needs 3');
  await press(page, 'Restart S5');
  await press(page, /^Why\? S\d leads/);
  await expect(page.locator('.explanation')).toContainText('any two majorities overlap');
  await expect(page.getByRole('link', { name: /See it in a lesson/ })).toHaveAttribute(
    'href',
    /raft-one-leader\/majority$/,
  );
});

test.describe('with reduced motion', () => {
  test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

  test('a question about a node is in the address, and Esc returns to the text', async ({ page }) => {
    await openLesson(page, THREE_LEFT);
    await menuOf(page, 'S5');
    await press(page, 'Why?');
    await press(page, 'Why is S5 the leader?');
    await expect(page).toHaveURL(/why=role\.S5/);
    await page.reload();
    await expect(headline(page)).toHaveText('Why is S5 the leader?');
    await expect(page.locator('.figure-main')).toContainText('✓ vote');
    await page.keyboard.press('Escape');
    await expect(page.locator('.lesson-prose')).toContainText('Any three servers will do');
  });

  test('the projector and an embed have the same headline', async ({ page }) => {
    await stayInWindow(page);
    await openLesson(page, THREE_LEFT);
    await crash(page, 'S5');
    await expect(page).toHaveURL(/&at=/);
    const { hash } = new URL(page.url());
    await press(page, 'Present');
    await expect(page.locator('.presentation-words')).toContainText('Nobody can be elected.');
    await page.goto(`?embed=1${hash}`);
    await expect(page.locator('.embed .explanation h2')).toHaveText('Nobody can be elected');
  });

  test('a phone shows the lab’s explanation together with the figure', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await visitLab(page, 'raft/three');
    await crash(page, 'S1', 'S2');
    await expect(headline(page)).toHaveText(/^No/);
    await expect(page.locator('.figure-main')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.explanation-reasons')).toBeInViewport({ ratio: 1 });
  });

  test('a task keeps the lesson’s buttons, and explains a failed attempt', async ({ page }) => {
    await openLesson(page, 'generals-camp');
    const { x, y, width, height } = (await page.locator('.lesson-nav .button-primary').boundingBox())!;
    await arrive(page, '#/end/generals-camp');
    await press(page, 'Run all rounds');
    await expect(page.locator('.task-news')).toContainText('L1 and L2 have not decided differently.');
    await press(page, 'Why? L2 decides ATTACK.');
    await expect(headline(page)).toHaveText('L2 decides ATTACK');
    const there = await page.evaluate(
      ([left, top]) => document.elementFromPoint(left!, top!)?.textContent,
      [x + width / 2, y + height / 2],
    );
    expect(there).toBe('Key points');
  });
});

test('a lab that decides once waits, and repeats a fault that came too late', async ({ page }) => {
  await visitLab(page, 'two-phase-commit/three');
  await page.getByLabel('Speed').selectOption('8');
  await press(page, 'Start the run');
  await expect(page.getByText('This run is over')).toBeVisible();
  await expect(page.getByRole('button', { name: 'New run' })).toBeEnabled();
  await crash(page, 'P1');
  await expect(headline(page)).toHaveText(/too late to change the result/);
  await press(page, 'Run again with this fault');
  await expect(headline(page)).toHaveText('C, P2 and P3 decide abort instead of commit');
  await expect(page.locator('.happened')).toContainText('C decides abort');
});
