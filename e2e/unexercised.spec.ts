/** The model checker's panel says which switches and properties a search never put to use. */
import { expect } from '@playwright/test';
import { faultsOf } from './checks.ts';
import { openLab, test } from './helpers.ts';

test('a search of VR without leases warns about the lease switch and the read property', async ({
  open: page,
}) => {
  await openLab(page, 'vr/three?mode=find');
  // The page is shared between tests, and keeps the result of the last search.
  await page.reload();
  await page.evaluate(() =>
    Object.defineProperty(navigator, 'hardwareConcurrency', { value: 2, configurable: true }),
  );
  const panel = page.locator('.checker');
  await page.getByLabel('Switch a rule off…').selectOption('VSW-LEASE');
  await page.getByLabel('Start from').selectOption('The initial state');
  await panel.getByText('5 s', { exact: true }).click();
  await panel.getByRole('button', { name: 'Start search' }).click();
  await expect(panel.getByRole('heading', { level: 1 })).toHaveText('No violation found');
  await expect(panel).toContainText(/The switch “[^”]*lease[^”]*” was never exercised/);
  await expect(panel).toContainText('“No stale reads” had nothing to judge');
  expect(await faultsOf(page, { within: '.lab-column' })).toEqual([]);
  await page.evaluate(() => Reflect.deleteProperty(navigator, 'hardwareConcurrency'));
});
