/** Every kind of page can be translated, and longer words hide nothing. */
import { expect } from '@playwright/test';
import { hiddenContent } from './checks.ts';
import { mistakesOf, test } from './helpers.ts';
import { openScreen, screens, type ScreenSpec } from './screens.ts';
import { translate } from './translation/readers.ts';
import { readPage } from './translation/reading.ts';

/** Their own specs check their accessibility. */
const otherScreens: Readonly<Record<string, ScreenSpec>> = {
  teaching: { at: '#/teach', sign: 'main h1' },
  review: { at: '#/again', sign: 'main h1' },
  notices: { at: '#/notices', sign: 'main pre' },
  recording: { at: '#/recording', sign: '.recording' },
  'a broken address': { at: '#/lesson/nothing', sign: 'main h1' },
  'lecture notes': { at: '#/lectures/raft-lecture/read', sign: 'main h1' },
  'presented lecture': { at: '#/lectures/raft-lecture/present', sign: '.presentation', within: '.presentation', moves: 'PageDown' },
};

/** About as much longer as German is. */
const GROWTH = 0.4;

for (const [what, screen] of Object.entries({ ...screens, ...otherScreens }))
  for (const like of ['Chrome', 'Firefox'] as const) {
    const tag = like === 'Chrome' && ['lesson', 'lab'].includes(what) ? '@ci' : [];
    test(`${what}, translated like ${like}`, { tag }, async ({ page }) => {
      const mistakes = mistakesOf(page);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      for (const [width, height] of [[1280, 720], [390, 844]] as const) {
        await page.setViewportSize({ width, height });
        if (width > 390 || screen.isBrief) await openScreen(page, screen);
        await translate(page, like, GROWTH);
        if (screen.moves) await page.keyboard.press(screen.moves);
        expect.soft((await page.evaluate(readPage)).faults).toEqual([]);
        expect.soft(await hiddenContent(page, screen.within), `at ${width} px`).toEqual([]);
      }
      // Leaving removes everything that was translated.
      await page.evaluate(() => (location.hash = '#/lab/paxos/9001?mode=paused'));
      await expect(page.locator('[data-node=A1]').first()).toBeVisible();
      expect(mistakes).toEqual([]);
    });
  }
