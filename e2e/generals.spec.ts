/** The generals figure: traitors, altered messages and indistinguishable runs. */
import { expect, type Page } from '@playwright/test';
import { generals } from '../src/protocols/generals/generals.ts';
import { momentWhere } from '../tools/testing/lab-links.ts';
import {
  expectViolated,
  fullMenuOf,
  messages,
  mistakesOf,
  node,
  openLab,
  openLesson,
  pressUntil,
  test,
} from './helpers.ts';

/** Steps until this many loyal lieutenants have decided. */
const finish = (page: Page, loyal: number) =>
  pressUntil(page, ']', '.camp [data-node^="L"]', /^(?!.*traitor).*decide[ds] \w/, loyal);

/** The loyal lieutenants' decisions, in order. */
const decisions = (page: Page): Promise<readonly string[]> =>
  page.locator('.camp [data-node^="L"]').evaluateAll((all) =>
    all
      .map((element) => element.getAttribute('aria-label') ?? '')
      .filter((label) => !label.includes('traitor'))
      .map((label) => /(?:decided|decides) (\w+)/.exec(label)?.[1] ?? ''),
  );

test(
  'a traitor follows its strategy, and the loyal generals still agree',
  { tag: '@ci' },
  async ({ open: page }) => {
    const mistakes = mistakesOf(page);
    await openLab(page, 'generals/play-four');
    const menu = await fullMenuOf(page, 'L3');
    await menu.getByRole('combobox').first().selectOption('silent');
    await expect(node(page, 'L3')).toHaveAccessibleName(/traitor/);
    await menu
      .getByRole('group', { name: /^To L1/ })
      .getByRole('button', { name: 'EAT', exact: true })
      .click();
    await menu
      .getByRole('group', { name: /^To L2/ })
      .getByRole('button', { name: 'NAP', exact: true })
      .click();
    await page.keyboard.press('Escape');
    await finish(page, 2);
    expect(await decisions(page)).toEqual(['ATTACK', 'ATTACK']);
    await expect(page.locator('.camp')).toContainText('L3 to L1: EAT, a lie');
    await page.reload();
    await expect(node(page, 'L3')).toHaveAccessibleName(/traitor/);
    expect(await decisions(page)).toEqual(['ATTACK', 'ATTACK']);
    expect(mistakes).toEqual([]);
  },
);

test('the strategy search defeats three generals but not four', async ({ open: page }) => {
  await openLab(page, 'generals/play-three');
  let menu = await fullMenuOf(page, 'L2');
  await menu.getByRole('combobox').first().selectOption('honest');
  await menu.getByRole('button', { name: 'Find the worst lies' }).click();
  await menu.getByRole('button', { name: 'Apply this strategy' }).click();
  await page.keyboard.press('Escape');
  await finish(page, 1);
  expect(await decisions(page)).toEqual(['RETREAT']);
  await expectViolated(page, 'IC2 validity');

  await openLab(page, 'generals/play-four');
  menu = await fullMenuOf(page, 'L3');
  await menu.getByRole('button', { name: 'Find the worst lies' }).click();
  await expect(menu.getByRole('status')).toContainText('none violates');
});

test('a message can be altered in flight', async ({ open: page }) => {
  await openLab(
    page,
    momentWhere('play-four', ({ world }) => world.inFlight.length === 3, generals),
  );
  await messages(page).first().focus();
  await messages(page).first().press('Enter');
  const menu = page.getByRole('dialog', { name: 'Actions for this message' });
  await menu.getByRole('button', { name: 'More' }).click();
  await menu.getByRole('button', { name: 'Say EAT' }).click();
  await expect(messages(page).filter({ hasText: 'EAT' })).toHaveCount(1);
  await expect(page.getByTestId('sentence')).toContainText('is altered in flight');
  // Dropping the focused message moves the focus to another.
  await messages(page).first().focus();
  await messages(page).first().press('Delete');
  await expect(messages(page)).toHaveCount(2);
  expect(await page.evaluate(() => document.activeElement?.matches('[data-message]'))).toBe(true);
});

test('network faults lead to the default order, and are kept in the link', async ({ open: page }) => {
  await openLab(page, 'generals/play-four');
  await page.getByRole('button', { name: 'More playback controls' }).click();
  await page.getByRole('slider', { name: 'Loss' }).press('End');
  await page.getByRole('slider', { name: 'Loss' }).blur();
  await expect(page.getByTestId('sentence')).toContainText('100 % of messages are lost');
  for (const again of [false, true]) {
    if (again) await page.reload();
    else await finish(page, 2);
    await expect.poll(() => decisions(page)).toEqual(['RETREAT', 'RETREAT']);
    await expectViolated(page, 'IC2 validity');
  }
});

test('two different runs are indistinguishable to one general', async ({ open: page }) => {
  await openLesson(page, 'generals-three/eyes');
  const figures = page.locator('.figures-both .figure');
  await expect(figures).toHaveCount(2);
  const seenIn = (side: number) =>
    figures
      .nth(side)
      .locator('.camp [data-node], .camp [data-message]')
      .evaluateAll((all) => all.map((element) => element.getAttribute('aria-label') ?? ''));
  await expect.poll(async () => (await seenIn(0)).length).toBe(3);
  expect(await seenIn(0)).toEqual(await seenIn(1));
  for (const side of [0, 1]) {
    await figures
      .nth(side)
      .getByRole('button', { name: /^Viewpoint/ })
      .click();
    await page.getByRole('menuitem', { name: 'All nodes' }).click();
  }
  expect(await seenIn(0)).not.toEqual(await seenIn(1));
});

test('three to ten generals fit the figure, and ten reach a decision', async ({ open: page }) => {
  const mistakes = mistakesOf(page);
  for (const count of [2, 9]) {
    await openLab(page, `generals/four?o=lieutenants:${count}`);
    await expect(page.locator('.camp [data-node]')).toHaveCount(count + 1);
  }
  await page.getByRole('combobox', { name: /speed/i }).selectOption('8');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => decisions(page)).not.toContain('');
  expect(new Set(await decisions(page)).size).toBe(1);
  expect(mistakes).toEqual([]);
});

test('relayed values expand path by path', async ({ open: page }) => {
  await openLab(page, 'generals/seven?panel=received');
  await page.getByRole('combobox', { name: /speed/i }).selectOption('8');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => decisions(page)).not.toContain('');
  const heard = page.getByRole('region', { name: 'Values received' });
  await heard.getByRole('button', { expanded: false }).first().click();
  await expect(heard.getByRole('button', { expanded: true })).toHaveCount(1);
});

test('four healthy shuttle computers diverge one by one', async ({ open: page }) => {
  await openLab(page, 'shuttle/history');
  await pressUntil(page, ']', 'main', '1-1-1-1');
  await expect(page.getByText('1-1-1-1').first()).toBeVisible();
});

test('a discarded message looks and reads differently from no message', async ({ open: page }) => {
  const panel = page.getByRole('region', { name: /Values received/ }).first();
  await openLesson(page, 'generals-signed.1.2.0/misquote?stop=settle');
  const forged = panel.getByRole('cell', { name: /^discarded RETREAT.*invalid signature$/ });
  await expect(forged).toHaveCount(1);
  await expect(forged.first().getByText('✕')).toBeVisible();
  await expect(panel.getByText('✕ discarded: invalid signature')).toBeVisible();
  await expect(panel.getByRole('cell', { name: 'no value' })).toHaveCount(0);
});

test('vote counts cannot be mistaken for the bits being voted on', async ({ open: page }) => {
  await openLesson(page, 'shuttle/ask?stop=next-signal');
  const row = page.getByRole('region', { name: 'Values received' }).getByRole('row', { name: /^GPC4/ });
  // Four readings and the input.
  await expect(row.locator('.chip')).toHaveText(['1', '1', '1', '0', '1']);
  await expect(row.locator('.received-bar')).toHaveText('');
  await expect(row.locator('.received-vote')).toHaveCount(4);
  await expect(row).toContainText('3 of 4 read 1');
});
