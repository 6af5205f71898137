/** The lectures, slides and exercise code that the released versions stored or exported open in this build. */
import { expect, type Page } from '@playwright/test';
import type { ExerciseFixture } from '../tools/release/exercise-code.ts';
import { fixture, releasesWith, withTiers } from '../tools/release/fixture-files.ts';
import { type OwnSlidesFixture, restoreDecks } from '../tools/release/own-slides.ts';
import type { OriginStorage } from '../tools/release/site.ts';
import type { TeachingFixture } from '../tools/release/teaching-storage.ts';
import { editor } from './build-helpers.ts';
import { BLUE, expectDrawn } from './decks/travel-helpers.ts';
import { test as base } from './helpers.ts';
import { button, field, itemTitles, saved } from './lecture-helpers.ts';

/** `upgraded` opens a page in a browser profile that an earlier release has written to. */
const test = base.extend<{ readonly upgraded: (origin: OriginStorage) => Promise<Page> }>({
  upgraded: async ({ browser, baseURL }, give) => {
    let page: Page | undefined;
    await give(async (origin) => {
      const storageState = { cookies: [], origins: [{ ...origin, origin: new URL(baseURL!).origin }] };
      return (page = await browser.newPage({ storageState }));
    });
    await page?.close();
  },
});

async function importProgress(page: Page, text: string) {
  await page.goto('./#/');
  const file = { name: 'progress.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await page.getByLabel('Import progress').setInputFiles(file);
  await expect(page.getByText(/imported/i)).toBeVisible();
}

for (const [release, tier] of withTiers(releasesWith('teaching')))
  test(`the lectures and practice answers that ${release} stored open`, tier, async ({ upgraded }) => {
    const { origin, lectureAddress } = fixture<TeachingFixture>(release, 'teaching');
    const page = await upgraded(origin);
    await page.goto(`./${lectureAddress}`);
    await expect(itemTitles(page)).toHaveText([
      /majorities/,
      /./,
      /lose an entry/,
      /commitment/,
      /Questions/,
    ]);
    await expect(page.getByRole('textbox', { name: /notes/i })).toHaveValue('PRIVATE: ask for an example.');
    await page.goto('./#/practice/raft-commit/3');
    await expect(page.getByRole('textbox').last()).toHaveValue('99');
  });

test('a lecture that could be from two releases offers both readings, and lists what changed', async ({
  page,
}) => {
  const text =
    '---\nlecture: 1\n---\n## {step=paxos-four-phases/promise}\n## {step=paxos-four-phases/forbids}';
  await page.goto('./#/lectures');
  await page
    .getByLabel('Import')
    .setInputFiles({ name: 'old.md', mimeType: 'text/markdown', buffer: Buffer.from(text) });
  await expect(
    page.getByText('“Phase 1b: Promise” in 0.8.0, and “A proposer that does not adopt” in 0.9.0'),
  ).toBeVisible();
  await button(page, 'Made with 0.9.0').click();
  await expect(itemTitles(page).first()).toHaveText('A proposer that does not adopt');
  await expect(page.locator('.builder-changes')).toContainText('has become “Is asking first enough?”');

  await button(page, 'Undo').click();
  await button(page, 'Made with 0.8.0').click();
  await expect(itemTitles(page).first()).toHaveText('Phase 1b: Promise');
  await saved(page);
  await page.goto('./#/lectures');
  await page.reload();
  await expect(page.getByText('An update is available for 2 items')).toBeVisible();
  await page.getByRole('link', { name: 'Edit', exact: true }).click();
  await expect(
    page.getByText('Since 0.8.0, “Phase 1b: Promise” has become “What a promise says”'),
  ).toBeVisible();
  await expect(page.getByText('is now the same step as item 1')).toBeVisible();
  await button(page, 'Accept changes, and remove 1 repeated item').click();
  await expect(page.locator('.builder-changes')).toBeHidden();
  await expect(itemTitles(page)).toHaveText(['What a promise says']);
});

for (const [release, tier] of withTiers(releasesWith('own-slides')))
  test.describe(`a lecture of ${release} with a PDF, an image and own questions opens`, tier, () => {
    const slides = fixture<OwnSlidesFixture>(release, 'own-slides');

    async function expectWhole(page: Page) {
      await expect(itemTitles(page)).toHaveText([
        'Week 3',
        'Replicated logs',
        'Log repair',
        'A quorum',
        'Which are majorities?',
      ]);
      await itemTitles(page).nth(1).click();
      await expectDrawn(page, BLUE, '.builder-preview');
      await expect(field(page, 'Private notes')).toHaveValue('PRIVATE: wait for the hands.');
      await expect(page.getByText('How many of five servers can crash?').first()).toBeVisible();
      await expect(page.getByText(/cannot be shown|does not have/)).toHaveCount(0);
    }

    test('from the browser’s storage', async ({ upgraded }) => {
      const page = await upgraded(slides.origin);
      await page.goto('./#/notices');
      await page.evaluate(restoreDecks(slides.decks));
      await page.goto(`./${slides.lectureAddress}`);
      await expectWhole(page);
    });

    test('from its archive', async ({ page }) => {
      await page.goto('./#/lectures');
      const buffer = Buffer.from(slides.zip, 'base64');
      await page
        .getByLabel('Import')
        .setInputFiles({ name: 'slides.zip', mimeType: 'application/zip', buffer });
      await expectWhole(page);
    });

    test('from a progress file', async ({ page }) => {
      await importProgress(page, slides.progressFile);
      await page.goto(`./${slides.lectureAddress}`);
      await expectWhole(page);
    });
  });

for (const [release, tier] of withTiers(releasesWith('exercise-code')))
  test.describe(`exercise code of ${release} opens`, tier, () => {
    const { origin, link, progressFile } = fixture<ExerciseFixture>(release, 'exercise-code');
    const FIRST_LINE = '// Zoë’s <b>Raft</b>';

    async function expectWhole(page: Page) {
      await page.goto('./#/build/raft/elections');
      await expect(editor(page)).toContainText(FIRST_LINE);
      await expect(page.getByRole('link', { name: 'Elections, passed' })).toBeVisible();
    }

    test('from the browser’s storage', async ({ upgraded }) => expectWhole(await upgraded(origin)));

    test('from a progress file', async ({ page }) => {
      await importProgress(page, progressFile);
      await expectWhole(page);
    });

    test('from a link', async ({ page }) => {
      await page.goto(`./${link}`);
      await page.getByRole('button', { name: 'Use this code' }).click();
      await expect(editor(page)).toContainText(FIRST_LINE);
    });
  });
