/** How long the built site takes to export videos of about a minute. */
import { chromium } from '@playwright/test';
import { preview } from 'vite';
import { findChromium } from '../tools/browser/chromium.mjs';
import { type Figure, report } from './measure.ts';

const ADDRESSES = [
  'lesson/raft-one-leader/rivals',
  'lectures/demo--paxos-phases/read',
  'lectures/demo--pbft-phases/read',
  'lab/raft/five?at=300',
];

const server = await preview({
  configFile: false,
  logLevel: 'error',
  preview: { host: '127.0.0.1', port: 0 },
});
const browser = await chromium.launch({ executablePath: findChromium(), args: ['--disable-gpu'] });
const figures: Figure[] = [];
try {
  for (const address of ADDRESSES) {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(`${server.resolvedUrls!.local[0]}#/${address}`, { waitUntil: 'networkidle' });
    await page.keyboard.press('q');
    const seconds = Number.parseInt(await page.getByText(/\d+ s of video/).innerText(), 10);
    for (const name of ['WebM', 'GIF']) {
      const start = performance.now();
      await Promise.all([
        page.waitForEvent('download', { timeout: 600_000 }),
        page.getByRole('button', { name, exact: true }).click(),
      ]);
      const ours = (60 * (performance.now() - start)) / 1000 / seconds;
      figures.push({ figure: `${address}, ${seconds} s: a minute of ${name}`, ours, unit: 's' });
    }
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
report(figures);
