/** The two ways from a published site to a vote: a department's server, and `parley class LECTURE`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { type Browser, expect, type Page } from '@playwright/test';
import { basename } from '../src/node/files/paths.ts';
import { type Files, prebuiltSite } from '../src/cli/package-files.ts';
import { startServer } from '../src/cli/site/server.ts';
import { withVoting } from '../src/cli/site/voting.ts';
import { VOTING_VERSION } from '../src/features/teach/class/logic/version.ts';
import { startClass, unusedPort } from '../tools/testing/processes.ts';
import { faultsOf } from './checks.ts';
import { BLUE, expectDrawn, LECTURE, LECTURE_TEXT, NOTE, SLIDES } from './decks/travel-helpers.ts';
import { mistakesOf, node, pressUntil, test } from './helpers.ts';
import { button, download, itemTitles } from './lecture-helpers.ts';
import { newDevice } from './new-device.ts';

const CORRECT = /commits it without S4/;
const PASSWORD = 'usual uniform idiom';

const cleanups: (() => unknown)[] = [];
test.afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function classServer(port: number, ...options: readonly string[]) {
  const server = await startClass(port, '--journal', test.info().outputPath('journal'), ...options);
  cleanups.push(server.kill);
  return server;
}

/** Each call gives another origin. */
async function publish(files: Files): Promise<string> {
  const { url, server } = await startServer(0, () => files);
  cleanups.push(() => server.close().closeAllConnections());
  return url;
}

async function device(browser: Browser, width = 390, height = 844): Promise<Page> {
  const page = await newDevice(browser, { viewport: { width, height }, reducedMotion: 'reduce' });
  cleanups.push(() => page.close());
  return page;
}

const badge = (page: Page) => page.locator('.class-badge');

async function openDialog(projector: Page, site: string): Promise<void> {
  await projector.goto(`${site}#/lesson/raft-diverging-logs/nap?stop=crash-s4`);
  await expect(node(projector, 'S1')).toBeVisible();
  await projector.keyboard.press('h');
  await badge(projector).click();
}

/** On a loopback address, the screen has a warning and this link instead of a QR code. */
async function rehearsalLink(projector: Page): Promise<string> {
  await expect(projector.getByRole('alert')).toContainText('Phones cannot reach this room');
  await expect(projector.getByRole('img', { name: /^QR code/ })).toHaveCount(0);
  const link = await projector.getByRole('link', { name: /^join room/ }).getAttribute('href');
  expect(await faultsOf(projector)).toEqual([]);
  await button(projector, 'Continue').click();
  return link!;
}

async function vote(phone: Page, name: RegExp, status = 'Your vote was counted'): Promise<void> {
  await phone.getByRole('radio', { name }).check();
  await button(phone, 'Vote').click();
  await expect(phone.getByText(status)).toBeVisible();
}

test('a site votes on a server of another origin, across a restart, and a third origin is refused', async ({
  browser,
}) => {
  const port = await unusedPort();
  const files = withVoting(prebuiltSite(), `http://127.0.0.1:${port}/`);
  const [site, third] = [await publish(files), await publish(files)];
  const secret = test.info().outputPath('secret');
  writeFileSync(secret, PASSWORD);
  const start = () => classServer(port, '--allow-origin', site, '--secret-file', secret);
  const [projector, a, b] = [await device(browser, 1280, 720), await device(browser), await device(browser)];
  const contacted = new Set<string>();
  for (const page of [projector, a, b]) {
    page.on('request', (request) => request.url().startsWith(site) || contacted.add(request.url()));
    page.on('websocket', (socket) => contacted.add(socket.url().split('?')[0]!));
  }
  await openDialog(projector, `${site}?class-server=${third}`);
  await a.goto(`${site}join.html`);
  await expect(a.getByLabel('Room code')).toBeVisible();
  expect([...contacted]).toEqual([]);

  await button(projector, 'Open a room').click();
  await expect(projector.getByRole('dialog')).toContainText(
    /cannot be reached.*If Chrome asks.*show of hands/,
  );
  const server = await start();
  await button(projector, 'Open a room').click();
  await projector.getByLabel('Server password').fill(PASSWORD);
  await button(projector, 'Open a room').click();
  const link = await rehearsalLink(projector);
  expect(link.slice(0, -5)).toBe(`${site}join.html#/join/`);
  await a.goto(link);
  await b.goto(`${link}?server=${third}`);
  await vote(a, CORRECT);
  await expect(badge(projector)).toContainText('1/2 voted');

  await server.kill();
  await expect(badge(projector)).toContainText('raise your hand');
  await vote(b, CORRECT, 'Sending your vote');
  await start();
  await expect(badge(projector)).toContainText('2/2 voted');
  await projector.keyboard.press('i');
  const results = projector.getByRole('region', { name: 'Results of the vote' }).getByRole('listitem');
  await expect(results.filter({ hasText: CORRECT }).getByRole('img')).toHaveText(['2']);
  expect([...contacted]).toEqual([`ws://127.0.0.1:${port}/socket.io/`]);

  await b.goto(link.replace(site, third));
  await expect(b.getByText(/The class server cannot be reached.*If Chrome asks/)).toBeVisible();
  await openDialog(projector, third);
  await button(projector, 'Open a room').click();
  await expect(projector.getByRole('dialog')).toContainText(`accepts ${new URL(third).origin}`);
});

test('a site that is newer than its server says so, and counts hands', async ({ page }) => {
  const port = await unusedPort();
  const site = await publish(withVoting(prebuiltSite(), `http://127.0.0.1:${port}/`));
  await classServer(port, '--allow-origin', site);
  await page.routeWebSocket(/socket\.io/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((text) =>
      server.send(String(text).replace(/"version":\d+/, `"version":${VOTING_VERSION + 1}`)),
    );
  });
  await openDialog(page, site);
  await button(page, 'Open a room').click();
  await expect(page.getByRole('dialog')).toContainText(/runs an older version.*show of hands/);
  for (const key of ['u', '1']) await page.keyboard.press(key);
  await expect(page.locator('.presentation-hands')).toContainText('1');
  await page.goto(`${site}#/join/BCDFG`);
  await expect(page.getByText(/runs an older version.*raising your hand/)).toBeVisible();
});

async function presenterOf(page: Page): Promise<Page> {
  await expectDrawn(page, BLUE);
  return (await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]))[0];
}

test('a lecture goes from the site to parley class with its PDF, lesson and notes, which no phone gets', async ({
  page,
  browser,
}) => {
  const lesson = readFileSync('e2e/fixtures/lessons/link.md', 'utf8');
  const fence = '````';
  const text = `${LECTURE_TEXT.replace('raft-diverging-logs/nap', 'own-mine/nobody')}\n${fence}lesson own-mine\n${lesson}${fence}\n`;
  await page.goto('./#/lectures');
  await page.getByLabel('Import').setInputFiles([{ ...LECTURE, buffer: Buffer.from(text) }, SLIDES]);
  await expect(itemTitles(page)).toHaveCount(3);
  await button(page, 'Export').click();
  const offlinePage = await download(page, 'Offline page (.html)');
  await page.goto(page.url().replace(/\/edit.*/, '/present'));
  const presenter = await presenterOf(page);
  await presenter.getByRole('button', { name: 'Vote by phone' }).click();
  const file = await download(presenter, 'Save lecture file');
  await expect(presenter.getByRole('dialog')).toContainText(`parley class ${basename(file)}`);
  expect(await faultsOf(presenter)).toEqual([]);
  await presenter.close();

  const server = await classServer(await unusedPort(), file);
  expect(server.output).not.toContain('warning');
  const [address, site, key] = /(http\S+)#\S+\/(\w+)/.exec(server.output)!;
  const phone = await device(browser);
  const mistakes = [page, phone].map(mistakesOf);
  await page.goto(address);
  const notes = await presenterOf(page);
  await expect(notes.getByText(NOTE)).toBeVisible();
  await notes.close();
  await badge(page).click();
  await button(page, 'Open a room').click();
  await expect(page.getByRole('alert')).toContainText('--host');
  let received = '';
  phone.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => (received += String(payload))),
  );
  await phone.goto(await rehearsalLink(page));
  await expect(phone.locator('.phone-picture img')).toBeVisible();
  await pressUntil(page, 'PageDown', '.presentation-question');
  await vote(phone, /Two/);
  await expect(badge(page)).toContainText('1/1 voted');
  // The lecturer's address resumes the open room, with its votes.
  const place = page.url();
  await page.goto('about:blank');
  await page.goto(address);
  await expect(badge(page)).toContainText('1/1 voted');
  expect(page.url()).toBe(place);
  expect(mistakes.flat()).toEqual([]);
  const seen = (part: string) => (received + page.url()).includes(part);
  expect(['How many votes', NOTE, 'The answer is two', key!].filter(seen)).toEqual(['How many votes']);
  // The page and the list of files are those of a server without a lecture.
  const plain = withVoting(prebuiltSite());
  for (const name of ['index.html', 'offline.js'])
    expect(await (await fetch(site + name)).text()).toBe(plain.get(name));
  await phone.goto(address.replace(key!, '0'.repeat(24)));
  await expect(phone.getByRole('alert')).toContainText('an earlier start');

  await page.goto(`${pathToFileURL(offlinePage).href}#/lectures/in-this-file/present`);
  await expectDrawn(page, BLUE);
  await page.keyboard.press('u');
  // The students' copy has a PDF of its own, with only the pages that are shown.
  expect(readFileSync(file).includes(SLIDES.buffer)).toBe(true);
  const saved = await download(page, 'Save lecture file');
  const again = await classServer(await unusedPort(), saved);
  await page.goto(/http\S+#\S+/.exec(again.output)![0]);
  await expectDrawn(page, BLUE);
});
