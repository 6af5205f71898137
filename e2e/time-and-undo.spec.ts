/** The reader controls time, and can undo anything. */
import { expect, type Page } from '@playwright/test';
import { navigate, node, openLesson, settled, stayInWindow, test, visitLab } from './helpers.ts';
import { button } from './lecture-helpers.ts';

const time = (page: Page) => page.getByTestId('time');
const isDown = /crashed|down/i;

async function crash(page: Page, id: string) {
  await node(page, id).click();
  await button(page, `Crash ${id}`).click();
}

/** Runs the page's clock for long enough that a playing run would show it. */
async function expectStill(page: Page) {
  await page.clock.runFor(400);
  const before = await time(page).textContent();
  await page.clock.runFor(4000);
  await expect(time(page)).toHaveText(before!);
  return before!;
}

test('a menu and a drag hold the lab, and a pause outlasts faults @ci', async ({ page }) => {
  await page.clock.install();
  await visitLab(page);
  await node(page, 'S1').click();
  await expect(button(page, 'Crash S1')).toBeVisible();
  const held = await expectStill(page);
  await page.keyboard.press('Escape');
  await expect(time(page)).not.toHaveText(held);

  await node(page, 'S1').hover();
  await page.mouse.down();
  await expectStill(page);
  await page.mouse.up();
  await button(page, 'Crash S1').click();
  await page.keyboard.press('Space');
  await expect(page.locator('.playback-play')).toHaveText('Play');
  await crash(page, 'S2');
  await crash(page, 'S3');
  await expectStill(page);
  await expect.poll(() => page.url()).toMatch(/\.([^.]+)\.crash\.S2~\d+\.\1\.crash\.S3/);

  // A control that was reached by keyboard keeps Space.
  await page.keyboard.press('Tab');
  await node(page, 'S1').focus();
  await page.keyboard.press('Space');
  await expect(button(page, 'Restart S1')).toBeVisible();
});

test('a pause outlasts a reload, but not another scenario @ci', async ({ page }) => {
  await page.clock.install();
  await visitLab(page);
  await button(page, 'Pause').click();
  await expect(page).toHaveURL(/mode=paused/);
  await page.reload();
  await crash(page, 'S2');
  await expectStill(page);
  await page.getByRole('button', { name: /^Scenario/ }).click();
  await page
    .getByRole('menuitem', { name: /^Three/ })
    .first()
    .click();
  await expect(button(page, 'Pause')).toBeVisible();
  await expect(page).not.toHaveURL(/mode=paused/);
});

test('Undo and Redo cover a fault, Reset and another scenario @ci', async ({ open: page }) => {
  await visitLab(page, 'raft/five?mode=paused');
  await crash(page, 'S5');
  await button(page, 'Reset').click();
  await expect(node(page, 'S5')).not.toHaveAccessibleName(isDown);
  await page.getByRole('button', { name: /^Scenario/ }).click();
  await page
    .getByRole('menuitem', { name: /^Three/ })
    .first()
    .click();
  await expect(node(page, 'S5')).toHaveCount(0);
  await button(page, 'Undo').click();
  await expect(node(page, 'S5')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(node(page, 'S5')).toHaveAccessibleName(isDown);
  await expect(page).toHaveURL(/crash\.S5/);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(button(page, 'Undo')).toBeDisabled();
  await expect(page).not.toHaveURL(/crash/);
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await expect(node(page, 'S5')).toHaveAccessibleName(isDown);
  await button(page, 'Redo').click();
  await button(page, 'Redo').click();
  await expect(node(page, 'S5')).toHaveCount(0);
});

test('a lesson stages two faults, undoes one, and returns with Page Down @ci', async ({ open: page }) => {
  await openLesson(page, 'paxos-duel/three');
  await node(page, 'A1').click();
  await expect(button(page, 'Crash A1')).toBeVisible();
  await page.keyboard.press('Space');
  await button(page, 'Crash A1').click();
  await crash(page, 'A2');
  await expect(button(page, 'Play the what-if')).toBeVisible();
  await expect(page).toHaveURL(/\.([^.]+)\.crash\.A1~.*\.\1\.crash\.A2/);
  await page.reload();
  await button(page, 'Undo').click();
  await expect(node(page, 'A2')).not.toHaveAccessibleName(isDown);
  await expect(node(page, 'A1')).toHaveAccessibleName(isDown);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    expect(await button(page, 'Return to the lesson').count()).toBe(0);
  }).toPass();
  await button(page, 'Undo').click();
  await expect(node(page, 'A1')).toHaveAccessibleName(isDown);
});

test('a reload keeps a waiting invitation, and a puzzle’s moves @ci', async ({ open: page }) => {
  await openLesson(page, 'pbft-forgetting/away');
  await button(page, 'Replay').click();
  await expect(page).toHaveURL(/move=1/);
  await page.reload();
  await expect(page.locator('.your-move')).toBeVisible();

  await navigate(page, '#/puzzles/skeleton-crew');
  await crash(page, 'S2');
  await expect(page).toHaveURL(/crash\.S2/);
  await page.reload();
  await expect(node(page, 'S2')).toHaveAccessibleName(isDown);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(node(page, 'S2')).not.toHaveAccessibleName(isDown);
  await expect(page).toHaveURL(/crew$/);
});

test('the presenter and the class read the same verdict on two runs', async ({ page }) => {
  await navigate(page, '#/lesson/paxos-why-every-rule/lowest?stop=propose-owl&rev=5.6gbli.eq7');
  await stayInWindow(page);
  await button(page, 'Present').click();
  await expect(page.locator('.presentation')).toBeVisible();
  const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
  // The next stop's thumbnail has an A2 too, and may be drawn first.
  await presenter.locator('[data-node=A2]:not([inert] *)').first().click();
  await button(presenter, 'Crash A2').click();
  for (const one of [presenter, page])
    await expect(one.locator('.what-if')).toContainText(
      'cat is chosen in ballot 3, and dog was chosen in ballot 2',
    );
  await page.keyboard.press('ControlOrMeta+z');
  for (const one of [presenter, page]) await expect(one.locator('.what-if')).toHaveCount(0);

  // Esc cancels a drag, and nothing else. The picture changes its size after Undo, later than the text.
  await settled(page);
  await node(page, 'A2').first().hover();
  await page.mouse.down();
  await page.mouse.move(20, 400, { steps: 4 });
  await expect(page.locator('.cut-preview')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.cut-preview')).toHaveCount(0);
  await page.mouse.up();
  await expect(page.locator('.presentation')).toBeVisible();

  // A menu that was left open must not freeze the class's picture.
  await node(page, 'A2').first().click();
  await expect(button(page, 'Crash A2')).toBeVisible();
  await presenter.keyboard.press('r');
  await expect(button(page, 'Crash A2')).toHaveCount(0);
});
