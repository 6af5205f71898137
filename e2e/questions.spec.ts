/** Feedback on answers, and the self-study notes of a step. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { gradedQuestionsOf } from '../src/course/lesson/questions.ts';
import { lessonsOnFile } from '../tools/course/lessons-on-file.ts';
import { faultsOf } from './checks.ts';
import { arrive, navigate, node, openLesson, test } from './helpers.ts';

const NAP = 'raft-diverging-logs/nap?stop=crash-s4';

test('a wrong answer gets its reason, and a run that shows when it would be true', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLesson(page, NAP);
  await page.getByRole('radio', { name: /cannot commit it yet/ }).click();
  await page.getByRole('button', { name: 'See what happens' }).click();
  const wrong = page.locator('.option-wrong');
  await expect(wrong).toContainText('Why not: four servers are running', { timeout: 60_000 });
  await expect(page.locator('.option-right')).toContainText('Correct answer');
  await page.getByRole('button', { name: 'Could it come true?' }).click();
  await expect(wrong).toContainText('Yes: if S1 and S2 crash too.');
  await expect(node(page, 'S2')).toHaveAccessibleName(/crashed/, { timeout: 60_000 });
  await expect(page).toHaveURL(/crash\.S2/, { timeout: 60_000 });
  await arrive(page, new URL(page.url()).hash);
  await expect(node(page, 'S2')).toHaveAccessibleName(/crashed/);
  await navigate(page, '#/end/raft-diverging-logs');
  await expect(page.locator('.missed .still')).toHaveCount(2);
});

test(
  'feedback tells the student’s choices from the options that were missed',
  { tag: '@smoke' },
  async ({ page }) => {
    await openLesson(page, 'raft-log-repair/electable?stop=ask-electable');
    for (const name of ['S1', 'S3']) await page.locator('.option').getByRole('checkbox', { name }).click();
    await page.getByRole('button', { name: /Check answer|See what happens/ }).click();
    await expect(page.locator('.question-why')).toBeVisible();
    await expect(page.getByRole('checkbox', { name: 'S4' })).toHaveCount(0);
    await page.getByRole('button', { name: 'Show all options' }).click();
    await expect(page.locator('.option [role=checkbox]')).toHaveText(
      [/S1✓ Your answer, correct$/, /S2Missed$/, /S3✕ Your answer, incorrect$/, /S4$/, /S5Missed$/],
      { timeout: 60_000 },
    );
  },
);

test('the summary has every key point of the main steps', async ({ page }) => {
  const source = readFileSync('lessons/raft/replication.md', 'utf8').split('```task')[0]!;
  await arrive(page, '#/end/raft-replication');
  await expect(page.locator('.summary-keys p')).toHaveCount(source.match(/^> \[!key\]/gm)!.length);
});

test('the summary shows three missed questions, and the others on request', async ({ page }) => {
  const questions = gradedQuestionsOf(
    lessonsOnFile()
      .find(({ id }) => id === 'raft-replication')!
      .read(),
  );
  const answers = questions.slice(0, 5).map(({ name, prediction: { options } }) => {
    const wrong = options.findIndex(({ right }) => !right);
    return [name, { picked: [wrong], options: [options[wrong]!.id], right: false, when: 1 }] as const;
  });
  await arrive(page, '#/notices');
  await page.evaluate(
    (text) => localStorage.setItem('parley.answers', text),
    JSON.stringify(Object.fromEntries(answers)),
  );
  await arrive(page, '#/end/raft-replication');
  await expect(page.locator('.missed')).toHaveCount(3);
  await page.getByRole('button', { name: 'Show all 5' }).click();
  await expect(page.locator('.missed')).toHaveCount(5);
});

test('a question that needs no run is submitted with Check answer', async ({ page }) => {
  await openLesson(page, 'quorums-your-own/rows?stop=ask-timestamp');
  await expect(page.getByRole('button', { name: 'Show answer' })).toBeVisible();
  await page.locator('.option button:enabled').first().click();
  await page.getByRole('button', { name: 'Check answer' }).click();
  await expect(page.locator('.option-right')).toBeVisible();
});

test('options have the same shuffled order on screen and on paper', async ({ open: page }) => {
  const order = [/rejects it/, /cannot commit it yet/, /commits it without S4/];
  await openLesson(page, NAP);
  await expect(page.locator('.option')).toHaveText(order);
  await navigate(page, '#/handout/raft-diverging-logs');
  await expect(page.locator('article .paper-question').first().locator('li')).toHaveText(order, {
    timeout: 60_000,
  });
});

test('notes wait for the answer, and open by keyboard without advancing the lesson', async ({ page }) => {
  await openLesson(page, 'raft-diverging-logs/memory');
  const notes = page.locator('.step-notes');
  await expect(page.locator('.question')).toBeVisible();
  await expect(notes).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await notes.getByText('Source', { exact: true }).click();
  await expect(notes.locator('.step-source').getByText('Ongaro and Ousterhout')).toBeVisible();
  await notes.locator('summary').first().press('Enter');
  await expect(notes.getByText('Being committed is a fact about the cluster')).toBeVisible();
  expect(await faultsOf(page, { within: '.step-notes' })).toEqual([]);
});

/** The logs, as the table or as the main picture. */
const LOGS = '.logs-frame, .network-logs';

for (const stop of ['raft-old-leaders/refused?stop=write-d', 'raft-figure-8/ending?stop=write-d'])
  test(`a phone shows the logs together with the question at ${stop}`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openLesson(page, stop);
    await expect(page.locator(LOGS).last()).toBeVisible();
    await page
      .locator('.option')
      .last()
      .evaluate((option) => option.scrollIntoView({ block: 'end' }));
    await expect(page.locator(LOGS).last()).toBeInViewport({ ratio: 0.9 });
    await expect(page.locator(LOGS).first()).toBeInViewport({ ratio: 0.9 });
    await expect(page.locator('.question-text')).toBeInViewport();
  });

test('a phone shows the logs together with the verdict on a question about them', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLesson(page, 'raft-six-followers/both?stop=backtrack');
  await page.locator('.question-why').evaluate((why) => why.scrollIntoView({ block: 'end' }));
  await expect(page.locator(LOGS)).toBeInViewport({ ratio: 0.9 });
  await expect(page.locator('.figure-main:has(.network-logs)')).toHaveCSS('position', 'sticky');
});

test('a step that shows only the properties lists each with its status', async ({ page }) => {
  await openLesson(page, 'consensus-problem/demands?stop=start');
  await expect(page.locator('.property-panel li')).toHaveText(
    ['Agreement', 'Validity', 'Integrity', 'Termination'].map((name) => `${name} ✓ holds`),
  );
  expect(await faultsOf(page)).toEqual([]);
});

test('a question about a grid shows the grid', async ({ page }) => {
  await openLesson(page, 'quorums-your-own/rows?stop=ask-timestamp');
  await expect(page.getByRole('img', { name: /3 rows and 3 columns/ }).locator('[data-node]')).toHaveCount(9);
  expect(await faultsOf(page)).toEqual([]);
});

test('servers are round in the overview of steps', async ({ page }) => {
  await openLesson(page, 'five-servers/promise');
  await page.getByRole('button', { name: 'Step 4 of 8' }).click();
  const server = page.locator('.overview .network-logs .node-body').first();
  await expect(server).toHaveCSS('border-radius', '999px');
  const { width, height } = (await server.boundingBox())!;
  expect(width).toBeCloseTo(height, 0);
});

test('the overview of steps does not answer the open question', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLesson(page, NAP);
  const [current, later] = ['[aria-current]', 'li:has([aria-current]) ~ li'].map((part) =>
    page.locator(`.overview ${part}`),
  );
  await page.getByRole('button', { name: 'Step 2 of 6' }).click();
  await expect(current!.locator('[data-entry] .value-cell').first()).toBeVisible();
  const committed = current!.locator('[data-marks~=committed]').getByText('L=0', { exact: true });
  await expect(committed).toHaveCount(0);
  await expect(later!.locator('.still')).toHaveCount(0);

  await page.keyboard.press('Escape');
  await page.getByRole('radio', { name: /commits it without S4/ }).click();
  await page.getByRole('button', { name: 'See what happens' }).click();
  await expect(page.locator('.option-right')).toBeVisible({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Step 2 of 6' }).click();
  await expect(committed.first()).toBeVisible();
  await expect(later!.locator('.still')).toHaveCount(4);
});
