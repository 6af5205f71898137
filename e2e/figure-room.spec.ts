/** The figure gets the room on a low laptop screen and on a phone. */
import { expect, type Page } from '@playwright/test';
import { packLesson } from '../src/playback/links/short-link.ts';
import { arrive, node, openLab, openLesson, settled, test } from './helpers.ts';

test('on a low screen, the logs beside the network use their column', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 650 });
  const lesson = '## Logs {focus=network show=logs}\n\n=> elect S1\n=> settle\n\nS1 leads.\n';
  await arrive(page, packLesson('#/lesson/own', `---\nid: own\ntitle: Own\n---\n\n${lesson}`));
  const column = page.locator('.figure-panels');
  await expect(column.locator('.mark-crown')).toBeVisible();
  const [whole, table, crown, name] = await Promise.all(
    [':scope', '.logs-frame', '.mark-crown', 'b:has(~ .logs-mark .mark-crown)'].map((part) =>
      column.locator(part).first().boundingBox(),
    ),
  );
  expect(table!.height).toBeGreaterThan(0.6 * whole!.height);
  expect(table!.y + table!.height).toBeLessThan(whole!.y + whole!.height);
  // In a narrow column, the crown is above the name.
  expect(crown!.x > name!.x + name!.width || crown!.y + crown!.height <= name!.y + 2).toBe(true);
});

for (const lab of ['paxos', 'register'])
  test(`the lab of ${lab} gives the figure the room that an empty table would take`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await openLab(page, lab);
    await settled(page);
    const [whole, main] = await Promise.all(
      ['.lab-main > .figure', '.figure-main'].map((part) => page.locator(part).boundingBox()),
    );
    expect(main!.width * main!.height).toBeGreaterThan(0.68 * whole!.width * whole!.height);
  });

for (const width of [360, 390])
  test(`Undo adds no row above the camp at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openLesson(page, 'generals-camp');
    const bar = page.locator('.figure-bar');
    await node(page, 'L1').click();
    const { height } = (await bar.boundingBox())!;
    await page.getByRole('button', { name: /^Crash/ }).click();
    await expect(bar.getByRole('button', { name: 'Undo' })).toBeVisible();
    expect((await bar.boundingBox())!.height).toBe(height);
  });

for (const [width, height] of [
  [1366, 650],
  [1280, 720],
] as const)
  test(`a narrow table stands beside the network at ${width} × ${height}, and a wide one below`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const boxesAt = async (place: string): Promise<readonly DOMRect[]> => {
      await openLesson(page, place);
      await settled(page);
      return page
        .locator('.figure-main, .figure-panels')
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect()));
    };
    const [network, narrow] = await boxesAt('pbft-forgetting.1.2.0/away');
    expect(narrow!.left).toBeCloseTo(network!.right, 0);
    expect(network!.width).toBeGreaterThanOrEqual(560);
    expect(network!.height).toBeGreaterThan(0.8 * height);
    const [camp, wide] = await boxesAt('generals-camp.1.2.0/why');
    expect(wide!.top).toBeCloseTo(camp!.bottom, 0);
  });

/** The place and size of every node, at each stop from the current one to the end of its step. */
async function nodesThroughStep(page: Page): Promise<readonly (readonly number[])[]> {
  const step = (): string => page.url().split('?')[0]!;
  const first = step();
  const seen: number[][] = [];
  await settled(page);
  while (step() === first) {
    seen.push(
      await page.locator('.figure-main [data-node]').evaluateAll((all) =>
        all.flatMap((one) => {
          const { x, y, width } = one.getBoundingClientRect();
          return [x, y, width];
        }),
      ),
    );
    const before = page.url();
    await page.keyboard.press('PageDown');
    await expect(page).not.toHaveURL(before);
    await settled(page);
  }
  return seen;
}

for (const [screen, place, change] of [
  ['page', 'paxos-four-phases/promise', 'a note appears'],
  ['page', 'generals-camp.1.2.0/lieutenant', 'a table grows'],
  ['page', 'shuttle/crack', 'a question asks for a node'],
  ['page', 'raft-log-repair.1.1.0/differ', 'logs get labels'],
  ['projector', 'paxos-four-phases/promise', 'a note appears'],
  ['projector', 'five-servers/promise', 'a question takes two lines'],
] as const)
  test(`nodes keep their place and size on the ${screen} when ${change} @ci`, async ({ page }) => {
    await page.setViewportSize(
      screen === 'page' ? { width: 1366, height: 650 } : { width: 1280, height: 720 },
    );
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openLesson(page, place);
    if (screen === 'projector') {
      await page.getByRole('button', { name: 'Present' }).click();
      await expect(page.locator('.presentation-figure')).toBeVisible();
    }
    const [first, ...later] = await nodesThroughStep(page);
    const shifts = later.flatMap((stop) => stop.map((value, i) => Math.abs(value - first![i]!)));
    expect(shifts.length).toBeGreaterThan(0);
    expect(Math.max(...shifts)).toBeLessThan(2);
  });
