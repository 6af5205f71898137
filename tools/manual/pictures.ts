/** `npm run docs:pictures [-- NAME…]`: takes the manual's pictures from the site in `dist`. */
import { existsSync, writeFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { findChromium } from '../browser/chromium.mjs';
import { serve } from '../browser/serve.mjs';
import { screenshots } from './screenshots.ts';

const names = process.argv.slice(2);
const unknown = names.find((name) => !screenshots.some(({ file }) => file === name));
if (unknown !== undefined || !existsSync('dist/index.html')) {
  console.error(
    unknown === undefined
      ? 'There is no site in dist. Run npm run build first.'
      : `There is no picture ${unknown}. Choose from: ${screenshots.map(({ file }) => file).join(' ')}`,
  );
  process.exit(2);
}

const { address, close } = await serve(0);
const browser = await chromium.launch({
  executablePath: findChromium(),
  args: ['--disable-gpu', '--disable-lcd-text'],
});
try {
  for (const { file, viewport = { width: 1280, height: 720 }, take } of screenshots) {
    if (names.length > 0 && !names.includes(file)) continue;
    const page = await browser.newPage({
      baseURL: address,
      viewport,
      colorScheme: 'light',
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    page.setDefaultTimeout(30_000);
    const picture = await take(page);
    writeFileSync(`docs/pictures/${file}`, picture);
    console.log(`docs/pictures/${file}: ${Math.round(picture.length / 1000)} kB`);
    await page.close();
  }
} finally {
  await browser.close();
  close();
}
