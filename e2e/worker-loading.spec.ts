/** A worker that loads slowly, or not at all, is never reported as a mistake in the user's code or lesson. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { packLesson } from '../src/playback/links/short-link.ts';
import { node, test } from './helpers.ts';

const LESSON = packLesson(
  '#/lesson/own-small',
  '---\nid: small\ntitle: Small\nprotocol: raft\n---\n\n## Servers\n\nThere are three.\n',
);

const TEST_WORKER = /test\.worker[^/]*\.js$/;
const CHECK_WORKER = /check\.worker[^/]*\.js$/;

function interpreter(): string {
  const manifest = JSON.parse(readFileSync('dist/.vite/manifest.json', 'utf8')) as Record<
    string,
    { file: string }
  >;
  const [, { file }] = Object.entries(manifest).find(([name]) => name.includes('emscripten-module.browser'))!;
  return `**/${file}`;
}

/** Holds a download back. */
async function hold(page: Page, file: string | RegExp) {
  let [request, release] = [() => {}, () => {}];
  const requested = new Promise<void>((resolve) => (request = resolve));
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(file, async (route) => {
    request();
    await released;
    await route.continue();
  });
  return { requested, release };
}

test('a shared lesson opens although its checker takes a minute to arrive', async ({ page }) => {
  const { requested, release } = await hold(page, CHECK_WORKER);
  await page.clock.install();
  await page.goto(`./${LESSON}`);
  await requested;
  await page.clock.fastForward(60_000);
  release();
  await expect(node(page, 'S1')).toBeVisible();
});

test('a shared lesson is not said to have errors if its checker cannot be loaded', async ({ page }) => {
  await page.route(CHECK_WORKER, (route) => route.abort());
  await page.goto(`./${LESSON}`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('This lesson could not be opened');
  await expect(page.getByRole('alert')).toContainText('Check your connection');
});

test('Build’s worker stays awake while its interpreter loads', async ({ page }) => {
  const { requested, release } = await hold(page, interpreter());
  await page.goto('./#/build/raft');
  const started = page.waitForEvent('worker');
  await page.getByRole('button', { name: 'Run tests' }).click();
  const worker = await started;
  await requested;
  const nextMessage = () =>
    new Promise((resolve) => {
      const send = self.postMessage.bind(self);
      self.postMessage = (message: unknown) => {
        resolve(message);
        send(message);
      };
    });
  expect(await worker.evaluate(nextMessage)).toBe('heartbeat');
  release();
  await expect(page.locator('.build-failure h2')).toContainText('Elects a leader', { timeout: 120_000 });
});

for (const part of ['worker', 'interpreter'])
  test(`Build gives no verdict if its ${part} cannot be loaded, and can try again`, async ({ page }) => {
    const file = part === 'worker' ? TEST_WORKER : interpreter();
    await page.route(file, (route) => route.abort());
    await page.goto('./#/build/raft');
    await page.getByRole('button', { name: 'Run tests' }).click();
    await expect(page.getByRole('region', { name: 'Tests' })).toContainText('Check your connection');
    await expect(page.getByRole('status').filter({ hasText: 'Check your connection' })).toHaveCount(1);
    await expect(page.locator('.build-failure')).toHaveCount(0);
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('Failed');

    await page.unroute(file);
    await page.getByRole('button', { name: 'Run tests' }).click();
    await expect(page.locator('.build-failure h2')).toContainText('Elects a leader', { timeout: 120_000 });
  });
