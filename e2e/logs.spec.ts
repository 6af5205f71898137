/** The log table where space is short: on a phone and on the projector. */
import { expect } from '@playwright/test';
import { waitForAnimations, openLesson, settled, test } from './helpers.ts';

test('a phone shows a joint configuration in full', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, 'raft-membership/new?stop=deliver-appendentries');
  const text = page.locator('[data-entry="S1 4"] b');
  await expect(text).toHaveText('S123+345');
  await expect.poll(() => text.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

test('a conflict is outlined only after the question about it', async ({ page }) => {
  await openLesson(page, 'raft-replication/previous?stop=write-jmp');
  await page.keyboard.press('h');
  const entry = page.locator('.presentation [data-entry="S3 4"] > .value-cell');
  await expect(entry).toHaveCSS('border-top-style', 'solid');
  await page.keyboard.press('PageDown');
  await expect(entry).toHaveCSS('border-top-style', 'dashed');
});

test('the table’s green region holds only the committed entries', async ({ page }) => {
  await openLesson(page, 'raft-why-every-rule.1.2.0/green?stop=write-x');
  await page.keyboard.press('h');
  await page.keyboard.press('PageDown');
  const table = page.locator('.presentation .logs').first();
  await expect(table.locator('[data-entry="S2 2"]')).toBeVisible();
  await settled(page);
  await waitForAnimations(page);
  const inRegion = await table.evaluate((logs) => {
    const pieces = [...logs.querySelectorAll('.log-region > i')].map((it) => it.getBoundingClientRect());
    return [...logs.querySelectorAll<HTMLElement>('[data-entry]')].flatMap((entry) => {
      const { left, right, top, bottom } = entry.getBoundingClientRect();
      const isInside = pieces.some(
        (it) => it.left <= left && right <= it.right && it.top <= top && bottom <= it.bottom,
      );
      return isInside ? entry.dataset.entry! : [];
    });
  });
  expect(inRegion).toEqual(['S1 1', 'S2 1', 'S3 1']);
});

test('a phone shows the whole Members table during joint consensus', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, 'raft-membership.1.2.0/new?stop=deliver-appendentries');
  const frame = page.locator('.members .panel-frame');
  await expect(frame).toContainText('S1 S2 S3 and S3 S4 S5');
  await expect.poll(() => frame.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

test('a small projector shows all twelve indexes of Figure 7', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openLesson(page, 'raft-six-followers/questions?stop=elect-s1');
  await page.keyboard.press('h');
  const texts = page.locator('.presentation [data-entry^="S5 "]');
  await expect(texts).toHaveCount(12);
  await expect(texts.last()).toBeInViewport({ ratio: 0.99 });
  expect(await texts.evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth).length)).toBe(
    0,
  );
});

test('side-by-side logs of different lengths show the same indexes', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openLesson(page, 'raft-reading.1.1.0/cut?stop=answer-cut-2');
  await page.keyboard.press('h');
  const tables = page.locator('.presentation .logs-frame');
  await expect(tables).toHaveCount(2);
  for (const table of [tables.first(), tables.last()])
    await expect(table.locator('.log-index')).toHaveText(['···', '4', '5'], { timeout: 20_000 });
});

for (const place of ['raft-log-repair/lost?stop=beat-s1', 'raft-reading.1.1.0/cut?stop=answer-cut-2'])
  test(`an arrow past the last column is not clipped in ${place}`, async ({ page }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    await openLesson(page, place);
    await page.keyboard.press('h');
    const logs = page.locator('.presentation :is(.logs, .network-logs)').first();
    await expect(logs.locator('.log-row .log-next')).not.toHaveCount(0);
    const overhang = (panel: Element): number =>
      Math.max(
        ...[...panel.querySelectorAll('.log-row .log-next')].map((it) => it.getBoundingClientRect().right),
      ) - panel.getBoundingClientRect().right;
    await settled(page);
    await waitForAnimations(page);
    expect(await logs.evaluate(overhang)).toBeLessThan(0.5);
  });

test('on a phone, a snapshot’s term does not cover its range', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, 'raft-snapshots/chunks?stop=heartbeat-s2');
  await settled(page);
  const snapshot = page.locator('[data-entry="S1 5"]');
  const [term, range] = await snapshot.locator('i, b').evaluateAll((parts) =>
    parts.map((part) => {
      const text = new Range();
      text.selectNodeContents(part);
      const { left, right, top, bottom } = text.getBoundingClientRect();
      return { left, right, top, middle: (top + bottom) / 2 };
    }),
  );
  // It stands beside the range or, in a tall cell, above it.
  expect(term!.right < range!.left + 0.5 || term!.middle < range!.top).toBe(true);
});

test('a phone shows a committed entry in full', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openLesson(page, 'raft-clients.1.1.0/again?stop=drop-clientreply');
  await settled(page);
  const text = page.locator('[data-entry] [data-marks~=committed] b').first();
  await expect(text).toHaveText('open 1');
  expect(await text.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});
