/**
 * A copy of 0.10.0 had every file stored, and still has after its upgrade. `PARLEY_RELEASED_SITE` names the built site of that
 * release. Without it, the present site plays its part, with a service worker that leaves the same entries for the page.
 */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { BLUE, expectDrawn, SLIDES } from './decks/travel-helpers.ts';
import { Site } from './deployed-site.ts';
import { offlineStatus, test } from './helpers.ts';
import { saved } from './lecture-helpers.ts';
import { assetsOfPage } from '../src/playback/links/page-marks.ts';

const RELEASED_SITE = process.env.PARLEY_RELEASED_SITE;

const standIn = (): string => `
  self.oninstall = (event) => event.waitUntil(
    caches.open('workbox-precache-v2-' + registration.scope).then((cache) => cache.addAll(
      ${JSON.stringify(['index.html?__WB_REVISION__=0', ...assetsOfPage(readFileSync('dist/index.html', 'utf8'))])},
    )),
  );
  self.onactivate = (event) => event.waitUntil(clients.claim());`;

test.use({ serviceWorkers: 'allow', contextOptions: { reducedMotion: 'reduce' } });

let site: Site;
test.beforeEach(() => {
  site = new Site();
});
test.afterEach(() => site.close());

test('after an upgrade from 0.10.0, a lesson and a saved lecture with a PDF open offline', async ({
  page,
}) => {
  if (RELEASED_SITE === undefined) site.firstWorker = standIn();
  else site.folder = RELEASED_SITE;
  const address = await site.open();
  await page.goto(address);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { timeout: 200_000 });
  await page.goto(`${address}#/lectures`);
  await page.getByLabel('Import').setInputFiles(SLIDES);
  await expectDrawn(page, BLUE, '.builder-preview');
  await saved(page);
  const lecture = page.url().replace(/\/edit.*/, '');

  // The new version installs behind the home page, so no teaching page asks for its part.
  await page.goto('about:blank');
  site.isNew = true;
  await page.goto(address);
  await page.evaluate(async () => {
    await (await navigator.serviceWorker.ready).update();
  });
  await expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null), {
      timeout: 200_000,
    })
    .toBe(true);
  await site.setOffline(page, true);
  await page.getByRole('button', { name: 'Update and reload' }).click();
  await expect(offlineStatus(page)).toHaveText('Ready offline: all of Parley works without a network.');

  await page.goto('about:blank');
  await page.goto(`${address}#/lesson/raft-one-leader`);
  await expect(page.locator('.figure-main [data-node]').first()).toBeVisible();
  await expect(page.locator('script[type=module]')).toHaveAttribute('src', /~\.js$/);
  await page.goto(`${lecture}/present`);
  await expectDrawn(page, BLUE, '.presentation');
  await page.goto(`${address}#/lesson/raft-old-leaders.0.10.0`);
  await expect(page.getByRole('heading', { name: 'A leader in the minority' })).toBeVisible();
});
