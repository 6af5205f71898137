/** What the released versions stored, exported and linked to opens in this build. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { secondOption, type StorageFixture } from '../tools/release/browser-storage.ts';
import { releases, withTiers } from '../tools/release/fixture-files.ts';
import { arrive, mistakesOf, node, placeOf, test } from './helpers.ts';

const stored = (release: string) =>
  JSON.parse(readFileSync(`compat/${release}/storage.json`, 'utf8')) as StorageFixture & { ownLink: string };

const upload = (page: Page, name: string, text: string) =>
  page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

async function exported(page: Page) {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export progress' }).first().click(),
  ]);
  return readFileSync(await file.path(), 'utf8');
}

/** Changes a line that the sample lesson of every release has. The result sorts before the original. */
const edited = (text: string) => text.replace('protocol: raft', 'protocol:  raft');

const lessonsIn = (file: string) =>
  (JSON.parse(file) as { lessons: { markdown: string }[] }).lessons.map(({ markdown }) => markdown).sort();

for (const [release, tier] of withTiers(releases)) {
  const { origin, markdown, presenting } = stored(release);

  test(
    `the browser storage of ${release} opens, and moves to another device`,
    tier,
    async ({ browser, baseURL, page }) => {
      const old = await browser.newPage({
        storageState: { cookies: [], origins: [{ ...origin, origin: new URL(baseURL!).origin }] },
      });
      await arrive(old, '#/');
      await expect(old.locator('html')).toHaveAttribute('data-theme', 'night');
      await expect(old.getByRole('link', { name: /^Continue/ })).toHaveAttribute(
        'href',
        '#/lesson/raft-one-leader',
      );
      const file = await exported(old);
      await old.close();

      await arrive(page, '#/');
      await upload(page, 'progress.json', file);
      await expect(page.getByText('progress in 1 lesson and 1 lesson of your own')).toBeVisible();
      // Another text under the same id is added beside the first.
      await page.reload();
      await upload(page, 'progress.json', edited(file));
      await expect(page.getByText('Imported')).toBeVisible();
      await page.reload();
      expect(lessonsIn(await exported(page))).toEqual([edited(markdown), markdown]);
      if (release === '4cb0802') return;
      await arrive(page, '#/lesson/raft-one-leader');
      // Since 1.1.0, the saved position includes the move that was awaited.
      const move = JSON.stringify(origin.localStorage).includes('/split?move=1') ? '?move=1' : '';
      await expect.poll(() => placeOf(page)).toBe(`#/lesson/raft-one-leader/split${move}`);
      await arrive(page, '#/end/raft-one-leader');
      const answers = origin.localStorage.flatMap(({ name, value }) => {
        if (name === 'parley.answers')
          return Object.entries(JSON.parse(value) as Record<string, { right: boolean }>);
        const [, question] = name.split('parley.answers/');
        return question ? [[question, JSON.parse(value) as { right: boolean }] as const] : [];
      });
      // The lesson's first question has been withdrawn, so a miss there is not listed.
      const missed = answers.filter(
        ([name, { right }]) => !right && !name.startsWith('raft-one-leader/start'),
      );
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
      await expect(page.locator('.missed')).toHaveCount(missed.length);
    },
  );

  test(`a presentation begun with ${release} keeps its votes`, tier, async ({ page }) => {
    await arrive(page, '#/notices');
    await page.evaluate((items) => void Object.assign(sessionStorage, items), presenting);
    await arrive(page, '#/lesson/raft-log-repair/nap?beat=3');
    await expect
      .poll(() =>
        page.evaluate(() => sessionStorage.getItem(`parley.hall.${sessionStorage.getItem('parley.hall')!}`)),
      )
      .toMatch(
        new RegExp(`^(?=.*nap","c","a","b").*\\[\\[${secondOption(release) === 'b' ? '0,0,3' : '0,3,0'}\\]`),
      );
  });
}

test('a shared lesson has the same address on every device', async ({ browser }) => {
  const addresses = [];
  for (let device = 0; device < 2; device++) {
    const page = await browser.newPage();
    await arrive(page, stored('11bb933').ownLink);
    await expect(page).toHaveURL(/own-\w+\/falls.*rev=/, { timeout: 60_000 });
    addresses.push(page.url());
    await page.close();
  }
  expect(addresses[0]).toBe(addresses[1]);
});

test('a what-if in a removed step replays, survives a reload and leads to the current lesson', async ({
  page,
}) => {
  const mistakes = mistakesOf(page);
  const links = JSON.parse(readFileSync('compat/4cb0802/lesson-links.json', 'utf8')) as [string][];
  const [link] = links.find(([one]) =>
    /consensus-problem\/(all|works|crash|one-round).*\.crash\./.test(one),
  )!;
  const crashed = node(page, /\.crash\.(\w+)/.exec(link)![1]!);
  await arrive(page, link);
  await expect(page).toHaveURL(/rev=/);
  await page.reload();
  await expect(page.locator('.lesson-scroll').getByText('Earlier edition (0.6.0)')).toBeVisible();
  await expect(crashed).toHaveAttribute('aria-label', /down|crashed/);
  const opened = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Open the current lesson' }).click();
  await expect(await opened).toHaveURL(/lesson\/deciding-in-rounds\/.*rev=/);
  expect(mistakes).toEqual([]);
});

test('a link without a query opens the current text of a step that has changed', async ({ page }) => {
  await arrive(page, '#/lesson/pbft-cost/macs');
  await expect(page).toHaveURL(/lesson\/pbft-cost\/macs\?.*rev=/);
  await expect(page.getByText(/Earlier edition|this link was made/i)).toHaveCount(0);
});

test('asks for persistent storage, and offers the export when saving fails', async ({ page }) => {
  await page.addInitScript(() => {
    if (location.protocol === 'about:') return;
    navigator.storage.persist = () => Promise.resolve(document.documentElement.toggleAttribute('data-asked'));
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await arrive(page, '#/lesson/raft-one-leader/split');
  await expect(page.getByRole('alert')).toContainText('could not be saved');
  await expect(page.locator('html')).toHaveAttribute('data-asked');
  expect(await exported(page)).toContain('raft-one-leader/split');
});

test('an imported lesson that the database refuses is marked as not saved, and survives reloads', async ({
  page,
}) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await arrive(page, '#/write');
  await upload(page, 'lesson.md', stored('11bb933').markdown);
  for (let reloads = 0; reloads < 3; reloads++) {
    await expect(page.locator('.write-saved-refused')).toBeVisible();
    await expect(page.locator('.cm-content')).toContainText('an-election');
    await page.reload();
  }
});
