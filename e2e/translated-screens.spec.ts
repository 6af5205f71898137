/** Every kind of page can be translated, and longer words hide nothing. */
import { expect, type Page } from '@playwright/test';
import { frames, hiddenContent } from './checks.ts';
import { mistakesOf, test, visitLab } from './helpers.ts';
import { openScreen, screens, type ScreenSpec } from './screens.ts';
import { translate } from './translation/readers.ts';
import { readPage } from './translation/reading.ts';

/** Their own specs check their accessibility. */
const otherScreens: Readonly<Record<string, ScreenSpec>> = {
  'presented question': {
    ...screens.presentation!,
    at: '#/lesson/raft-one-leader/majority',
    sign: '.presentation-question',
    moves: '1',
  },
  teaching: { at: '#/teach', sign: 'main h1' },
  review: { at: '#/again', sign: 'main h1' },
  notices: { at: '#/notices', sign: 'main pre' },
  recording: { at: '#/recording', sign: '.recording' },
  'a broken address': { at: '#/lesson/nothing', sign: 'main h1' },
  'lecture notes': { at: '#/lectures/raft-lecture/read', sign: 'main h1' },
  'presented lecture': {
    at: '#/lectures/raft-lecture/present',
    sign: '.presentation',
    within: '.presentation',
    moves: 'PageDown',
  },
};

/** About as much longer as German is. */
const GROWTH = 0.4;

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };

/** The lab shortens a long scenario's name with an ellipsis, and its menu has the whole name. */
const isShortened = (fault: string): boolean => fault.startsWith('cut off by button-words');

async function expectUsable(page: Page, what: string, { within, moves, isBrief }: ScreenSpec): Promise<void> {
  if (moves) await page.keyboard.press(moves);
  await frames(page, 3);
  const faults = [
    ...(await page.evaluate(readPage)).faults,
    ...(await hiddenContent(page, isBrief ? '.popover' : within)),
  ];
  expect
    .soft(
      faults.filter((fault) => !isShortened(fault)),
      `${what} at ${page.viewportSize()!.width} px`,
    )
    .toEqual([]);
}

const all = Object.entries({ ...screens, ...otherScreens });
const isSampled = (what: string): boolean => what === 'lab' || what === 'end of a lesson';
const groups = {
  'a lab and a summary @ci': all.filter(([what]) => isSampled(what)),
  'the other pages': all.filter(([what, { enter }]) => !isSampled(what) && !enter),
  'dialogs and menus': all.filter(([, { enter }]) => enter),
};

for (const [title, group] of Object.entries(groups))
  for (const like of ['Chrome', 'Firefox'] as const)
    test(`translated like ${like}: ${title}`, async ({ page }) => {
      test.slow();
      const mistakes = mistakesOf(page);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      for (const [what, screen] of group) {
        // The way into a dialog is described in English. Other pages open while the translator is at work.
        if (screen.enter) await page.goto('about:blank');
        // Both produce the same words, so each checks one size.
        const size = like === 'Chrome' ? PHONE : LAPTOP;
        await page.setViewportSize(screen.isBrief ? size : LAPTOP);
        await openScreen(page, screen);
        await page.setViewportSize(size);
        await translate(page, like, GROWTH);
        await expectUsable(page, what, screen);
        expect(mistakes, what).toEqual([]);
      }
    });

test('a toolbar of several rows leaves the end of the lab readable on a phone @ci', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await visitLab(page, 'raft/five?mode=paused');
  await page.getByRole('button', { name: 'More playback controls' }).click();
  await translate(page, 'Chrome', GROWTH);
  await expect(page.locator('.playback')).toBeInViewport({ ratio: 0.99 });
  await page.evaluate(() => scrollTo({ top: document.body.scrollHeight, behavior: 'instant' }));
  const main = (await page.locator('.lab-main').boundingBox())!;
  const bar = (await page.locator('.playback').boundingBox())!;
  expect(bar.height).toBeGreaterThan(90);
  expect(main.y + main.height).toBeLessThanOrEqual(bar.y + 1);
});
