/** Two phones follow a lecturer's own slides and vote on a question beside one, on the built `parley class`. */
import { expect, type Page } from '@playwright/test';
import { faultsOf } from './checks.ts';
import { withClassServer } from './class-server.ts';
import { mistakesOf, test } from './helpers.ts';
import { button, field, saved } from './lecture-helpers.ts';
import { addQuestion, importTwoPages, PAGE_COLORS, presentItem, QUESTION } from './question-helpers.ts';

const NOTE = 'This will be on the exam';

const server = withClassServer();
const { device, lecturer } = server;

async function vote(phone: Page, name: string): Promise<void> {
  await phone.getByRole('radio', { name }).check();
  await button(phone, 'Vote').click();
  await expect(phone.getByText('Your vote was counted')).toBeVisible();
}

/** JPEG changes a color slightly. */
async function expectPage(phone: Page, color: readonly number[]): Promise<void> {
  const corner = () =>
    phone.locator('.phone-picture img').evaluate(async (image: HTMLImageElement) => {
      await image.decode();
      const canvas = new OffscreenCanvas(8, 8).getContext('2d')!;
      canvas.drawImage(image, 0, 0);
      return [...canvas.getImageData(4, 4, 1, 1).data].slice(0, 3);
    });
  await expect.poll(corner).toEqual(color.map((part) => expect.closeTo(part, -1) as unknown));
}

test('two phones see a page of a PDF, vote on its question, and follow to a poll', async ({ browser }) => {
  const projector = await lecturer(browser);
  await importTwoPages(projector);
  await field(projector, 'Private notes').fill(NOTE);
  await addQuestion(projector, QUESTION);
  await button(projector, 'Add slide').click();
  await field(projector, 'Slide text').fill('Both need a **majority**.');
  await addQuestion(projector, { text: 'Which do you prefer?', options: ['Raft', 'Paxos'] });
  await projector.locator('.builder-item').first().click();
  await saved(projector);
  await presentItem(projector);
  const badge = projector.locator('.class-badge');
  await badge.click();
  await button(projector, 'Open a room').click();
  const code = await projector.locator('.class-code').innerText();
  await button(projector, 'Continue').click();

  const phones = [await device(browser, 390, 844), await device(browser, 390, 844)] as const;
  const [a, b] = phones;
  const mistakes = [projector, a].map(mistakesOf);
  const frames: string[] = [];
  a.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => frames.push(String(payload))));
  for (const phone of phones) {
    await phone.goto(`./#/join/${code}`);
    await expectPage(phone, PAGE_COLORS[0]);
    await expect(phone.getByRole('main')).toContainText('Any two of them overlap');
  }

  await projector.keyboard.press('PageDown');
  await vote(a, 'Two');
  await vote(b, 'Three');
  await expect(badge).toContainText('2/2 voted');
  await expectPage(a, PAGE_COLORS[0]);
  await expect(projector.locator('canvas[data-page="1"]')).toBeVisible();
  expect(await faultsOf(a)).toEqual([]);
  expect(
    [QUESTION.text, QUESTION.why, NOTE, '"correct"'].filter((text) => frames.join().includes(text)),
  ).toEqual([QUESTION.text]);

  await projector.keyboard.press('PageDown');
  await expect(a.locator('[data-verdict=right]')).toContainText('✓ Your answer');
  await expect(b.locator('[data-verdict=wrong]')).toContainText('Three');
  await expect(b.getByText(QUESTION.why)).toBeVisible();
  await expect(projector.locator('.presentation-counted')).toHaveText(['0', '1', '1']);
  expect(frames.filter((frame) => frame.includes('/9j/'))).toHaveLength(1);

  await projector.keyboard.press('ArrowDown');
  await expect(a.getByText('Both need a majority.')).toBeVisible();
  await expect(a.locator('.phone-picture')).toHaveCount(0);
  await projector.keyboard.press('PageDown');
  await vote(a, 'Paxos');
  await projector.keyboard.press('PageDown');
  await expect(a.getByText('Voting has closed.')).toBeVisible();
  await expect(a.getByText('Both need a majority.')).toBeVisible();
  await expect(a.locator('[data-verdict]')).toHaveCount(0);

  await projector.keyboard.press('ArrowDown');
  await expectPage(b, PAGE_COLORS[1]);
  expect(frames.join()).not.toContain(NOTE);
  expect(mistakes.flat()).toEqual([]);

  await server.kill();
  await server.start();
  await b.reload();
  await expectPage(b, PAGE_COLORS[1]);
});
