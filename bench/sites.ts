/** Serves the built site, and the one in `PARLEY_BASELINE`, to a browser. */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from '@playwright/test';
import { preview, type PreviewServer } from 'vite';
import { findChromium } from '../tools/browser/chromium.mjs';

const servers: PreviewServer[] = [];

/** Serves a folder and returns its URL. */
export async function serve(folder: string): Promise<string> {
  const server = await preview({
    configFile: false,
    root: folder,
    build: { outDir: '.' },
    preview: { port: 0, strictPort: false, host: '127.0.0.1' },
    logLevel: 'error',
  });
  servers.push(server);
  return server.resolvedUrls!.local[0]!;
}

export async function withSites(
  measure: (browser: Browser, site: string, baseline: string | undefined) => Promise<void>,
): Promise<void> {
  if (!existsSync('dist/index.html')) {
    console.error('There is no dist/ to measure: run `npm run build` first.');
    process.exit(1);
  }
  const browser = await chromium.launch({
    executablePath: findChromium(),
    args: ['--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
  });
  try {
    const { PARLEY_BASELINE } = process.env;
    await measure(browser, await serve('dist'), PARLEY_BASELINE && (await serve(PARLEY_BASELINE)));
  } finally {
    await browser.close();
    for (const server of servers) await server.close();
  }
}
