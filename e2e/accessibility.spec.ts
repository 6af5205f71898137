/**
 * Accessibility checks for every kind of page. Color contrast is covered by src/views/ui/tokens.test.ts, the figure
 * by the assistive and keyboard specs, and projector legibility by the presentation and layout specs.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import {
  MAY_FLASH,
  awkwardControls,
  faultsOf,
  expectStill,
  flashesIn,
  frames,
  hiddenContent,
  running,
  shapeOf,
  slowMotions,
  spaceOut,
  tabRound,
} from './checks.ts';
import { fullyLoaded } from './fully-loaded.ts';
import { arrive, mistakesOf, node, openLesson, placeOf, pressUntil, settled, test } from './helpers.ts';
import { openScreen, screens } from './screens.ts';

/** A phone; and, for pages with their own controls, the narrowest screen and 200% zoom. */
const sizes = [
  [390, 844],
  [320, 640],
  [640, 360],
] as const;

for (const [what, screen] of Object.entries(screens)) {
  const { title, prose, within = 'body', without, moves, isBrief } = screen;
  const tag = ['lesson', 'lab', 'presentation', 'a puzzle'].includes(what) ? '@ci' : [];
  test(
    `${what}: passes axe and keeps everything reachable, in both themes and at all sizes`,
    { tag },
    async ({ open: page }) => {
      const mistakes = mistakesOf(page);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openScreen(page, screen);
      expect(await faultsOf(page, { within, without })).toEqual([]);
      expect(await awkwardControls(page, within)).toEqual([]);

      if (title) {
        await expect(page).toHaveTitle(title);
        await expect(page.locator('html')).toHaveAttribute('lang', 'en');
        if (prose) await expect(page.locator(prose[0]).first()).toHaveAttribute('lang', prose[1]);
        const there = await tabRound(page);
        const whole = { missed: [], faint: [], hidden: [] };
        expect(there).toMatchObject(whole);
        expect(there.stops).toBeGreaterThan(2);
        await page.emulateMedia({ forcedColors: 'active' });
        expect(await tabRound(page, 'Shift+Tab'), 'backwards, in the colors of the system').toMatchObject(
          whole,
        );
        await page.emulateMedia({ forcedColors: 'none' });
        await spaceOut(page, true);
        expect(await hiddenContent(page, within), 'letters set further apart').toEqual([]);
        await spaceOut(page, false);
      }
      await page.evaluate(() => Object.assign(document.documentElement.dataset, { theme: 'night' }));
      if (!isBrief) await page.setViewportSize({ width: 390, height: 844 });
      expect(await faultsOf(page, { within, without, looks: true }), 'at night, on a telephone').toEqual([]);
      await page.evaluate(() => Object.assign(document.documentElement.dataset, { theme: 'paper' }));
      for (const [width, height] of isBrief ? [] : title && what !== 'lesson' ? sizes : sizes.slice(0, 1)) {
        await page.setViewportSize({ width, height });
        await frames(page, 3);
        expect(await hiddenContent(page, within), `at ${width} × ${height}`).toEqual([]);
      }
      if (moves) {
        await page.setViewportSize({ width: 1280, height: 720 });
        for (let i = 0; i < 3; i++) {
          await page.keyboard.press(moves);
          expect(await slowMotions(page), 'after a press').toEqual([]);
        }
      }
      expect(mistakes).toEqual([]);
    },
  );
}

/** Checks that these keys do nothing with single-key shortcuts off, and that the clicker still works. */
async function expectLettersSilent(page: Page, letters: string): Promise<void> {
  await page.evaluate(() => localStorage.setItem('parley.letters', 'false'));
  const [before, where] = [await settled(page), placeOf(page)];
  for (const letter of letters) await page.keyboard.press(letter);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(
    page.locator('.blackout-black, .blackout-white, .presentation-laser, .presentation-spotlight'),
  ).toHaveCount(0);
  expect([await settled(page), placeOf(page)]).toEqual([before, where]);
  await page.keyboard.press('PageUp');
  await expect.poll(() => placeOf(page)).not.toBe(where);
  await page.evaluate(() => localStorage.setItem('parley.letters', 'true'));
}

/** Starts the next animation and presses a key during it. It runs in the page, so that a busy machine cannot miss the animation. */
const interruptNext = (page: Page, key: string): Promise<void> =>
  page.evaluate(async (second) => {
    const press = (name: string) =>
      document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key: name, bubbles: true, cancelable: true }),
      );
    const animations = () => document.querySelector('.network')!.getAnimations({ subtree: true });
    press('PageDown');
    do await new Promise(requestAnimationFrame);
    while (!animations().some(({ playState }) => playState === 'running'));
    press(second);
  }, key);

/** Checks that K stops the animation to the second stop. */
async function expectStops(page: Page): Promise<void> {
  // Lazy loading would otherwise count as motion.
  await fullyLoaded(page);
  await page.keyboard.press('Home');
  await expectStill(page);
  await interruptNext(page, 'k');
  // Unpaused, the animation would end by itself with S3 as a candidate.
  await expectStill(page);
  await expect(node(page, 'S3').first()).toHaveAccessibleName(/follower/i);
  // Next first finishes the paused animation.
  await page.keyboard.press('PageDown');
  await expectStill(page);
  await interruptNext(page, 'PageDown');
  await expect(node(page, 'S3').first()).toHaveAccessibleName(/candidate/i);
}

for (const [what, at] of [
  ['presentation', '#/lesson/raft-one-leader'],
  ['presenter view', '#/speaker/0123456789abcdef01234567/raft-one-leader'],
  ['frame', '?embed=1#/lesson/raft-one-leader.latest'],
] as const)
  test(`${what}: motion can be paused and is announced, shortcuts can be disabled, and color is never the only cue`, async ({
    page,
  }) => {
    await arrive(page, at);
    await expect(node(page, 'S1').first()).toBeVisible();
    if (what === 'presentation') await page.getByRole('button', { name: 'Present' }).click();
    await expect(node(page, 'S1').first()).toBeVisible();
    await expectStops(page);

    await expect.poll(() => running(page)).toBe(0);
    await expect(page.getByTestId('announcer')).toHaveCount(1);
    const spoken = page.getByTestId('spoken');
    await expect(spoken).not.toBeEmpty();
    const first = (await spoken.textContent())!;
    await page.keyboard.press('PageDown');
    await page.keyboard.press('PageDown');
    await expect(spoken).not.toHaveText(first);
    await expect(page.getByTestId('announcer')).toBeEmpty();

    await expectLettersSilent(page, what === 'frame' ? 'kcnp12' : 'hlxzbw+sqdj?]');

    // Nodes show their name and role as text.
    const names = await page
      .locator('.network [data-node]')
      .evaluateAll((nodes) => nodes.filter((it) => !it.closest('[inert]')).map((it) => it.textContent));
    expect(new Set(names).size).toBe(5);
    for (const [i, text] of names.entries()) expect(text).toMatch(new RegExp(`S${i + 1}.*t(erm )?\\d`));

    // Selected, pressed and completed states differ in shape as well as color.
    await arrive(page, at.replace('raft-one-leader', 'raft-diverging-logs/nap'));
    await expect(node(page, 'S1').first()).toBeVisible();
    if (what === 'presentation') await page.getByRole('button', { name: 'Present' }).click();
    const changed = async (place: Locator, change: () => Promise<unknown>): Promise<void> => {
      const before = await shapeOf(place);
      await change();
      await frames(page, 3);
      expect(await shapeOf(place)).not.toBe(before);
    };
    await pressUntil(page, 'PageDown', '[role=radio]');
    const answer = page.getByRole('radio').first();
    await changed(answer, () => answer.click());
    await expect(answer).toBeChecked();
    if (what === 'frame') return;
    // Progress is shown by length.
    const bar = page.getByRole('progressbar');
    const done = (): Promise<number> => bar.evaluate((it: HTMLProgressElement) => it.position);
    const [before, drawn] = [await done(), await bar.screenshot()];
    await pressUntil(page, 'PageDown', '[data-state=answered]');
    await expect.poll(done).toBeGreaterThan(before);
    expect((await bar.screenshot()).equals(drawn)).toBe(false);
    if (what === 'presentation') return;
    await page.getByRole('button', { name: 'More tools' }).click();
    const black = page.getByRole('button', { name: /^Black/ });
    await changed(black, () => page.keyboard.press('b'));
    await expect(black).toHaveAttribute('aria-pressed', 'true');
  });

test('elections and crashes stay below the WCAG three-flash threshold', async ({ page }) => {
  await openLesson(page, 'raft-one-leader');
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(page.locator('.presentation-screen [data-node]').first()).toBeVisible();
  await page.keyboard.press('3');
  await page.keyboard.press('PageDown');
  const flashing = await flashesIn(page, async () => {
    await page.keyboard.press('PageDown');
    await frames(page, 60);
    await page.locator('.presentation-screen [data-node="S3"]').focus();
    await page.keyboard.press('c');
    await frames(page, 40);
  });
  await expect(node(page, 'S3').first()).toHaveAccessibleName(/crashed/);
  expect(flashing).toBeLessThan(MAY_FLASH);
});
