/** The tasks that need commands from a node's menu, and the timeline of reads and writes. */
import { expect, type Page } from '@playwright/test';
import { navigate, test } from './helpers.ts';

async function submit(page: Page, id: string, command: string): Promise<void> {
  await page.locator(`button[data-node="${id}"], .network [data-node="${id}"]`).first().click();
  await page.getByRole('button', { name: command, exact: true }).click();
}

async function expectSolved(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Deliver all messages' }).click();
  await expect(page.locator('.task-says')).toContainText('Solved');
}

test('a seat can be sold twice from the client’s menu', async ({ open: page }) => {
  await navigate(page, '#/end/two-machines');
  await submit(page, 'Ben', 'Request 12 at M1');
  await page.getByText('List available moves').click();
  for (const name of ['Deliver Ben’s ClientRequest to M1', 'Deliver M1’s ClientReply to Ben'])
    await page.getByRole('button', { name }).click();
  await expect(page.locator('.task-says')).toContainText('Solved');
});

test('a member can be suspected from another member’s menu', async ({ open: page }) => {
  await navigate(page, '#/end/process-groups');
  await submit(page, 'P1', 'Suspect P2');
  await expectSolved(page);
});

test('an operation that starts earlier is drawn further left', async ({ open: page }) => {
  await navigate(page, '#/lab/register/five?mode=paused');
  const leftOf = async (text: string): Promise<number> =>
    (await page.locator('.operation', { hasText: text }).boundingBox())!.x;
  expect(await leftOf('write 7')).toBeLessThan(await leftOf('write 8'));
});
