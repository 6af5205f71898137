/** Where the targets of messages overlap, a click means the one that is drawn nearest to it. */
import { expect, type Locator } from '@playwright/test';
import { arrive, messages, openLab, test } from './helpers.ts';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

/** A point in the viewport: a fraction of the way across a token, or some px along a line of the sequence diagram. */
const pointOn = (message: Locator, along: number): Promise<readonly [x: number, y: number]> =>
  message.locator('.flight-face, .sequence-grip').evaluate((shape, at) => {
    const box = shape.getBoundingClientRect();
    const { x, y } =
      shape instanceof SVGPathElement
        ? DOMPoint.fromPoint(shape.getPointAtLength(at)).matrixTransform(shape.getScreenCTM()!)
        : { x: box.x + at * box.width, y: box.y + box.height / 2 };
    return [x, y] as const;
  }, along);

test('a click on a waiting message of a task delivers that one', { tag: '@ci' }, async ({ page }) => {
  await arrive(page, '#/end/paxos-four-phases');
  for (const to of ['A1', 'A2', 'A3']) {
    await expect(page.locator('.flight-resting')).toHaveCount(3);
    const message = messages(page).and(page.getByRole('button', { name: new RegExp(`^P3 to ${to}`) }));
    await page.mouse.click(...(await pointOn(message, 0.5)));
    await expect(page.locator(`.ballot-promise[data-name="${to}"]`)).toHaveText('promised 3');
    await page.getByRole('button', { name: 'Undo' }).click();
  }
});

for (const picture of ['Network', 'Sequence'])
  for (const isPresented of [false, true])
    test(`in a crowded ${picture} picture${isPresented ? ' on the projector' : ''}, each message is selected by a click on it`, async ({
      page,
    }) => {
      await openLab(page, picture === 'Network' ? 'paxos/duel' : 'pbft');
      const all = page.locator('.figure-main [data-message]');
      while ((await all.count()) < 6) await page.getByRole('button', { name: 'Step', exact: true }).click();
      if (isPresented) await page.getByRole('button', { name: 'Present' }).click();
      await page.getByRole('group', { name: 'Picture' }).getByRole('button', { name: picture }).click();
      await expect(all.nth(5)).toBeAttached();
      for (const message of await all.all())
        for (const along of picture === 'Network' ? [0.1, 0.5, 0.9] : [4]) {
          await page.mouse.click(...(await pointOn(message, along)));
          await expect(message).toHaveAttribute('aria-pressed', 'true');
          await expect(page.locator('.popover')).toBeVisible();
          await page.keyboard.press('Escape');
          await expect(message).toHaveAttribute('aria-pressed', 'false');
        }
    });

test('on a phone, each message waits in its acceptor’s row with its name and its sender', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await arrive(page, '#/puzzles/fox-and-owls');
  await expect(page.locator('.board-address')).toHaveText(Array.from({ length: 5 }, () => 'P1'));
  for (const to of ['A1', 'A2', 'A3', 'A4', 'A5']) {
    const message = messages(page).and(page.getByRole('button', { name: new RegExp(`^P1 to ${to}`) }));
    await expect(message).toHaveText('Prepare 4');
    const token = (await message.boundingBox())!;
    const node = (await page.locator(`.network [data-node=${to}]`).boundingBox())!;
    expect(Math.abs(token.y + token.height / 2 - node.y - node.height / 2)).toBeLessThan(node.height / 2);
    expect(Math.min(token.width, token.height)).toBeGreaterThanOrEqual(32);
  }
});

test('on a phone’s network, each message waits above its receiver with its name and its sender', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await arrive(page, '#/lab/paxos?o=acceptor:5&picture=network');
  await page.getByRole('switch', { name: 'By hand' }).press('Space');
  await page.getByRole('button', { name: 'Propose cat: P1' }).click();
  for (const to of ['A1', 'A2', 'A3', 'A4', 'A5']) {
    const message = messages(page).and(page.getByRole('button', { name: new RegExp(`^P1 to ${to}`) }));
    await expect(message).toHaveText(/Prepare 1.*P1/);
    const token = (await message.boundingBox())!;
    const card = (await page.locator(`.network [data-node=${to}]`).boundingBox())!;
    expect(Math.abs(token.x + token.width / 2 - card.x - card.width / 2)).toBeLessThan(4);
    expect(Math.abs(card.y - token.y - token.height)).toBeLessThan(16);
    expect(Math.min(token.width, token.height)).toBeGreaterThanOrEqual(32);
  }
});
