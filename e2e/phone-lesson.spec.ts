/** The lesson page on a phone: what stays in sight, and who controls the scrolling. `layout.spec.ts` checks every stop. */
import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import { faultsOf } from './checks.ts';
import { arrive, openLesson, pressUntil, settled, test } from './helpers.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, serviceWorkers: 'block' });

/** Whether the top and bottom of an element are on screen and not under a pinned part. */
const isInSight = (locator: Locator) =>
  locator.evaluate((element) => {
    const { left, width, top, bottom } = element.getBoundingClientRect();
    return [top + 3, bottom - 3].every((y) =>
      element.contains(document.elementFromPoint(left + width / 2, y)),
    );
  });
const expectInSight = (locator: Locator) => expect.poll(() => isInSight(locator)).toBe(true);

test('a link shows its question although the panel above it loads late', async ({ page }) => {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8')) as Record<
    string,
    { file: string }
  >;
  await page.route(`**/${manifest['src/app/workbench/Panels.tsx']!.file}`, (route) =>
    released.then(() => route.continue()),
  );
  // Here the panel is tall enough to push the question behind the buttons.
  await page.goto('./#/lesson/vr-back-from-nothing.1.2.0/stale-primary?stop=crash-s3');
  await expectInSight(page.locator('.question'));
  await expect(page.locator('.message-list')).toHaveCount(0);
  release();
  await expectInSight(page.locator('.message-list').last());
  await expectInSight(page.locator('.question'));
  await expectInSight(page.locator('.figure-main').last());
});

test('the verdict and the violation come into sight after the animation', async ({ page }) => {
  await openLesson(page, 'leader-collects/over?stop=fire-patience');
  await page.getByRole('radio', { name: /its own value/ }).tap();
  await page.getByRole('button', { name: /See what happens/ }).tap();
  await expectInSight(page.locator('.question-why'));
  const violation = page.locator('.violation-banner').getByRole('button', { name: /Agreement/ });
  await expectInSight(violation);
  expect(await faultsOf(page)).toEqual([]);
  await violation.tap();
  await expect(page.locator('.property-witness')).toBeInViewport();
});

test('a violation is not announced during a question', async ({ page }) => {
  await openLesson(page, 'leader-collects/known?stop=ask-known');
  await expectInSight(page.locator('[data-panel=received]'));
  await expect(page.locator('.violation-banner')).toBeHidden();
  await page.getByRole('button', { name: /Show answer/ }).tap();
  await expect(page.locator('.violation-banner')).toBeVisible();
});

test('opening a note keeps the position that the reader chose', async ({ page }) => {
  await openLesson(page, 'raft-diverging-logs/portrait?stop=heal');
  const note = page.locator('.step-notes summary').first();
  await expect(note).toBeVisible();
  await settled(page);
  const placed = await page.evaluate(() => scrollY);
  await page.mouse.wheel(0, 150);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(placed + 150);
  await note.evaluate((summary) => summary.scrollIntoView({ block: 'center' }));
  await expectInSight(note);
  await expect.poll(() => isInSight(page.locator('.lesson-prose h1'))).toBe(false);
  await settled(page);
  const before = await page.evaluate(() => scrollY);
  await note.tap();
  await expect(page.locator('.step-notes details[open]')).toBeVisible();
  await settled(page);
  expect(await page.evaluate(() => scrollY)).toBe(before);
});

test('both camps show their decisions beside the sentence that compares them', async ({ page }) => {
  await openLesson(page, 'generals-seven/tie?stop=start');
  const camps = page.locator('.camp');
  await expect(camps.first().locator('.camp-banner').filter({ hasText: 'RETREAT' })).toHaveCount(3);
  for (const part of [camps.first(), page.locator('.narration')]) await expectInSight(part);
  await page.getByRole('button', { name: /^Right: / }).tap();
  // Seven generals leave room for a decision and its tally only as initials.
  const loyal = camps.last().locator('.camp-general:has(.camp-decided)');
  await expect(loyal.locator('.camp-decided')).toHaveText(Array<string>(4).fill('A'));
  await expect(loyal.locator('.camp-chips')).toHaveText(Array<RegExp>(4).fill(/^4× A\s*2× R$/));
  for (const general of await loyal.all())
    await expect(general.getByRole('button')).toHaveAccessibleName(/decid\w+ ATTACK/i);
  for (const part of [camps.last(), page.locator('.narration')]) await expectInSight(part);
  await expect(page.locator('.violation-banner .status-badge')).toHaveAccessibleName(/left.*IC2/);
});

test('the review page keeps the question, and then the verdict, in sight with a picture', async ({
  page,
}) => {
  await arrive(page, '#/');
  await page.evaluate(() => {
    const missed = { picked: [0], options: ['a'], right: false, when: 1 };
    localStorage.setItem('parley.answers', JSON.stringify({ 'paxos-one-acceptor/three': missed }));
  });
  await arrive(page, '#/again');
  await expectInSight(page.locator('.question'));
  await expectInSight(page.locator('.figure-main'));
  await page.getByRole('radio', { name: /No value/ }).tap();
  await pressUntil(page, 'PageDown', '.question-why');
  await expectInSight(page.locator('.question-why'));
  await expectInSight(page.locator('.figure-main'));
});

test('a worked solution about logs selects them, until the reader selects the network', async ({ page }) => {
  await arrive(page, '#/practice/raft-commit/3/solution');
  const pictures = page.getByRole('group', { name: 'Picture' });
  await expect(pictures.getByRole('button', { pressed: true })).toHaveText('Logs');
  await expectInSight(page.locator('.network-logs'));
  await expectInSight(page.locator('.narration').last());
  await pictures.getByRole('button', { name: 'Network' }).tap();
  await expectInSight(page.locator('.figure-main:has(.network:not(.network-logs))'));
});
