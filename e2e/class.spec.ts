/** A lecturer with two windows and three phones, on the built `parley class`. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { SHOWN_URL } from '../tools/testing/processes.ts';
import { faultsOf } from './checks.ts';
import { withClassServer } from './class-server.ts';
import { installOffline, menuOf, mistakesOf, node, pressUntil, test } from './helpers.ts';
import { download, importLecture } from './lecture-helpers.ts';
import { scanCode } from './qr-code.ts';

const [PENDING, CORRECT, REJECTS] = [/cannot commit it yet/, /commits it without S4/, /It rejects it/];
const WHY = 'A majority is enough';

const server = withClassServer();
const { device, lecturer } = server;

const button = (page: Page, name: string) => page.getByRole('button', { name });
const badge = (page: Page) => page.locator('.class-badge');

/** Checks the screen that invites the class, and returns the link in its QR code. */
async function scanInvitation(projector: Page): Promise<string> {
  expect(await faultsOf(projector)).toEqual([]);
  const [site, route] = (await scanCode(projector)).split('#');
  expect(site).toBe(`${SHOWN_URL}join.html`);
  return `./join.html#${route}`;
}

const linkFromCode = async (projector: Page): Promise<string> =>
  `./join.html#/join/${await projector.locator('.class-code').textContent()}`;

/** Presents a lesson, opens a room, and returns the link for joining it. */
async function openRoom(projector: Page, readLink = linkFromCode): Promise<string> {
  await projector.goto('./#/lesson/raft-diverging-logs/nap?stop=crash-s4');
  await expect(node(projector, 'S1')).toBeVisible();
  await projector.keyboard.press('h');
  await badge(projector).click();
  await button(projector, 'Open a room').click();
  const link = await readLink(projector);
  await button(projector, 'Continue').click();
  return link;
}

async function vote(phone: Page, name: RegExp, status = 'Your vote was counted') {
  await phone.getByRole('radio', { name }).check();
  await phone.getByRole('button', { name: /^(Change v|V)ote$/ }).click();
  await expect(phone.getByText(status)).toBeVisible();
}

const resultsOf = (projector: Page) =>
  projector.getByRole('region', { name: 'Results of the vote' }).getByRole('listitem');

test('three phones vote in two rounds, see the answer, and choose a fault @ci', async ({ browser }) => {
  const projector = await lecturer(browser);
  const link = await openRoom(projector, scanInvitation);
  const phones = [
    await device(browser, 390, 844),
    await device(browser, 390, 844),
    await device(browser, 390, 844),
  ] as const;
  const [a, b, c] = phones;
  const mistakes = [projector, ...phones].map(mistakesOf);
  const received: Promise<string>[] = [];
  a.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => received.push(Promise.resolve(String(payload)))),
  );
  a.on('response', (response) => received.push(response.text()));
  await a.goto(link);
  await b.goto(link);
  await c.goto('./join');
  await c.getByLabel('Room code').fill('12');
  await button(c, 'Join').click();
  await expect(c.getByRole('alert')).toContainText('has 5 letters');
  await c.getByLabel('Room code').fill(` ${link.slice(-5).toLowerCase()} `);
  await button(c, 'Join').click();
  const [presenter] = await Promise.all([projector.waitForEvent('popup'), projector.keyboard.press('s')]);

  await expect(node(a, 'S4')).toHaveAccessibleName(/crashed/);
  await vote(a, PENDING);
  await vote(b, REJECTS);
  await b.reload();
  await expect(b.getByRole('radio', { name: REJECTS })).toBeChecked();
  await vote(b, PENDING);
  await expect(node(c, 'S2')).toBeVisible();
  await expect(button(c, 'Explore this moment')).toHaveCount(0);
  await vote(c, CORRECT);
  await expect(badge(projector)).toContainText('3/3 voted');
  await expect
    .poll(async () => (await presenter.locator('.class-presenter td').allTextContents()).sort())
    .toEqual(['0', '1', '2']);
  expect(await faultsOf(c)).toEqual([]);

  await button(presenter, 'Second round').click();
  for (const phone of phones) {
    await expect(phone.getByText('Round 2: discuss')).toBeVisible();
    await vote(phone, CORRECT);
  }
  await expect(badge(projector)).toContainText('round 2: 3/3 voted');
  await expect(projector.locator('.presentation-counted')).toHaveCount(0);
  const { key } = JSON.parse(await projector.evaluate(() => localStorage.getItem('parley.class')!)) as {
    key: string;
  };
  const seen = (await Promise.all(received)).join();
  expect(['commits it without S4', WHY, '"counts":', key].filter((text) => seen.includes(text))).toEqual([
    'commits it without S4',
  ]);
  expect(
    [
      link,
      projector.url(),
      await projector.content(),
      readFileSync(test.info().outputPath('journal'), 'utf8'),
    ]
      .join()
      .includes(key),
  ).toBe(false);

  await button(presenter, 'Show results').click();
  await expect(resultsOf(projector).filter({ hasText: CORRECT }).getByRole('img')).toHaveText(['1', '3']);
  await expect(a.getByText('1 vote in round 1, 3 in round 2')).toBeVisible();
  await expect(a.getByText(WHY)).toHaveCount(0);
  await expect(button(a, 'Explore this moment')).toHaveCount(0);
  await pressUntil(projector, 'PageDown', '.presentation-question[data-state=answered]');
  await expect(a.getByText(WHY)).toBeVisible();
  await expect(a.getByRole('radio', { name: CORRECT })).toHaveAccessibleName(/✓ Your answer ?, correct$/);

  await button(c, 'Explore this moment').click();
  await (await menuOf(c, 'S2')).getByRole('button', { name: /^Crash/ }).click();
  await expect(node(c, 'S2')).toHaveAccessibleName(/crashed/);
  await button(c, 'Rejoin the class').click();
  for (const page of [c, projector]) await expect(node(page, 'S2')).not.toHaveAccessibleName(/crashed/);

  // A new vote ends the exploration.
  await button(c, 'Explore this moment').click();
  await button(presenter, 'Room and faults').click();
  await button(presenter, 'Vote to crash').click();
  for (const phone of phones) await vote(phone, phone === c ? /^S1$/ : /^S3$/);
  await expect(badge(projector)).toContainText('3/3 voted');
  await projector.keyboard.press('PageDown');
  await button(projector, 'Crash S3').click();
  for (const page of [projector, a]) await expect(node(page, 'S3')).toHaveAccessibleName(/crashed/);

  await button(presenter, 'Vote to isolate').click();
  await vote(a, /^S5$/);
  await expect(badge(projector)).toContainText('1/3 voted');
  await projector.keyboard.press('i');
  await button(projector, 'Isolate S5').click();
  await projector.keyboard.press('k');
  await expect.poll(() => decodeURIComponent(projector.url())).toMatch(/\.cut\.S1>S5/);

  const csv = readFileSync(await download(presenter, 'Export CSV'), 'utf8');
  expect(csv).toContain('commits it without S4.","yes",1,3,3,3,0,0\r\n');
  expect(csv).toContain('2,"Which node should we crash?","S3","",2,0,3,0,0,0\r\n');
  await button(presenter, 'Close room…').click();
  await button(presenter, 'Close and keep the totals').click();
  await expect(a.getByRole('alert')).toHaveText('The lecturer has closed this room.');
  expect(mistakes.flat()).toEqual([]);
});

test('without the server the lecture continues with hands, the room returns with it, and its totals outlast both', async ({
  browser,
}) => {
  const projector = await lecturer(browser, { serviceWorkers: 'allow' });
  await installOffline(projector);
  const phone = await device(browser, 390, 844);
  await phone.goto(await openRoom(projector));
  await vote(phone, PENDING);

  await server.kill();
  await expect(badge(projector)).toContainText('Phones offline');
  await vote(phone, CORRECT, 'Sending your vote');
  const options = await projector.getByRole('radio').allTextContents();
  await projector.keyboard.press(String(options.findIndex((text) => CORRECT.test(text)) + 1));
  await server.start();
  await expect(phone.getByText('Your vote was counted')).toBeVisible();
  await projector.keyboard.press('i');
  await expect(resultsOf(projector).filter({ hasText: CORRECT }).getByRole('img')).toHaveText(['2']);
  await expect(resultsOf(projector).filter({ hasText: PENDING }).getByRole('img')).toHaveText(['0']);

  await server.kill();
  await projector.goto('./#/lesson/paxos-four-phases');
  await expect(projector.locator('.presentation [data-node=A1]').first()).toBeVisible();
  await server.start();
  await expect(node(phone, 'A1')).toBeVisible();

  await server.kill();
  await projector.clock.setFixedTime(Date.now() + 7 * 24 * 3_600_000);
  await projector.goto('about:blank');
  await projector.goto('./#/teach');
  const csv = readFileSync(await download(projector, 'Export CSV'), 'utf8');
  expect(csv).toContain('commits it without S4.","yes",2,0,2,0,1,0\r\n');
});

test('the static site loads and caches none of the voting code', async ({ page }) => {
  const isVotingCode = (file: string) =>
    /reconnectionDelayMax|class-badge|Room code/.test(readFileSync(`dist/${file}`, 'utf8'));
  const files = readdirSync('dist/assets').filter(
    (name) => name.endsWith('.js') && isVotingCode(`assets/${name}`),
  );
  expect(files.length).toBeGreaterThan(0);
  let loaded = readFileSync('dist/offline.js', 'utf8');
  page.on('request', (request) => (loaded += request.url()));
  await page.goto('./#/lesson/raft-log-repair');
  await button(page, 'Present').click();
  await expect(page.locator('.presentation [data-node]').first()).toBeVisible();
  await page.goto('./#/join/BCDFG');
  await expect(page.getByRole('heading')).toHaveText('This site has no rooms');
  expect(files.filter((name) => loaded.includes(name))).toEqual([]);
  expect(readdirSync('dist').filter((name) => name.endsWith('.html') && isVotingCode(name))).toEqual([]);
});

test('a phone follows a lecture through slides and questions', async ({ browser }) => {
  const [projector, phone] = [await lecturer(browser), await device(browser, 390, 844)];
  await phone.goto(await openRoom(projector));
  const address = await importLecture(projector);
  await projector.goto(`${address}/present/nap/4`);
  await expect(badge(projector)).toBeVisible();
  await projector.keyboard.press('Home');
  await expect(phone.getByText('Three servers tolerate one crash.')).toBeVisible();
  await expect(phone.locator('[data-node]')).toHaveCount(0);
  await expect(phone.getByText('PRIVATE')).toHaveCount(0);
  await projector.goto(`${address}/present/nap/4`);
  await vote(phone, CORRECT);
});

test('reloading the only window keeps the presentation, the round and the hand count', async ({
  browser,
}) => {
  const projector = await lecturer(browser);
  const phone = await device(browser, 390, 844);
  await phone.goto(await openRoom(projector));
  for (const key of ['1', 'i', 'v']) await projector.keyboard.press(key);
  await expect(phone.getByText('Round 2: discuss')).toBeVisible();
  await projector.reload();
  await expect(badge(projector)).toContainText('round 2: 0/1 voted');
  await vote(phone, CORRECT);
  await projector.keyboard.press('i');
  await expect(resultsOf(projector).first().getByRole('img', { name: 'Round 1: 1 vote' })).toBeVisible();
  await expect(
    resultsOf(projector).filter({ hasText: CORRECT }).getByRole('img', { name: 'Round 2: 1 vote' }),
  ).toBeVisible();
});

/** Presents a lecture with its Present button, and goes to its question. */
async function presentFromStart(projector: Page, address: string): Promise<void> {
  await projector.goto(`${address}/edit`);
  await projector.getByRole('link', { name: 'Present', exact: true }).click();
  await expect(badge(projector)).toBeVisible();
  await pressUntil(projector, 'PageDown', '.presentation-question');
}

/** Counts a hand, starts round 2 and plays the answer. */
async function rehearse(projector: Page): Promise<void> {
  for (const key of ['3', 'v', '3']) await projector.keyboard.press(key);
  await pressUntil(projector, 'PageDown', '.presentation-counted');
}

async function expectFirstRound(projector: Page, phone: Page): Promise<void> {
  await expect(badge(projector)).toHaveText(/· 0\/1 voted/);
  await expect(projector.locator('.presentation-hands')).toHaveText('');
  await vote(phone, CORRECT);
  await expect(badge(projector)).toHaveText(/· 1\/1 voted/);
}

test('a new room starts without the rounds and hand counts of the last', async ({ browser }) => {
  const [projector, phone] = [await lecturer(browser), await device(browser, 390, 844)];
  await openRoom(projector);
  for (const key of ['3', 'v', '3', 'u']) await projector.keyboard.press(key);
  for (const name of ['Close room…', 'Close and keep the totals', 'Open a room'])
    await button(projector, name).click();
  await phone.goto(`./#/join/${await projector.locator('.class-code').textContent()}`);
  await button(projector, 'Continue').click();
  await expectFirstRound(projector, phone);
});

test('presenting a lecture or lesson from its start forgets a rehearsal, even in the same room', async ({
  browser,
}) => {
  const [projector, phone] = [await lecturer(browser), await device(browser, 390, 844)];
  await phone.goto(await openRoom(projector));
  await vote(phone, PENDING);
  await rehearse(projector);
  for (const key of ['Home', 'h']) await projector.keyboard.press(key);
  await expect(badge(projector)).toHaveCount(0);
  await projector.keyboard.press('h');
  await expect(badge(projector)).toBeVisible();
  await pressUntil(projector, 'PageDown', '.presentation-question');
  await expectFirstRound(projector, phone);

  const address = await importLecture(projector);
  await presentFromStart(projector, address);
  await vote(phone, PENDING);
  await rehearse(projector);
  await presentFromStart(projector, address);
  await expectFirstRound(projector, phone);
});

test('by default, only a browser that has opened the lecturer’s address or types its password opens a room', async ({
  browser,
}) => {
  const own = await lecturer(browser);
  await server.kill();
  const { password } = await server.start();
  await openRoom(own);

  // It arrives from loopback, as every student does through a tunnel.
  const other = await device(browser, 1280, 720);
  await other.goto('./#/lectures/raft-lecture/present');
  await badge(other).click();
  await button(other, 'Open a room').click();
  await expect(other.getByText('Only a lecturer can open a room.')).toBeVisible();
  await other.getByLabel('Server password').fill(password);
  await button(other, 'Open a room').click();
  await expect(other.locator('.class-code')).toBeVisible();
});

test('a server asks for its password, and a locked room keeps a latecomer waiting', async ({ browser }) => {
  const secret = test.info().outputPath('secret');
  writeFileSync(secret, 'usual uniform idiom\r\n');
  await server.kill();
  await server.start('--secret-file', secret);
  const [projector, phone] = [await device(browser, 1280, 720), await device(browser, 390, 844)];
  await projector.goto('./#/lectures/raft-lecture/present');
  await badge(projector).click();
  await button(projector, 'Open a room').click();
  const password = projector.getByLabel('Server password');
  await expect(password).toBeFocused();
  await projector.keyboard.type('guess\n');
  await expect(projector.getByText('That is not the password')).toBeVisible();
  expect(await faultsOf(projector)).toEqual([]);
  await password.clear();
  await projector.keyboard.type('usual uniform idiom\n');
  const code = await projector.locator('.class-code').textContent();
  await button(projector, 'Continue').click();

  await badge(projector).click();
  await button(projector, 'Lock room').click();
  await expect(badge(projector)).toContainText('(locked)');
  await phone.goto(`./#/join/${code}`);
  await expect(phone.getByText('This room is locked')).toBeVisible();
  await button(projector, 'Unlock room').click();
  await expect(badge(projector)).toHaveText(`${code} · 1 connected`);
  await expect(phone.getByText('This room is locked')).toHaveCount(0);
  await phone.close();
  await expect(badge(projector)).toHaveText(`${code} · 0 connected`);
});

test('U and Enter open a room, and phones show a practice problem with its table', async ({ browser }) => {
  const projector = await lecturer(browser);
  const phone = await device(browser, 390, 844);
  await projector.goto('./#/lectures/raft-lecture/present/raft-election-3');
  await expect(badge(projector)).toBeVisible();
  await expect(projector.getByRole('table')).toBeVisible();
  const parts = 'main :is(th, td, ol > li)';
  const problem = await projector.locator(parts).allTextContents();
  await projector.keyboard.press('u');
  await expect(button(projector, 'Open a room')).toBeFocused();
  await projector.keyboard.press('Enter');
  await phone.goto(`./#/join/${await projector.locator('.class-code').textContent()}`);
  await expect(phone.locator(parts)).toHaveText(problem);
  expect(await faultsOf(phone)).toEqual([]);
});

test('the dialog responds to the clicker and I, and opens on the closing slide', async ({ browser }) => {
  const projector = await lecturer(browser);
  await openRoom(projector);
  for (const key of ['PageDown', 'u', 'i']) {
    await projector.keyboard.press('u');
    await expect(button(projector, 'Show results')).toBeFocused();
    await projector.keyboard.press(key);
    await expect(projector.getByRole('dialog')).toHaveCount(0);
  }
  await expect(badge(projector)).toContainText('0 connected');
  await projector.keyboard.press('End');
  await pressUntil(projector, 'PageDown', '.presentation-end');
  await expect(badge(projector)).toBeVisible();
  expect(await faultsOf(projector)).toEqual([]);
  await projector.keyboard.press('u');
  await expect(button(projector, 'Vote to crash')).toBeDisabled();
  await Promise.all([projector.waitForEvent('download'), button(projector, 'Export CSV').click()]);
});

test('the screen says what to check until a phone joins, and a room expires without its server', async ({
  browser,
}) => {
  const [projector, phone] = [await lecturer(browser), await device(browser, 390, 844)];
  const now = Date.now();
  await projector.clock.setFixedTime(now);
  const link = await openRoom(projector);
  await badge(projector).click();
  await button(projector, 'Show QR code').click();
  const help = projector.locator('.class-help');
  await expect(help).toBeEmpty();
  await projector.clock.setFixedTime(now + 31_000);
  await expect(help).toContainText(/Nobody has joined yet.*port 4290/);
  await expect(button(projector, 'Continue')).toBeInViewport({ ratio: 1 });
  expect(await faultsOf(projector)).toEqual([]);
  await phone.goto(link);
  await expect(help).toBeEmpty();
  await server.kill();
  await expect(help).toContainText('show of hands');
  await projector.clock.setFixedTime(now + 13 * 3_600_000);
  await expect(badge(projector)).toHaveText('Vote by phone');
});
