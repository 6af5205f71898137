/** Compares screenshots of two builds. No baselines are committed, because font rendering varies between machines. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Browser } from '@playwright/test';
import { join } from '../../src/node/files/paths.ts';
import { newAppPage, settle } from './app-page.ts';
import { pixelDifference } from './pixel-difference.ts';
import { PICTURES_FOLDER, pngUrl } from './sheet.ts';
import { currentSite, siteAt, whileServing } from './site.ts';
import type { Subject } from './subjects.ts';

const FOLDER = join(PICTURES_FOLDER, 'screenshots');
const fileOf = (version: string, name: string): string => join(FOLDER, version, `${name}.png`);

async function takeScreenshots(
  browser: Browser,
  site: string,
  version: string,
  subjects: readonly Subject[],
): Promise<void> {
  const left = [...subjects];
  const work = async (address: string): Promise<void> => {
    for (let subject = left.shift(); subject; subject = left.shift()) {
      const { name, at, size = 'page', theme, enter, full = false } = subject;
      const page = await newAppPage(browser, size, theme === 'night');
      try {
        await page.goto(`${address}${at}`);
        await page
          .locator(at.includes('handout') ? 'article.sheet .paper-picture svg' : '#main, .embed, .presenter')
          .first()
          .waitFor();
        await settle(page);
        if (enter) {
          await enter(page);
          await settle(page);
        }
        await page.mouse.move(1, 1);
        await page.screenshot({ path: fileOf(version, name), fullPage: full, animations: 'disabled' });
      } catch (error) {
        console.error(`${name}: ${String(error).split('\n')[0]}`);
      }
      await page.close();
    }
  };
  await whileServing(site, (address) => Promise.all([work(address), work(address)]));
}

export async function compareWith(
  browser: Browser,
  commit: string,
  subjects: readonly Subject[],
): Promise<void> {
  const differ = join(FOLDER, 'differ');
  for (const folder of [join(FOLDER, 'now'), differ]) rmSync(folder, { recursive: true, force: true });
  mkdirSync(differ, { recursive: true });
  await takeScreenshots(browser, currentSite(), 'now', subjects);
  const missing = subjects.filter(({ name }) => !existsSync(fileOf(commit, name)));
  if (missing.length > 0) await takeScreenshots(browser, siteAt(commit), commit, missing);

  const page = await browser.newPage();
  const found: { readonly name: string; readonly share: number }[] = [];
  for (const { name } of subjects) {
    const files = [fileOf(commit, name), fileOf('now', name)];
    const { share, picture } = files.every((file) => existsSync(file))
      ? await page.evaluate(
          pixelDifference,
          files.map((file) => pngUrl(readFileSync(file))),
        )
      : { share: 1, picture: '' };
    if (share > 0) found.push({ name, share });
    if (picture) writeFileSync(fileOf('differ', name), Buffer.from(picture.split(',')[1]!, 'base64'));
  }
  for (const { name, share } of found.toSorted((a, b) => b.share - a.share))
    console.log(`${(100 * share).toFixed(2).padStart(6)} %  ${name}`);
  console.log(
    `${subjects.length} pictures against ${commit.slice(0, 8)}: ${found.length} differ${found.length > 0 ? `, see ${differ}` : ''}`,
  );
}
