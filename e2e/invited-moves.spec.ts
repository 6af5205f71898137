/** Every kind of invited move, by mouse, touch and keyboard, leads to the same state as Next. */
import { expect, type Locator, type Page } from '@playwright/test';
import { faultsOf } from './checks.ts';
import { dragFinger, dragMouse, type Spot } from './drag.ts';
import { openLesson, settled, stayInWindow, test } from './helpers.ts';

const MOVES = {
  crash: 'five-servers/crash',
  restart: 'raft-snapshots/chunks?stop=restart-s3',
  partition: 'five-servers/two',
  heal: 'five-servers/mended',
  drop: 'paxos-one-acceptor/ask?stop=prepare-p3',
  timeout: 'raft-one-leader/split',
  request: 'raft-log-repair/probe',
  lie: 'generals-signed/misquote',
};

const invitation = (page: Page): Locator => page.locator('.your-move, .presentation-move');

/** In one task, so that the animation cannot end between the look and the key. */
const skip = (page: Page): Promise<unknown> =>
  page.evaluate(
    () =>
      (document.querySelector('.presentation-figure[aria-busy=true]') !== null ||
        document.querySelector('.lesson-nav .button-primary')?.textContent === 'Skip') &&
      dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' })),
  );

async function stateAfter(page: Page, move: () => Promise<unknown>) {
  await page.keyboard.press('r');
  await skip(page);
  await expect(invitation(page)).toBeVisible();
  const before = await settled(page);
  await move();
  await expect(invitation(page)).toBeHidden();
  await skip(page);
  const picture = await settled(page);
  expect(picture).not.toEqual(before);
  return {
    picture,
    address: page.url(),
    text: await page.locator('.lesson-prose, .presentation-words').textContent(),
  };
}

const alongGuide = (page: Page): Promise<readonly [Spot, Spot]> =>
  page
    .locator('.figure-main .cut-guide path')
    .first()
    .evaluate((path: SVGPathElement) => {
      const at = (part: number): Spot => {
        const { x, y } = path
          .getPointAtLength(part * path.getTotalLength())
          .matrixTransform(path.getScreenCTM()!);
        return { x, y };
      };
      return [at(0.2), at(0.8)] as const;
    });

async function partitionByKeys(page: Page): Promise<void> {
  await page.keyboard.press('j');
  for (const id of ['S1', 'S2', 'S3', 'S4', 'S5'])
    await page.getByRole('radio', { name: `${id} on side ${id < 'S3' ? 'A' : 'B'}` }).press('Space');
  await page.getByRole('dialog').locator('.button-primary').press('Enter');
}

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const MOUSE = {
  options: LAPTOP,
  press: (target: Locator) => target.click(),
  cut: async (page: Page) => dragMouse(page, await alongGuide(page)),
};
const INPUTS = {
  mouse: MOUSE,
  touch: {
    options: { viewport: { width: 390, height: 844 }, hasTouch: true },
    press: (target: Locator) => target.tap(),
    cut: async (page: Page) => dragFinger(page, await alongGuide(page)),
  },
  keyboard: { options: LAPTOP, press: (target: Locator) => target.press('Enter'), cut: partitionByKeys },
  projector: MOUSE,
};

for (const [input, { options, press, cut }] of Object.entries(INPUTS))
  test.describe(input, () => {
    test.use(options);
    for (const [kind, place] of Object.entries(MOVES))
      test(`an invited ${kind} leads where Next does${input === 'mouse' || ['crash', 'partition'].includes(kind) ? '' : ' @slow'}`, async ({
        page,
      }) => {
        await page.emulateMedia({ reducedMotion: 'reduce' });
        await stayInWindow(page);
        await openLesson(page, place);
        if (input === 'projector') {
          await page.getByRole('button', { name: 'Present' }).click();
          await expect(page.locator('.presentation-figure')).toBeVisible();
        }
        await settled(page);
        const byNext = await stateAfter(page, () => page.keyboard.press('PageDown'));
        const byHand = await stateAfter(page, async () => {
          if (input === 'mouse')
            expect(await faultsOf(page, { within: '.your-move, .figure-main' })).toEqual([]);
          await (kind === 'partition' ? cut(page) : press(page.locator('.figure-main [data-invited]')));
          if (kind === 'lie') await press(page.locator('.invited-choice'));
        });
        expect(byHand).toEqual(byNext);
      });
  });

test('the theater’s line is cut by a drag across it, or by a click on it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLesson(page, 'two-machines/silent');
  await settled(page);
  const byNext = await stateAfter(page, () => page.keyboard.press('PageDown'));
  const line = (await page.locator('.ticket-office-link').boundingBox())!;
  const [x, y] = [line.x + line.width / 2, line.y + line.height / 2];
  const across = [
    { x, y: y - 80 },
    { x, y: y + 120 },
  ] as const;
  expect(await stateAfter(page, () => dragMouse(page, across))).toEqual(byNext);
  expect(await stateAfter(page, () => page.mouse.click(x, y))).toEqual(byNext);
});

test('a node of either compared run can be crashed, and the link shows that again', async ({ page }) => {
  await openLesson(page, 'paxos-four-phases/bound?beat=1&stop=adopt');
  for (const [title, holdsCat] of [
    ['A1 did not', false],
    ['A1 accepted the cat', true],
  ] as const) {
    await page.getByRole('group', { name: title, exact: true }).locator('[data-node="A1"]').click();
    await page.getByRole('button', { name: 'Crash A1' }).click();
    await expect(page).toHaveURL(/run=\d.*crash/);
    await page.reload();
    await expect(page.locator('.compared-run')).toHaveCount(2);
    await expect(page.locator('[data-following] [data-node="A1"]')).not.toHaveAccessibleName(/crashed|down/);
    const crashed = page.getByRole('group', { name: title, exact: true }).locator('[data-node="A1"]');
    await expect(crashed).toHaveAccessibleName(/crashed|down/);
    expect((await crashed.getAttribute('aria-label'))!.includes('cat')).toBe(holdsCat);
    await page.getByRole('button', { name: 'Return to the lesson' }).click();
  }
});
