/** A class attacks a challenge: simulated phones on loopback, the built class server, and the built projector in Chromium. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium, type Page } from '@playwright/test';
import { writeAttack } from '../src/features/teach/class/attacks/attack.ts';
import type { OpenTask } from '../src/course/lesson/task/task.ts';
import { join } from '../src/node/files/paths.ts';
import { latest } from '../src/simulator/drivers/run.ts';
import { findChromium } from '../tools/browser/chromium.mjs';
import { courseChallenges, randomAttempt } from '../tools/course/challenges.ts';
import { simulatedPhone } from '../tools/testing/class-clients.ts';
import { admit } from '../tools/testing/lecturer.ts';
import { SHOWN_URL, startClass, unusedPort } from '../tools/testing/processes.ts';
import { type Figure, median, report } from './measure.ts';

const PHONES = 500;
/** The phones win at even intervals within this time. */
const WINDOW_MS = 5000;
/** As fast as a lecturer clicks through something familiar. */
const KEY_GAP_MS = 400;
/** Each move in it delivers dozens of messages, so its attacks are slow to replay. */
const CHALLENGE = 'raft-log-repair/append';
/** A class repeats itself, and the projector replays each list of moves only once. In the worst case no two are the same. */
const DIFFERENT = [50, PHONES];

function differentWins(open: OpenTask): readonly string[] {
  const wins = new Set<string>();
  for (let seed = 0; wins.size < PHONES; seed++) {
    const run = randomAttempt(open, seed, 14);
    const moves = writeAttack(open, run, latest(run).index);
    if (moves) wins.add(moves);
  }
  return [...wins];
}

async function until(isMet: () => boolean): Promise<void> {
  while (!isMet()) await sleep(10);
}

/** Presses Next and Back in turn, which plays the first move of an attack and takes it back. Returns the ms from each key to the end of its frame. */
async function keyDelays(projector: Page, isOver: (presses: number) => boolean): Promise<readonly number[]> {
  for (let presses = 0; presses % 2 === 1 || !isOver(presses); presses++) {
    await projector.keyboard.press(presses % 2 === 0 ? 'PageDown' : 'PageUp');
    await sleep(KEY_GAP_MS);
  }
  return projector.evaluate<readonly number[]>('delays.splice(0)');
}

const TIME_KEYS = `
  window.delays = [];
  addEventListener('keydown', ({ timeStamp }) => requestAnimationFrame(() => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => delays.push(performance.now() - timeStamp);
    port2.postMessage(0);
  }), true);`;

async function openRoom(projector: Page, address: string): Promise<string> {
  await projector.addInitScript(TIME_KEYS);
  await projector.goto(address);
  for (const name of ['Present', 'Play by phone', 'Open a room'])
    await projector.getByRole('button', { name, exact: true }).click();
  const code = await projector.locator('.class-code').textContent();
  await projector.keyboard.press('PageDown');
  return code!;
}

async function measure(href: string, wins: readonly string[]): Promise<readonly Figure[]> {
  const id = `${wins.length} different`;
  const folder = mkdtempSync(join(tmpdir(), 'parley-class-'));
  const port = await unusedPort();
  const server = await startClass(port, '--url', SHOWN_URL, '--journal', join(folder, 'journal'));
  const url = `http://127.0.0.1:${port}/`;
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--disable-gpu'] });
  const projector = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await admit(projector, server);
  const code = await openRoom(projector, url + href);
  const phones = Array.from({ length: PHONES }, () => simulatedPhone(url, code));
  await until(() => phones.every(({ store }) => store.getState().screen.challenge));
  const { id: challengeId } = phones[0]!.store.getState().screen.challenge!;
  // The first presses load code, and the service worker is still filling its cache.
  await keyDelays(projector, (presses) => presses >= 30);
  const quiet = await keyDelays(projector, (presses) => presses >= 20);

  const start = performance.now();
  for (const [i, phone] of phones.entries())
    setTimeout(
      () => {
        phone.attack(challengeId, wins[i % wins.length]!);
        // A twentieth lose the connection before the acknowledgment.
        if (i % 20 === 0) phone.reconnect();
      },
      (i * WINDOW_MS) / PHONES,
    );
  const since = (): number => (performance.now() - start) / 1000;
  const received = until(() =>
    phones.every(({ store }) => store.getState().attacks[challengeId]?.status === 'received'),
  ).then(since);
  let counted: number | undefined;
  const badge = projector.locator('.class-badge');
  void badge
    .getByText(`${PHONES} of ${PHONES} broke it`)
    .waitFor({ timeout: 60_000 })
    .catch(() => undefined)
    .then(() => (counted = since()));
  const busy = await keyDelays(projector, () => counted !== undefined);
  const shown = Number(/(\d+) of \d+ broke it/.exec((await badge.textContent())!)![1]);
  const seconds = await received;
  for (const phone of phones) phone.close();
  await browser.close();
  await server.kill();
  rmSync(folder, { recursive: true });

  return [
    {
      figure: `${id}: lost or doubled, of ${PHONES}`,
      ours: Math.abs(PHONES - shown),
      unit: 'attacks',
      target: { is: 'at most', number: 0 },
    },
    {
      figure: `${id}: until all are acknowledged`,
      ours: seconds,
      unit: 's',
      target: { is: 'at most', number: 10 },
    },
    { figure: `${id}: until all are counted`, ours: counted!, unit: 's' },
    { figure: `${id}: key without attacks, median`, ours: median(quiet), unit: 'ms' },
    { figure: `${id}: key without attacks, slowest`, ours: Math.max(...quiet), unit: 'ms' },
    { figure: `${id}: key meanwhile, median`, ours: median(busy), unit: 'ms' },
    {
      figure: `${id}: key meanwhile, slowest of ${busy.length}`,
      ours: Math.max(...busy),
      unit: 'ms',
      target: { is: 'at most', number: 50 },
    },
  ];
}

const chosen = courseChallenges().find(({ id }) => id === CHALLENGE)!;
const allWins = differentWins(chosen.challenge.weak);
const figures: Figure[] = [];
for (const count of DIFFERENT) figures.push(...(await measure(chosen.href, allWins.slice(0, count))));
report(figures);
