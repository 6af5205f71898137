/** The Raft panels other than the logs. */
import { expect } from '@playwright/test';
import { messages, mistakesOf, node, openLab, pressUntil, showBelow, test } from './helpers.ts';

test('the Raft panels show configurations, electable servers, quorum progress and state machines', async ({
  open: page,
}) => {
  const mistakes = mistakesOf(page);
  await openLab(page, 'raft/five?seed=1&o=voters%3A3');
  const key = page.locator('.network .set-outline-key');
  await expect(key).toContainText('members: quorum 2 of S1 S2 S3');
  await expect(key).toContainText('not members: S4 S5');
  await expect(page.locator('.network .set-outline')).toHaveCount(1);

  const open = async (name: string): Promise<void> => {
    await showBelow(page, name);
  };
  await open('Members');
  await expect(page.locator('.members tbody tr')).toHaveCount(5);
  await expect(page.locator('.members tbody tr').nth(3)).toContainText('non-member');

  await open('Who could win?');
  const rows = page.locator('.electable tbody tr');
  await expect(rows.first()).toContainText('3, 2 needed');
  await expect(rows.last()).toContainText('non-member');
  await page.locator('.electable .panel-name', { hasText: 'S1' }).click();
  await expect(page.locator('.electable .panel-summary')).toContainText(
    'S4 and S5 are not in its configuration',
  );

  await open('Quorum progress');
  await expect(page.locator('.quorum-progress')).toContainText('No node is collecting replies.');
  await page.locator('body').click({ position: { x: 5, y: 5 } });
  await pressUntil(page, ']', '.quorum-progress .progress-card');
  await expect(page.locator('.quorum-progress .progress-card')).toContainText('candidate in term 1');
  await expect(page.locator('.quorum-progress .progress-card')).toContainText('1 of 2');
  await expect(messages(page).first()).toBeVisible();

  await open('State machines');
  await expect(page.locator('.machines tbody tr')).toHaveCount(5);
  await expect(page.locator('.machines')).toContainText('All state machines are empty.');
  await expect(node(page, 'S4')).toHaveAccessibleName(/not a member/);
  expect(mistakes).toEqual([]);
});
