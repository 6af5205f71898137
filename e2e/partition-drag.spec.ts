/** A line, a loop or a dragged node partitions any figure, with the mouse and with a finger. */
import { expect, type Page } from '@playwright/test';
import { circlePoints } from '../src/views/shared/drawing/geometry.ts';
import { dragFinger, dragMouse, type Spot } from './drag.ts';
import { fullyLoaded } from './fully-loaded.ts';
import { openLab, openLesson, settled, test } from './helpers.ts';

async function middleOf(page: Page, id: string): Promise<Spot> {
  const { x, y, width, height } = (await page.locator(`.figure-main [data-node="${id}"]`).boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

/** The ends of a short line that passes halfway between two nodes. */
async function lineBetween(page: Page, one: string, other: string): Promise<readonly [Spot, Spot]> {
  const [a, b] = [await middleOf(page, one), await middleOf(page, other)];
  const scale = 30 / Math.hypot(b.x - a.x, b.y - a.y);
  const end = (side: number): Spot => ({
    x: (a.x + b.x) / 2 + side * (a.y - b.y) * scale,
    y: (a.y + b.y) / 2 + side * (b.x - a.x) * scale,
  });
  return [end(-1), end(1)];
}

async function circleAround(page: Page, id: string): Promise<readonly Spot[]> {
  const { width, height } = (await page.locator(`.figure-main [data-node="${id}"]`).boundingBox())!;
  return circlePoints({ at: await middleOf(page, id), radius: Math.max(width, height) / 2 + 6 }, 12);
}

async function expectPreview(page: Page, id: string): Promise<void> {
  await expect(page.locator('[data-cut-off]')).toHaveAttribute('data-cut-off', id);
  await expect(page.locator('.cut-preview-caption')).toContainText(`Release to separate ${id} from`);
}

/** Expects the Partition dialog to have this node alone on its side. */
async function expectAlone(page: Page, id: string): Promise<void> {
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.keyboard.press('j');
  const side = (await page.getByRole('radio', { name: `${id} on side A` }).isChecked()) ? 'A' : 'B';
  await expect(page.getByRole('radio', { name: `on side ${side}`, checked: true })).toHaveCount(1);
  await expect(page.getByRole('button', { name: 'Heal all links' })).toBeEnabled();
  await page.keyboard.press('Escape');
}

const FIGURES = [
  ['a ring', 'pbft/four', 'S3', 'S4'],
  ['rows', 'paxos', 'A1', 'A2'],
  ['the camp', 'generals/four', 'C', 'L1'],
  ['a crowded camp', 'generals/seven', 'L2', 'L5'],
  ['the theater', 'tickets/two', 'M1', 'M2'],
  ['the post office', 'ben-or/post', 'P1', 'P2'],
] as const;

for (const [input, drag, options] of [
  ['the mouse', dragMouse, { viewport: { width: 1280, height: 720 } }],
  ['a finger', dragFinger, { viewport: { width: 390, height: 844 }, hasTouch: true }],
] as const)
  test.describe(`with ${input}`, () => {
    test.use(options);
    test('a drag between rows partitions the logs and the sequence diagram', async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openLab(page, 'raft/five');
      for (const [name, picture] of [
        ['Sequence', '.sequence'],
        ['Logs', '.network-logs'],
      ] as const) {
        await page.getByRole('group', { name: 'Picture' }).getByRole('button', { name }).click();
        await expect(page.locator(`:is(${picture}[data-tearable], ${picture} [data-tearable])`)).toHaveCSS(
          'touch-action',
          // A wide lab is not scrolled, so a finger may drag a server up or down. The sequence diagram scrolls itself.
          name === 'Logs' && input === 'the mouse' ? 'pinch-zoom' : /pan-y/,
        );
        const [above, below] = [await middleOf(page, 'S2'), await middleOf(page, 'S3')];
        const from = { x: above.x + 60, y: (above.y + below.y) / 2 };
        await drag(page, [from, { x: from.x + 100, y: from.y + 8 }]);
        await expect(page.locator(`${picture} .partition-line`)).toHaveCount(1);
        const heal = page.getByRole('button', { name: 'Heal', exact: true });
        await heal.click();
        await expect(heal).toHaveCount(0);
        // The sequence diagram keeps the line for the time that the partition lasted.
        if (name === 'Logs') await expect(page.locator(`${picture} .partition-line`)).toHaveCount(0);
      }
    });
    test('a drag along an upright guide makes the invited cut', async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('./#/lesson/two-machines/ask');
      await page.getByRole('button', { name: 'Next' }).click();
      await expect(page.locator('.cut-guide')).toBeVisible();
      await drag(page, await lineBetween(page, 'M1', 'M2'));
      await expect(page.getByRole('button', { name: /^Ben, waits/ })).toBeVisible();
    });
    for (const [name, place, id, picture] of [
      ['a ring', 'raft/five', 'S4', 'Network'],
      ['the logs', 'raft/five', 'S3', 'Logs'],
      ['the sequence diagram @slow', 'raft/five', 'S3', 'Sequence'],
      ...FIGURES.slice(1).map(([figure, lab, one]) => [`${figure} @slow`, lab, one] as const),
    ] as const)
      for (const gesture of ['dragging away', 'circling'])
        test(`${gesture} isolates a node as previewed, in ${name}`, async ({ open: page }) => {
          await page.emulateMedia({ reducedMotion: 'reduce' });
          await openLab(page, place);
          if (picture)
            await page.getByRole('group', { name: 'Picture' }).getByRole('button', { name: picture }).click();
          await settled(page);
          const from = await middleOf(page, id);
          const beforeRelease = (): Promise<void> => expectPreview(page, id);
          await (gesture === 'circling'
            ? drag(page, await circleAround(page, id), { beforeRelease, rest: 400 })
            : drag(page, [from, { x: from.x - 15, y: from.y + 60 }], { beforeRelease, rest: 400 }));
          await expectAlone(page, id);
        });
    for (const [name, place] of [
      ['the valley', 'two-generals/valley'],
      ['a row of quorums', 'quorums-whom/read-write?stop=sizes'],
    ] as const)
      test(`dragging a node away in ${name} starts a what-if @slow`, async ({ page }) => {
        await page.emulateMedia({ reducedMotion: 'reduce' });
        await openLesson(page, place);
        await settled(page);
        const id = (await page.locator('[data-tearable] [data-node]').first().getAttribute('data-node'))!;
        const from = await middleOf(page, id);
        await drag(page, [from, { x: from.x, y: from.y + 80 }], {
          rest: 400,
          beforeRelease: () => expect(page.locator('[data-cut-off]')).toHaveAttribute('data-cut-off', id),
        });
        await expect(page.getByRole('button', { name: 'Return to the lesson' })).toBeVisible();
      });
    test('a node that is dragged back stays connected, and the preview says so', async ({ page }) => {
      await openLab(page);
      await settled(page);
      const from = await middleOf(page, 'S4');
      await drag(page, [from, { x: from.x - 60, y: from.y }, from], {
        beforeRelease: () => expect(page.locator('.cut-preview')).toHaveText('Releasing here cuts nothing'),
      });
      await settled(page);
      await expect(page.locator('.cut-preview, .partition-line').or(page.getByRole('dialog'))).toHaveCount(0);
    });
    for (const [name, place, one, other] of FIGURES)
      test(`a drag tears ${name}, and a button heals it`, async ({ page }) => {
        await page.emulateMedia({ reducedMotion: 'reduce' });
        await openLab(page, place);
        await expect(page.locator('[data-tearable]')).toBeVisible();
        // A panel that loads later moves the nodes.
        await fullyLoaded(page);
        await settled(page);
        await drag(page, await lineBetween(page, one, other), { rest: 400 });
        const partitionLines = page.locator('.figure-main .partition-line');
        await expect(partitionLines.first()).toBeVisible({ timeout: 4000 });
        await page.keyboard.press('j');
        const isOnSideA = (id: string) => page.getByRole('radio', { name: `${id} on side A` }).isChecked();
        expect(await isOnSideA(one)).toBe(!(await isOnSideA(other)));
        await page.keyboard.press('Escape');
        await page.getByRole('button', { name: 'Heal', exact: true }).click();
        await expect(partitionLines).toHaveCount(0);
      });
  });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 600 }, hasTouch: true });
  for (const [name, place, one, other] of FIGURES)
    test(`swipes over ${name} scroll the lab, even from a node${name === 'a ring' ? '' : ' @slow'}`, async ({
      page,
    }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await openLab(page, place);
      await fullyLoaded(page);
      await settled(page);
      const starts = [
        await middleOf(page, one),
        await middleOf(page, other),
        ...(await lineBetween(page, one, other)),
      ];
      for (const [i, from] of starts.entries()) {
        await page.evaluate(() => scrollTo(0, 0));
        await settled(page);
        await dragFinger(page, [from, { x: from.x + (i % 2) * 40, y: from.y - 110 }]);
        await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
        await expect(page.locator('.partition-line')).toHaveCount(0);
      }
    });
  test('a swipe over the picture scrolls the lesson, even while a cut is invited', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openLesson(page, 'five-servers/two');
    await settled(page);
    await page.keyboard.press('r');
    await expect(page.locator('.your-move')).toBeVisible();
    await settled(page);
    await page.evaluate(() => scrollTo(0, 0));
    const { x, y, height } = (await page.locator('[data-tearable]').boundingBox())!;
    await dragFinger(
      page,
      [20, 160].map((up) => ({ x: x + 8, y: y + height - up })),
    );
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
    await expect(page.locator('.cut-guide')).toBeVisible();
  });
});

test('a drag may start on a general, and does not open the menu', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLab(page, 'generals/four');
  await page.locator('.figure-main [data-node=L2]').hover();
  const from = await middleOf(page, 'L2');
  await dragMouse(page, [from, { x: from.x + 120, y: from.y - 120 }]);
  await expect(page.locator('.camp .partition-line')).toHaveCount(1);
  await expect(page.getByRole('dialog')).toHaveCount(0);
});
