/**
 * A first visit to a lesson from a slow phone: when the lesson can be used, and what is downloaded until the site works
 * offline. With another built site in `PARLEY_BASELINE`, visits alternate between the two. `PARLEY_LESSON` names another lesson.
 */
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { loadavg } from 'node:os';
import { gzipSync } from 'node:zlib';
import { chromium, type Page } from '@playwright/test';
import { extname, filesBelow, join } from '../src/node/files/paths.ts';
import { findChromium } from '../tools/browser/chromium.mjs';
import { median, report } from './measure.ts';

const BASELINE = process.env.PARLEY_BASELINE;
const LESSON = process.env.PARLEY_LESSON ?? 'raft-one-leader';
const RUNS = 5;

/** Lighthouse's mobile profile. The server imposes the network's part, so that it holds for the service worker too. */
const ROUND_TRIP_MS = 150;
const BYTES_PER_MS = 1600 / 8;
const SLOWER = 4;

/** Responses share the link in pieces of this many bytes. */
const PIECE = 8192;

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

const zipped = (site: string): ReadonlyMap<string, Buffer> =>
  new Map(filesBelow(site).map((name) => [`/${name}`, gzipSync(readFileSync(join(site, name)))]));

const ours = zipped('dist');
const sites = BASELINE === undefined ? [ours] : [zipped(BASELINE), ours];
let files = ours;

const wait = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

let sent = { bytes: 0, requests: 0 };
let linkFreeAt = 0;

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const path = request.url!.replace(/\?.*/, '').replace(/\/$/, '/index.html');
  const body = files.get(path);
  sent.requests++;
  await wait(ROUND_TRIP_MS);
  if (!body) return void response.writeHead(404).end();
  response.writeHead(200, {
    'content-type': TYPES[extname(path)] ?? 'application/octet-stream',
    'content-encoding': 'gzip',
    'cache-control': path.startsWith('/assets/') ? 'max-age=600' : 'no-cache',
  });
  for (let at = 0; at < body.length && !response.destroyed; at += PIECE) {
    const piece = body.subarray(at, at + PIECE);
    linkFreeAt = Math.max(linkFreeAt, performance.now()) + piece.length / BYTES_PER_MS;
    await wait(linkFreeAt - performance.now());
    sent.bytes += piece.length;
    response.write(piece);
  }
  response.end();
}

const server = createServer((request, response) => void answer(request, response));
await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/#/lesson/${LESSON}`;

/** Runs in the page, and gives the ms from the navigation until the figure and the button for the next stop are there. */
const usable = (): number =>
  document.querySelector('.figure-main [data-node]') &&
  document.querySelector('nav[aria-label=Steps] .button-primary:enabled')
    ? performance.now()
    : 0;

/** The same for the service worker, which takes over once it has stored its files. */
const stored = (): number => (navigator.serviceWorker.controller ? performance.now() : 0);

const when = async (page: Page, moment: () => number, polling: number): Promise<number> =>
  (await page.waitForFunction(moment, undefined, { polling, timeout: 900_000 })).jsonValue();

const browser = await chromium.launch({ executablePath: findChromium(), args: ['--disable-gpu'] });
try {
  const visits = sites.map((): (typeof sent & { ms: number })[] => []);
  let whole = { ...sent, ms: 0 };
  for (let run = 1; run <= RUNS; run++)
    for (const [side, site] of sites.entries()) {
      files = site;
      const page = await browser.newPage({
        viewport: { width: 390, height: 844 },
        isMobile: true,
        hasTouch: true,
      });
      const session = await page.context().newCDPSession(page);
      await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
      sent = { bytes: 0, requests: 0 };
      await page.goto(address, { waitUntil: 'commit' });
      const ms = await when(page, usable, 50);
      visits[side]!.push({ ...sent, ms });
      if (run === RUNS && site === ours) {
        // Throttling keeps a core busy, and the rest only waits for the network.
        await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
        const readyMs = await when(page, stored, 500);
        whole = { ...sent, ms: readyMs };
      }
      await page.close();
      // What the closed page had asked for must not delay the next one.
      await wait(linkFreeAt - performance.now() + ROUND_TRIP_MS);
    }
  report([
    ...visits.flatMap((own, side) => {
      const seconds = own.map(({ ms }) => ms / 1000);
      const name = sites[side] === ours ? 'Until the lesson is usable' : 'The same on the baseline';
      return [
        { figure: `${name}, median of ${RUNS}`, ours: median(seconds), unit: 's' },
        { figure: '  fastest', ours: Math.min(...seconds), unit: 's' },
        { figure: '  downloaded', ours: median(own.map(({ bytes }) => bytes)) / 1000, unit: 'kB' },
        { figure: '  requests', ours: median(own.map(({ requests }) => requests)), unit: '' },
      ];
    }),
    { figure: 'Until the site works offline', ours: whole.ms / 1000, unit: 's' },
    { figure: '  downloaded', ours: whole.bytes / 1e6, unit: 'MB', target: { is: 'at most', number: 4 } },
    { figure: '  requests', ours: whole.requests, unit: '' },
    { figure: 'Load average of the machine', ours: loadavg()[0]!, unit: '' },
  ]);
} finally {
  await browser.close();
  server.closeAllConnections();
  server.close();
}
