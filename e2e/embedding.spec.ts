/** Embedding in other sites: the message API, slide decks and learning management systems. */
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Browser, chromium, expect, type Frame, type FrameLocator, type Page } from '@playwright/test';
import { packLesson } from '../src/playback/links/short-link.ts';
import { fixture } from '../tools/release/fixture-files.ts';
import type { RecordFixture } from '../tools/release/fixtures.ts';
import { mistakesOf, test } from './helpers.ts';

const TYPES: Readonly<Record<string, string>> = { html: 'text/html', css: 'text/css', js: 'text/javascript' };

let server: Server;
let browser: Browser;
/** Host pages are on `localhost`, a different site from Parley's `127.0.0.1`. */
let host: string;

test.beforeAll(async ({ baseURL }) => {
  server = createServer((request, response) => {
    const path = new URL(request.url ?? '/', 'http://localhost').pathname;
    try {
      const file = path.startsWith('/reveal.js/') ? `node_modules${path}` : `examples/embedding${path}`;
      const text = readFileSync(file, 'utf8').replaceAll('https://parley.example/', baseURL!);
      response.writeHead(200, { 'content-type': TYPES[path.split('.').at(-1)!] ?? 'text/plain' }).end(text);
    } catch {
      response.writeHead(204).end();
    }
  });
  await new Promise<void>((done) => server.listen(0, 'localhost', done));
  host = `http://localhost:${(server.address() as AddressInfo).port}`;
  // Playwright disables storage partitioning. The last feature flag wins, so this restores it.
  browser = await chromium.launch({
    executablePath: process.env.PARLEY_CHROMIUM!,
    args: [
      '--disable-gpu',
      '--disable-features=Translate',
      ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    ],
  });
});

test.afterAll(async () => {
  await browser.close();
  server.close();
});

/** Opens a host page. */
async function show(name: string, prepare?: (page: Page) => Promise<unknown>): Promise<Page> {
  const context = await browser.newContext({
    viewport: { width: 1000, height: 760 },
    serviceWorkers: 'block',
  });
  const page = await context.newPage();
  await prepare?.(page);
  await page.goto(`${host}/${name}`);
  return page;
}

const ours = (page: Page): Frame => page.frames().find((frame) => frame.url().includes('embed='))!;
const inside = (page: Page): FrameLocator => page.frameLocator('iframe[src]');
const title = (page: Page) => inside(page).locator('.embed-title span');

/** The focused element of the host page. */
const focused = (page: Page): Promise<string | undefined> =>
  page.evaluate(() => document.activeElement?.tagName);

type Message = Readonly<Record<string, unknown>>;

/** Records the frame's messages for `heard`. */
const listen = (page: Page): Promise<unknown> =>
  page.addInitScript(() => {
    const heard: unknown[] = [];
    Object.assign(window, { heard });
    if (window.parent === window) window.addEventListener('message', ({ data }) => heard.push(data));
  });

const heard = (page: Page): Promise<readonly Message[]> =>
  page.evaluate(() => (window as unknown as { readonly heard: Message[] }).heard);

/** Sends a message and waits for the reply. */
const ask = (page: Page, message: Message): Promise<Message> =>
  page.evaluate(
    (asked) =>
      new Promise<Message>((resolve) => {
        const id = `${performance.now()}`;
        window.addEventListener('message', ({ data }: MessageEvent<Message>) => {
          if (data.id === id) resolve(data);
        });
        document.querySelector('iframe')!.contentWindow!.postMessage({ parley: 1, id, ...asked }, '*');
      }),
    message,
  );

test('exchanges messages with a plain host, and ignores invalid messages and other senders @ci', async () => {
  const page = await show('plain.html', listen);
  const mistakes = mistakesOf(page);
  await expect(title(page)).toHaveText('Five servers, three different logs');
  expect(await page.evaluate(() => document.activeElement?.tagName), 'no focus is taken').toBe('BODY');
  await expect(page.locator('#where')).toHaveText('1 of 10: Five servers, three different logs');
  const wished = (await heard(page)).find(({ type }) => type === 'size')!;
  await expect(page.locator('iframe')).toHaveAttribute('height', String(wished.height));
  await expect(inside(page).getByRole('link', { name: 'Open in Parley' })).not.toHaveAttribute(
    'href',
    /embed/,
  );
  // Each stop of a step takes one press.
  const pressUntil = (button: string, where: string) =>
    expect(async () => {
      await page.click(button);
      await expect(page.locator('#where')).toContainText(where, { timeout: 500 });
    }).toPass();
  await pressUntil('#next', '2 of 10');
  await pressUntil('#prev', '1 of 10');

  // Save the state, navigate away, and restore it.
  expect(await ask(page, { type: 'goto', step: 'probe' })).toMatchObject({ type: 'step', step: 'probe' });
  const { state } = await ask(page, { type: 'getState' });
  await ask(page, { type: 'goto', step: 'short' });
  expect(await ask(page, { type: 'setState', state })).toMatchObject({ type: 'step', step: 'probe' });
  expect(await ask(page, { type: 'setState', state: { v: 1, place: 'lesson/other' } })).toMatchObject({
    type: 'error',
    code: 'state',
  });
  const huge = structuredClone(state) as { stage: { index: number } };
  huge.stage.index = 9_000_000;
  expect(await ask(page, { type: 'setState', state: huge })).toMatchObject({ code: 'state' });
  expect(await ask(page, { type: 'goto', step: '__proto__' })).toMatchObject({ code: 'step' });
  expect(await ask(page, { type: 'dance' })).toMatchObject({ type: 'error', code: 'type' });
  expect(await ask(page, { parley: 7, type: 'next' })).toMatchObject({ type: 'error', code: 'version' });

  // Only unhandled keys are forwarded.
  await page.locator('iframe').focus();
  await inside(page).locator('.embed-title').click();
  await page.keyboard.press('f');
  await expect.poll(async () => (await heard(page)).filter(({ type }) => type === 'key').length).toBe(1);

  // Send 200 malformed messages.
  const before = await ask(page, { type: 'getState' });
  await page.evaluate(() => {
    const parts = [null, undefined, 0, -1, NaN, '', 'next', '{"parley":1}', [], {}, true, 1e308];
    const keys = [
      'type',
      'parley',
      'state',
      'id',
      'step',
      'subject',
      'kind',
      'session',
      'letter',
      '__proto__',
    ];
    const target = document.querySelector('iframe')!.contentWindow!;
    let seed = 7;
    const pick = <T>(list: readonly T[]): T => list[(seed = (seed * 48271) % 2147483647) % list.length]!;
    const thing = (depth: number): unknown =>
      depth === 0
        ? pick(parts)
        : Object.fromEntries(keys.filter(() => pick([true, false])).map((key) => [key, thing(depth - 1)]));
    for (let i = 0; i < 200; i++) target.postMessage(thing(i % 4), '*');
    for (const type of ['setState', 'goto'])
      for (const value of parts) target.postMessage({ parley: 1, type, state: value, step: value ?? 1 }, '*');
    // A sibling frame is not the host.
    const stranger = document.createElement('iframe');
    stranger.srcdoc = `<script>parent.frames[0].postMessage({ parley: 1, type: 'next' }, '*')</` + 'script>';
    document.body.append(stranger);
    return new Promise((done) => {
      stranger.onload = done;
    });
  });
  const after = await ask(page, { type: 'getState' });
  expect(after.state).toEqual(before.state);
  expect(mistakes).toEqual([]);
  await page.context().close();
});

test('in reveal.js, the clicker enters and leaves the lesson, and copies and reloads stay in sync', async () => {
  const page = await show('reveal.html');
  const slide = () =>
    page.evaluate(
      () => (window as unknown as { Reveal: { getIndices: () => { h: number } } }).Reveal.getIndices().h,
    );
  /** Waits until a key has been handled: the frame answers a later message, or the slide changes. */
  const heeded = () =>
    page.evaluate(
      () =>
        new Promise<void>((done) => {
          const { Reveal } = window as unknown as {
            Reveal: { on: (what: string, then: () => void) => void; getIndices: () => { h: number } };
          };
          if (Reveal.getIndices().h !== 1) done();
          Reveal.on('slidechanged', done);
          window.addEventListener('message', ({ data }: MessageEvent<Message>) => {
            if (data.id === 'heeded') done();
          });
          document
            .querySelector('iframe')!
            .contentWindow?.postMessage({ parley: 1, id: 'heeded', type: 'getState' }, '*');
        }),
    );
  const place = inside(page).locator('.embed-title');
  await page.keyboard.press('PageDown');
  await expect(inside(page).locator('.presentation-screen h1')).toHaveText(/The consistency check/);
  // The smallest font size, in px on a slide 720 px high.
  const small = () =>
    ours(page).evaluate(() =>
      Math.min(
        ...[
          ...document.querySelectorAll(':is(.presentation-head, .presentation-words, .presentation-foot) *'),
        ]
          .filter((element) =>
            [...element.childNodes].some(
              ({ nodeType, textContent }) => nodeType === 3 && textContent?.trim(),
            ),
          )
          .map((element) => {
            const scaled = element.closest<HTMLElement>('.scaled, .scaled-flow > *')!;
            return (
              (parseFloat(getComputedStyle(element).fontSize) * scaled.getBoundingClientRect().width) /
              scaled.offsetWidth
            );
          }),
      ),
    );
  expect(await small()).toBeGreaterThan(22.5);
  await expect.poll(() => focused(page)).toBe('IFRAME');
  // Storage is partitioned, as in a real browser.
  expect(await ours(page).evaluate(() => localStorage.length)).toBe(0);
  let stops = 0;
  for (; stops < 40 && (await slide()) === 1; stops++) {
    await page.keyboard.press('PageDown');
    await heeded();
  }
  // Only the two embedded steps are played.
  expect(stops).toBeGreaterThan(3);
  expect(await slide()).toBe(2);
  // The frame was unloaded with its slide, and must restore its position.
  await page.keyboard.press('PageUp');
  expect(await slide()).toBe(1);
  await expect(place).toHaveText('2 / 2');
  await expect.poll(() => focused(page)).toBe('IFRAME');

  // Load two more copies, as the speaker view does. All three stay in sync.
  const copies = await page.evaluate(() => {
    const { src } = document.querySelector('iframe')!;
    for (let i = 0; i < 2; i++) {
      const copy = document.createElement('iframe');
      copy.className = 'copy';
      copy.src = src;
      copy.style.cssText = `position:fixed;left:${i * 330}px;bottom:0;width:320px;height:240px`;
      document.body.append(copy);
    }
    return src;
  });
  expect(copies).toContain('session=repair');
  const places = () =>
    Promise.all(
      page
        .frames()
        .filter((frame) => frame.url().includes('embed='))
        .map((frame) => frame.locator('.embed-title').textContent()),
    );
  await expect.poll(places).toEqual(['2 / 2', '2 / 2', '2 / 2']);
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect.poll(places).toEqual(['1 / 2', '1 / 2', '1 / 2']);
  await page.evaluate(() => document.querySelectorAll('.copy').forEach((copy) => copy.remove()));

  // Leave backward. Unhandled keys go to the deck, where O opens the overview.
  for (let i = 0; i < 60 && (await slide()) === 1; i++) {
    await page.keyboard.press('PageUp');
    await heeded();
  }
  expect(await slide()).toBe(0);
  await page.keyboard.press('PageDown');
  await expect(place).toHaveText('1 / 2');
  await expect.poll(() => focused(page)).toBe('IFRAME');
  await page.keyboard.press('o');
  await expect(page.locator('.reveal.overview')).toBeVisible();
  await page.context().close();
});

test('Open in Parley takes a user’s own lesson out of a frame on another site', async ({ baseURL }) => {
  const markdown = '## First {#first}\n\nOne.\n\n## Second {#second}\n\nA lesson of my own.\n';
  const page = await show('plain.html');
  const address = `${baseURL}?embed=1${packLesson('#/lesson/own-mine/second', markdown)}`;
  await page.locator('iframe').evaluate((frame, src) => frame.setAttribute('src', src), address);
  await expect(title(page)).toHaveText('Second');
  const link = inside(page).getByRole('link', { name: 'Open in Parley' });
  await expect(link).toHaveAttribute('href', /#\/s\//);
  const [opened] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  await expect(opened.locator('.lesson-column')).toContainText('A lesson of my own.');
  await page.context().close();
});

test('an LMS receives the score and state, and restores the state', async () => {
  // Reduced motion reveals answers immediately.
  const page = await show('lms.html', (frame) => frame.emulateMedia({ reducedMotion: 'reduce' }));
  const question = inside(page).locator('.question');
  const onward = inside(page).locator('.embed-nav .button-primary');
  await question.getByRole('radio', { name: /commits it without S4/ }).click();
  await expect(inside(page).locator('.embed-main')).toHaveAttribute('data-asking');
  await onward.click();
  await expect(question.locator('.question-why')).toContainText('Correct.');
  await expect.poll(async () => Number(await page.locator('#score').textContent())).toBeGreaterThan(0);
  expect(Number(await page.locator('#score').textContent())).toBeLessThanOrEqual(1);
  const kept = await page.evaluate(() => localStorage.getItem('exercise'));
  expect(kept).toContain('"firsts":{"');
  const before = await inside(page).locator('.embed-title').textContent();
  await page.reload();
  await expect(inside(page).locator('.embed-title')).toHaveText(before!);
  await expect(question.locator('.question-why')).toContainText('Correct.');
  await page.context().close();
});

const fullMarks = (
  JSON.parse(readFileSync('compat/4cb0802/lms-records.json', 'utf8')) as { lesson: string; state: object }[]
).find(({ lesson }) => lesson === 'raft-log-repair')!;

const withRecord = (record: object) => (page: Page) =>
  page.addInitScript((text) => {
    if (window === top && localStorage.length === 0) localStorage.setItem('exercise', text);
  }, JSON.stringify(record));

const savedRecord = (page: Page) => page.evaluate(() => localStorage.getItem('exercise'));

test('full marks from 4cb0802 survive the next report @ci', async () => {
  const page = await show('lms.html', withRecord(fullMarks));
  // The record is of the lesson that the frame's step has left.
  await expect(inside(page).getByText(/Earlier edition \(0\.[67]\.0\)/)).toBeVisible();
  await inside(page).getByRole('button', { name: 'Back' }).click();
  await expect.poll(() => savedRecord(page)).toContain('"grade"');
  await expect(page.locator('#score')).toHaveText('1');
  await page.context().close();
});

test('tells the student that a record from a newer version is left unchanged', async () => {
  const page = await show('lms.html', withRecord({ score: 1, state: { ...fullMarks.state, v: 2 } }));
  await expect(inside(page).getByRole('alert')).toContainText('newer version', { timeout: 60_000 });
  await page.context().close();
});

test('answers messages in order while it migrates a state', async () => {
  const page = await show('plain.html', listen);
  await expect(page.locator('#where')).not.toBeEmpty({ timeout: 60_000 });
  const score = await page.evaluate(
    (state) =>
      new Promise((resolve) => {
        addEventListener(
          'message',
          ({ data }: MessageEvent<Message>) => data.id === 'get' && resolve(data.score),
        );
        frames[0]!.postMessage({ parley: 1, type: 'setState', state }, '*');
        frames[0]!.postMessage({ parley: 1, type: 'getState', id: 'get' }, '*');
      }),
    fullMarks.state,
  );
  expect(score).toBe(1);
  await page.context().close();
});

test('a graded frame of a merged lesson keeps its steps, and changes to the edition of a student’s work @ci', async ({
  baseURL,
}) => {
  const page = await show('plain.html', listen);
  const mistakes = mistakesOf(page);
  const send = (message: object) =>
    page.evaluate(
      (request) =>
        new Promise<Message>((resolve) => {
          const id = Math.random();
          addEventListener('message', ({ data }: MessageEvent<Message>) => data.id === id && resolve(data));
          frames[0]!.postMessage({ parley: 1, id, ...request }, '*');
        }),
      message,
    );
  await page
    .locator('iframe')
    .evaluate(
      (frame, src) => frame.setAttribute('src', src),
      `${baseURL}?embed=1&to=asked#/lesson/raft-old-leaders/refused`,
    );
  await expect(inside(page).getByText('Earlier edition (0.10.0)')).toBeVisible();
  expect(await send({ type: 'goto', step: 'told' })).toMatchObject({ type: 'step', step: 'told', count: 4 });
  expect(await send({ type: 'goto', step: 'none' })).toMatchObject({ type: 'error', code: 'step' });

  const { state, score, step } = fixture<RecordFixture[]>('08e4688c', 'lms-records').filter(
    ({ lesson }) => lesson === 'raft-old-leaders',
  )[1]!;
  expect(await send({ type: 'setState', state })).toMatchObject({ type: 'step', step });
  await expect(inside(page).getByText('Earlier edition (0.9.0)')).toBeVisible();
  await inside(page).locator('.embed-nav .button-primary').click();
  expect(await send({ type: 'getState' })).toMatchObject({ score, state: { release: '0.9.0' } });
  expect(mistakes).toEqual([]);
  await page.context().close();
});
