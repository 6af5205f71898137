import type { Page } from '@playwright/test';
import type { ClassProcess } from './processes.ts';

/** Opens the lecturer's address, which lets this browser open rooms, and leaves the site again. */
export async function admit(page: Page, { lecturerAddress }: ClassProcess): Promise<void> {
  await page.goto(lecturerAddress);
  await page.waitForURL(/#\/teach$/);
  await page.goto('about:blank');
}
