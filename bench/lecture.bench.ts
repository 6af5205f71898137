/** The time to move between the items of a long lecture in the built site, and the memory that stays in use. */
import { type Browser, chromium } from '@playwright/test';
import { preview } from 'vite';
import { kindIds } from '../src/course/lesson/course/problem-kinds.ts';
import { findChromium } from '../tools/browser/chromium.mjs';
import { lessonsOnFile } from '../tools/course/lessons-on-file.ts';
import { heapOf, type HeapSize } from './heap.ts';
import { median, quantile, report } from './measure.ts';

const ITEMS = 300;
const PASSES = 5;
/** Longer than the player waits before it prepares the next item. */
const PAUSE_MS = 400;
const lessons = lessonsOnFile().map(({ read }) => read());

/** Neighboring steps come from different lessons, so that each move has to simulate one. */
function itemAt(i: number): string {
  if (i % 10 === 0) return `## Item ${i}\n\n- A quorum has $f + 1$ servers.\n- Any two intersect.`;
  if (i % 30 === 5) return `## Item ${i} {practice=${kindIds[Math.floor(i / 30) % kindIds.length]}/${i}}`;
  if (i % 30 === 15) return `## Item ${i} {lab="#/lab/raft/five?seed=${i}&at=200"}`;
  const { id, steps } = lessons[i % lessons.length]!;
  return `## Item ${i} {step=${id}/${steps[i % steps.length]!.id}}`;
}

/** Runs in the page: milliseconds from the key press until the frame with the whole item has been rendered. */
async function moveTo(index: number): Promise<number> {
  const start = performance.now();
  window.dispatchEvent(new KeyboardEvent('keydown', { key: index === 0 ? 'Home' : 'ArrowDown' }));
  do {
    await new Promise(requestAnimationFrame);
    if (performance.now() - start > 20_000) throw new Error(`item ${index} did not appear`);
  } while (
    document.querySelector('h1')?.textContent !== `Item ${index}` ||
    !document.querySelector('.lecture-slide, .figure') ||
    document.querySelector('.figure-panels:empty, .panels:empty')
  );
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

const server = await preview({
  configFile: false,
  preview: { port: 0, host: '127.0.0.1' },
  logLevel: 'error',
});

interface Walk {
  readonly elapsed: number[];
  readonly cpu: number[];
  /** After each pass. */
  readonly heaps: HeapSize[];
}

async function walk(browser: Browser, passes: number, pauseMs: number): Promise<Walk> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  const text = ['---\nlecture: 1\n---', ...Array.from({ length: ITEMS }, (_, i) => itemAt(i))].join('\n\n');
  await page.goto(`${server.resolvedUrls!.local[0]}#/lectures`);
  await page
    .getByLabel('Import')
    .setInputFiles({ name: 'long.md', mimeType: 'text/markdown', buffer: Buffer.from(text) });
  await page.waitForURL(/edit/);
  const address = page.url().replace(/edit.*/, 'present');
  await page.goto('about:blank');
  await page.goto(address);
  await page.locator('.presentation math').waitFor();

  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const metric = async (wanted: string): Promise<number> =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === wanted)!.value;
  const result: Walk = { elapsed: [], cpu: [], heaps: [] };
  for (let pass = 0; pass < passes; pass++) {
    for (let i = 1; i <= ITEMS; i++) {
      if (pauseMs > 0) await page.waitForTimeout(pauseMs);
      const before = await metric('TaskDuration');
      result.elapsed.push(await page.evaluate(moveTo, i % ITEMS));
      result.cpu.push(((await metric('TaskDuration')) - before) * 1000);
    }
    result.heaps.push(await heapOf(session));
  }
  return result;
}

async function walkInNewBrowser(passes: number, pauseMs: number): Promise<Walk> {
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--disable-gpu'] });
  try {
    return await walk(browser, passes, pauseMs);
  } finally {
    await browser.close();
  }
}

try {
  const walks = {
    'no pause': await walkInNewBrowser(PASSES, 0),
    'after a pause': await walkInNewBrowser(1, PAUSE_MS),
  };
  report([
    ...Object.entries(walks).flatMap(([pace, { elapsed, cpu }]) =>
      Object.entries({ elapsed, 'main thread': cpu }).flatMap(([clock, times]) => [
        { figure: `${pace}: median, ${clock}`, ours: median(times), unit: 'ms' },
        { figure: `${pace}: 99th percentile, ${clock}`, ours: quantile(times, 0.99), unit: 'ms' },
        {
          figure: `${pace}: slowest, ${clock}`,
          ours: Math.max(...times),
          unit: 'ms',
        },
      ]),
    ),
    ...(['data', 'code'] as const).flatMap((part) =>
      walks['no pause'].heaps.map((heap, pass) => ({
        figure: `heap after pass ${pass + 1}: ${part}`,
        ours: heap[part],
        unit: 'MB',
      })),
    ),
  ]);
} finally {
  await server.close();
}
