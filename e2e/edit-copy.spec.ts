/** A lecturer changes one sentence of a demonstration or a lesson. */
import { expect, type Page } from '@playwright/test';
import { mistakesOf, stayInWindow, test } from './helpers.ts';

test.use({ viewport: { width: 1280, height: 720 }, contextOptions: { reducedMotion: 'reduce' } });

const projected = (page: Page) => page.locator('.presentation-headline').first();
const previewed = (page: Page) => page.locator('.write-headline b');
const cursorLine = (page: Page) => page.locator('.cm-activeLine');

test('a demonstration’s headline is edited from the projector, and the copy is presented and kept @ci', async ({
  page,
}) => {
  const mistakes = mistakesOf(page);
  await page.goto('./');
  await stayInWindow(page);
  await page.getByRole('link', { name: 'Teach', exact: true }).first().click();
  await expect(page.locator('[data-demo]').filter({ hasText: 'Challenge' })).toHaveCount(2);
  await page.locator('[data-demo=paxos-phases]').getByRole('link', { name: 'Present' }).click();
  await expect(projected(page)).toContainText('Paxos chooses');
  await page.goto('./#/lectures/demo--paxos-phases/present/paxos-phases.howdy/1');
  await expect(projected(page)).toContainText('Each acceptor promises');
  await page.mouse.move(600, 300);
  await page.getByRole('button', { name: 'Presenter tools' }).click();
  await page.getByRole('menuitem', { name: 'Edit a copy' }).click();

  await expect(cursorLine(page)).toContainText(/^Each acceptor \*\*promises/);
  await expect(cursorLine(page)).toBeInViewport();
  await page.keyboard.type('Watch closely. ');
  await expect(previewed(page)).toContainText('Watch closely. Each acceptor promises');
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(projected(page)).toContainText('Watch closely. Each acceptor promises');

  await page.goto('./#/write/demo--paxos-phases/howdy/promises');
  await expect(previewed(page)).toHaveText(/^Each acceptor promises/);
  await page.goto('./#/write');
  await expect(page.locator('.write-own a')).toHaveText(['The phases of Paxos', 'The phases of Paxos']);
  expect(mistakes).toEqual([]);
});

test('a lesson’s copy opens at the current stop, follows its preview, and can be searched', async ({
  page,
}) => {
  await page.goto('./#/lesson/raft-figure-8/three?stop=crash-s5');
  await page.getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Edit a copy' }).click();
  await expect(previewed(page)).toContainText('S5 stores c');
  await expect(cursorLine(page)).toContainText('[!headline] S5 stores `c`');
  await page.locator('.write-preview').getByRole('button', { name: 'Back' }).click();
  await expect(cursorLine(page)).toContainText('[!headline] Voters refuse');

  // The focus is in the preview, and the match is far from the lines that are drawn.
  await page.keyboard.press('ControlOrMeta+f');
  await expect(page.getByRole('textbox', { name: 'Find' })).toBeFocused();
  await page.keyboard.type('[!headline] S5 moves on');
  await page.keyboard.press('Enter');
  await expect(page.locator('.cm-searchMatch-selected').first()).toBeInViewport();
  await expect(previewed(page)).toContainText('S5 moves on');
  await expect(page.getByText('No matches')).toHaveCount(0);
  await page.keyboard.type('zzz');
  await expect(page.getByRole('status').filter({ hasText: 'No matches' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('textbox', { name: 'Lesson source' })).toBeFocused();
});

test('Find keeps the focus when the first check ends', async ({ page }) => {
  await page.goto('./');
  // Holds back what is sent to the worker that checks the lesson.
  await page.evaluate(() => {
    const send = Reflect.get(Worker.prototype, 'postMessage');
    Worker.prototype.postMessage = function (text: unknown) {
      addEventListener('check', () => Reflect.apply(send, this, [text]), { once: true });
    };
    location.hash = '#/write/raft-figure-8/three/crash-s5';
  });
  await expect(page.getByRole('textbox', { name: 'Lesson source' })).toBeVisible();
  await page.keyboard.press('ControlOrMeta+f');
  await page.keyboard.type('S5');
  await expect(async () => {
    await page.evaluate(() => dispatchEvent(new Event('check')));
    await expect(page.locator('.write-figure')).toBeVisible({ timeout: 1000 });
  }).toPass();
  await page.keyboard.type(' moves');
  await expect(page.getByRole('textbox', { name: 'Find' })).toHaveValue('S5 moves');
});

test('on a phone, a button searches the code of an exercise', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/build/raft');
  await page.getByRole('button', { name: 'Find', exact: true }).click();
  await page.keyboard.type('// Stage 1:');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(page.locator('.cm-searchMatch-selected').first()).toBeInViewport();
});
