/** Studies, writes and presents a lesson on a release's site, and collects what that stored or exported. */
import type { Page } from '@playwright/test';
import { download, type OriginStorage, storageOf } from './site.ts';

export interface StorageFixture {
  readonly origin: OriginStorage;
  /** The sessionStorage of a window that is presenting `raft-log-repair/nap`, with votes counted. */
  readonly presenting: Readonly<Record<string, string>>;
  /** The text of the lesson that was imported into the editor. */
  readonly markdown: string;
  /** The element of an exported HTML file that contains that lesson. */
  readonly exportedElement: string;
  readonly progressFile: string | undefined;
}

/** The id of the option that got the three votes. Releases since ef3d5a02 shuffle the options. */
export const secondOption = (release: string): string =>
  ['4cb0802', '11bb933'].includes(release) ? 'b' : 'a';

/** Steps through a lesson until its address contains `until`, always choosing the second option. */
async function study(page: Page, address: string, until: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(address, { waitUntil: 'networkidle' });
  while (!page.url().includes(until)) {
    await page.keyboard.press('2');
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(300);
  }
}

export async function browserStorage(page: Page, site: string, markdown: string): Promise<StorageFixture> {
  await study(page, `${site}#/lesson/raft-one-leader`, '/split');
  await page.getByRole('banner').getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Dark theme' }).click();

  await page.goto(`${site}#/write`);
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'lesson.md', mimeType: 'text/markdown', buffer: Buffer.from(markdown) });
  const html = String(
    await download(page, page.getByRole('button', { name: /HTML file|Export HTML/ }).first()),
  );
  const exportedElement = /<script type="application\/json" id="lesson">.*?<\/script>/.exec(html)![0];

  await page.goto(`${site}#/`);
  await page.locator('.home-footer').waitFor();
  const exportButton = page.getByRole('button', { name: /Take it along|Export progress/ });
  const progressFile =
    (await exportButton.count()) > 0 ? String(await download(page, exportButton)) : undefined;
  const origin = await storageOf(page);

  await study(page, `${site}#/lesson/raft-log-repair/nap`, '/nap');
  while ((await page.getByRole('radio', { name: /commits it without S4/ }).count()) === 0) {
    await page.keyboard.press('PageDown');
    await page.waitForTimeout(1000);
  }
  const [speaker] = await Promise.all([page.context().waitForEvent('page'), page.keyboard.press('s')]);
  await speaker.getByRole('button', { name: 'Count hands' }).click();
  await speaker
    .getByRole('button', { name: /Add a vote/ })
    .nth(1)
    .click({ clickCount: 3 });
  await page.waitForTimeout(2000);
  const presenting = await page.evaluate(() => Object.fromEntries(Object.entries<string>(sessionStorage)));
  return { origin, presenting, markdown, exportedElement, progressFile };
}
