/** The site includes the licenses of its dependencies. */
import { expect } from '@playwright/test';
import { navigate, mistakesOf, test } from './helpers.ts';

test('the home page links to the licenses, which name their sources', async ({ open: page }) => {
  const mistakes = mistakesOf(page);
  await navigate(page, '#/');
  await page.getByRole('link', { name: 'Licenses' }).click();
  await expect(page.getByRole('heading', { name: 'Licenses' })).toBeVisible();
  await expect(page.locator('#main')).toContainText(/mediabunny.*MPL-2\.0.*https:/);
  await expect(page.locator('#main')).toContainText('Mozilla Public License');
  expect(mistakes).toEqual([]);
});
