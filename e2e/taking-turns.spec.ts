/** Watching and reading take turns, and Next skips no text that was not on screen. */
import { expect, type Locator, type Page } from '@playwright/test';
import { lessonsOnFile } from '../tools/course/lessons-on-file.ts';
import { arrive, openLab, openLesson, settled, test } from './helpers.ts';
import { readLesson } from './read-lesson.ts';

const PHONE = { width: 390, height: 844 };
const mainButton = (page: Page): Locator => page.locator(':is(.lesson-nav, .embed-nav) .button-primary');

test('the first sentence stays while the rest of its paragraph comes, nothing moves, and all stays during a replay', async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await openLesson(page, 'five-servers/crash?stop=crash-s4');
  await settled(page);
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  const paragraph = page.locator('.narration');
  const boxes = (): Promise<unknown> =>
    Promise.all([paragraph, page.locator('.figure-main')].map((part) => part.boundingBox()));
  await page.keyboard.press('PageDown');
  await page.clock.runFor(600);
  const [opening, rest] = [paragraph.locator('p'), paragraph.locator('[data-rest]')];
  await expect(opening).toContainText(/^S4 sends no more heartbeats/);
  await expect(opening).toHaveCSS('opacity', '1');
  await expect(rest).toContainText(/^\s*The ring around each server/);
  await expect(rest).toHaveCSS('opacity', '0');
  await expect(page.getByTestId('spoken')).toContainText('The ring around each server');
  const before = await boxes();
  await page.keyboard.press('PageDown');
  await expect(rest).toHaveCSS('opacity', '1');
  expect(await boxes()).toEqual(before);
  await page.keyboard.press('r');
  await expect(mainButton(page)).toHaveText('Skip');
  await expect(rest).toHaveCSS('opacity', '1');
});

test('Next shows the rest of a stop first, unless the reader has scrolled there @ci', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 640 });
  const answer = async (): Promise<void> => {
    await openLesson(page, 'five-servers/command?stop=delay-appendentries');
    await settled(page);
    await expect(mainButton(page)).toHaveText('Continue reading');
  };
  await answer();
  await mainButton(page).click();
  await settled(page);
  await expect(page).toHaveURL(/five-servers\/command/);
  const [point, buttons] = await Promise.all(
    ['.lesson-key', '.lesson-nav'].map((part) => page.locator(part).boundingBox()),
  );
  expect(point!.y + point!.height).toBeLessThanOrEqual(buttons!.y);
  await expect(mainButton(page)).toHaveText('Next');

  await page.goto('about:blank');
  await answer();
  await expect(async () => {
    await page.evaluate(() => scrollBy(0, 100));
    await expect(mainButton(page)).toHaveText('Next', { timeout: 100 });
  }).toPass({ intervals: [0] });
  await page.evaluate(() => scrollTo(0, 0));
  await page.keyboard.press('PageDown');
  await expect(page).toHaveURL(/five-servers\/promise/);
});

test('a deciding message that is overdue moves into its receiver', async ({ page }) => {
  // P2 crashes long after P1 has sent its Accepts, which are still in flight.
  await openLab(
    page,
    'paxos/three?seed=9&do=0.0.command.P1.cat~1.0.deliver.P1%3EA1%230~2.0.deliver.P1%3EA2%230~3.0.deliver.A1%3EP1%230~4.0.deliver.A2%3EP1%230~5.0.drop.P1%3EA3%231~6.100.crash.P2&at=7&rev=6',
  );
  await settled(page);
  const distances = await page.evaluateHandle(() => {
    const seen: number[] = [];
    const look = (): void => {
      const [token, node] = [
        '.flight:not(.flight-resting) [aria-label*="P1 to A2"]',
        '.network [data-node=A2]',
      ].map((part) => document.querySelector(part)?.getBoundingClientRect());
      if (token) seen.push(node!.x - token.x);
      requestAnimationFrame(look);
    };
    look();
    return seen;
  });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.locator('.ballot-foot')).toContainText('chosen');
  expect(await distances.evaluate((seen) => seen[0]! - seen.at(-1)!)).toBeGreaterThan(0);
});

test('a violation pushes no unread line out of sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 640 });
  await arrive(page, '?embed=1#/lesson/paxos-one-acceptor.latest/winners');
  await expect(mainButton(page)).toHaveAccessibleName(/^Continue reading/);
  expect((await page.evaluate(readLesson)).skipped).toEqual([]);
});

const lessons = lessonsOnFile().map(({ id }) => id);
/** Each screen reads a third of the course. */
for (const [i, { name, size }] of [
  { name: 'phone', size: PHONE },
  { name: 'laptop', size: { width: 1366, height: 650 } },
  { name: 'frame', size: { width: 390, height: 640 } },
].entries())
  test(`on a ${name}, no animation competes with a paragraph, and every line comes into sight`, async ({
    page,
  }) => {
    test.slow();
    await page.setViewportSize(size);
    const faults: string[] = [];
    let [animations, scrolls] = [0, 0];
    for (const id of lessons.filter((_, n) => n % 3 === i)) {
      const place = `#/lesson/${id}${name === 'frame' ? '.latest' : ''}`;
      await arrive(page, `${name === 'frame' ? '?embed=1' : ''}${place}`);
      await expect(mainButton(page)).toBeVisible();
      const reading = await page.evaluate(readLesson);
      faults.push(...reading.crowded, ...reading.skipped);
      animations += reading.animations;
      scrolls += reading.scrolled.length;
    }
    expect(faults).toEqual([]);
    expect(Math.min(animations, scrolls)).toBeGreaterThan(0);
  });
