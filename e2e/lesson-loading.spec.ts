/** A lesson loads in one wave; see `tools/vite/preload.ts`. */
import { expect } from '@playwright/test';
import { test } from './helpers.ts';

for (const lesson of ['raft-log-repair', 'raft-one-leader', 'paxos-four-phases', 'generals-camp'])
  test(`${lesson} shows its picture with the scripts that are requested before the app runs`, async ({
    page,
  }) => {
    let isAppRunning = false;
    await page.route('**/assets/*.js', async (route) => {
      // Later requests get no answer.
      if (isAppRunning) return;
      if (route.request().url().includes('/index-')) {
        // Only the preloading script writes a whole address.
        await page.locator('link[href^=http]').first().waitFor({ state: 'attached' });
        await page.waitForFunction(() =>
          [...document.querySelectorAll<HTMLLinkElement>('link[rel$=preload]')].every(
            ({ href }) => performance.getEntriesByName(href).length > 0,
          ),
        );
        isAppRunning = true;
      }
      await route.continue();
    });
    await page.goto(`./#/lesson/${lesson}`, { waitUntil: 'commit' });
    await expect(page.locator('.figure-main [data-node]').first()).toBeVisible();
  });
