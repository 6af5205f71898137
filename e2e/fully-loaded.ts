/** Waits for the parts of a page that load on demand. */
import { expect, type Page, type Request } from '@playwright/test';

/** How many looks in a row must find the page idle, and the ms between them. */
const [QUIET_LOOKS, INTERVAL] = [4, 100];

/** `networkidle` is not enough: on a busy machine, it also comes while a page computes between two rounds of imports. */
export async function fullyLoaded(page: Page): Promise<void> {
  const pending = new Set<Request>();
  let quiet = 0;
  const start = (request: Request): void => {
    pending.add(request);
    quiet = 0;
  };
  const end = (request: Request): void => void pending.delete(request);
  page.on('request', start).on('requestfinished', end).on('requestfailed', end);
  await page.waitForLoadState('networkidle');
  const look = async (): Promise<number> => {
    const isLoading = await page.evaluate(async () => {
      // Without a timeout, the callback sometimes never comes in a page that draws no frames.
      await new Promise((idle) => requestIdleCallback(idle, { timeout: 1000 }));
      return document.querySelector('.loading') !== null || document.fonts.status === 'loading';
    });
    quiet = isLoading || pending.size > 0 ? 0 : quiet + 1;
    return quiet;
  };
  await expect.poll(look, { intervals: [INTERVAL] }).toBeGreaterThanOrEqual(QUIET_LOOKS);
  page.off('request', start).off('requestfinished', end).off('requestfailed', end);
}
