/** Handouts and QR codes. */
import { expect } from '@playwright/test';
import { plain, textsIn } from '../src/course/lesson/lesson.ts';
import { figuresIn, printedSteps } from '../src/course/lesson/printed.ts';
import { lessonsOnFile } from '../tools/course/lessons-on-file.ts';
import { arrive, navigate, openLesson, test } from './helpers.ts';

test('a handout prints the article’s text and figures, and keeps the correct options for the end @ci', async ({
  open: page,
}) => {
  const lesson = lessonsOnFile()
    .find(({ id }) => id === 'raft-one-leader')!
    .read();
  const printed = printedSteps(lesson);
  await navigate(page, '#/handout/raft-one-leader');
  await expect(page.getByTestId('pages')).toHaveText(/pages, A4 or Letter/, { timeout: 60_000 });
  await expect(page.locator('article .part:has(.paper-picture > svg) .paper-caption')).toHaveText(
    figuresIn(printed).map(({ number, caption }) => `Fig. ${number}. ${caption}`),
  );
  await expect(page.locator('article .paper-prose')).toContainText(
    printed
      .flat()
      .flatMap((part) =>
        part.kind === 'prose'
          ? plain(textsIn(part.prose)[0]!)
          : part.kind === 'predict'
            ? plain(part.why)
            : [],
      ),
  );
  const sheets = page.locator('article');
  expect(
    await sheets.count(),
    'sheets for twelve steps, two challenges, the notes and the answers',
  ).toBeLessThanOrEqual(11);
  expect(
    await sheets.evaluateAll((all) => all.some((sheet) => sheet.scrollHeight > sheet.clientHeight + 1)),
  ).toBe(false);
  await expect(page.locator('article .paper-right')).toHaveCount(0);
  await expect(sheets.last().locator('.paper-answer').first()).toBeVisible();
});

test('the QR code fills the screen, and long words in a notice do not widen the page', async ({
  open: page,
}) => {
  await openLesson(page, 'raft-one-leader');
  await page.keyboard.press('q');
  await page.getByRole('button', { name: 'Enlarge', exact: true }).click();
  const code = (await page.locator('.share-code svg').boundingBox())!;
  const { width, height } = page.viewportSize()!;
  expect(code.width).toBeGreaterThan(0.9 * Math.min(width, height));
  expect(code.y).toBeGreaterThanOrEqual(0);
  expect(code.y + code.height).toBeLessThanOrEqual(height);
  await page.setViewportSize({ width: 390, height: 844 });
  for (const place of [`lesson/${'x'.repeat(300)}`, `lesson/raft-one-leader/${'x'.repeat(300)}`]) {
    await arrive(page, `#/${place}`);
    await expect(page.getByRole('alert')).toContainText('xxx');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  }
});

test('a figure is printed with the message that fades in over its logs', async ({ page }) => {
  await page.goto('./#/lectures/demo--log-repair/handout/questions');
  await expect(page.locator('.sheets')).toContainText('prevLogIndex');
});
