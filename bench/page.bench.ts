/** Rendering cost of the built site during playback. `npm run size` measures its download size. */
import { existsSync } from 'node:fs';
import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';
import { preview, type PreviewServer } from 'vite';
import { findChromium } from '../tools/browser/chromium.mjs';
import { type Figure, report } from './measure.ts';

const PLAYED_MS = 10_000;
/** Warm-up time, long enough to elect a leader. */
const SETTLING_MS = 8000;
const WINDOW = { width: 1280, height: 800 };

/** The folder or URL of a RaftScope checkout with submodules, to measure for comparison. */
const RAFTSCOPE = process.env.PARLEY_RAFTSCOPE;

/** An application to measure. */
interface Program {
  readonly address: string;
  /** Starts playback. */
  start(page: Page): Promise<unknown>;
}

interface Playing {
  /** Includes frames drawn by the compositor alone. */
  readonly framesPerSecond: number;
  /** Milliseconds per frame: all threads, the main thread, and its breakdown. */
  readonly perFrame: Readonly<Record<'processor' | 'main' | 'script' | 'layout' | 'style', number>>;
  readonly commitsPerSecond: number;
}

interface Timings {
  readonly TaskDuration: number;
  readonly ScriptDuration: number;
  readonly LayoutDuration: number;
  readonly RecalcStyleDuration: number;
}

async function timings(session: CDPSession): Promise<Timings> {
  const { metrics } = await session.send('Performance.getMetrics');
  return Object.fromEntries(metrics.map(({ name, value }) => [name, value])) as unknown as Timings;
}

/** Counts frames by tracing, which does not cause any. The returned function stops and gives the count. */
async function countFrames(browser: Browser): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  let frames = 0;
  session.on('Tracing.dataCollected', ({ value }) => {
    frames += value.filter((event) => 'name' in event && event.name === 'DirectRenderer::DrawFrame').length;
  });
  await session.send('Tracing.start', { traceConfig: { includedCategories: ['viz'] } });
  return async () => {
    const complete = new Promise((done) => {
      session.once('Tracing.tracingComplete', done);
    });
    await session.send('Tracing.end');
    await complete;
    await session.detach();
    return frames;
  };
}

/** CPU seconds of the renderer and GPU processes. */
async function processorSeconds(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return processInfo
    .filter(({ type }) => type === 'renderer' || type === 'GPU')
    .reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Measures playback, with the main thread throttled by the factor `slower`. */
async function play(browser: Browser, program: Program, slower: number): Promise<Playing> {
  const page = await browser.newPage({ viewport: WINDOW, serviceWorkers: 'block' });
  const session = await page.context().newCDPSession(page);
  // Use thread CPU time, to reduce the effect of machine load.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  // Count React commits through the DevTools hook.
  await page.addInitScript(() => {
    // Use method syntax: tsx wraps named functions in a helper that the page lacks.
    Object.assign(globalThis, {
      __REACT_DEVTOOLS_GLOBAL_HOOK__: {
        commits: 0,
        supportsFiber: true,
        inject() {
          return 1;
        },
        onCommitFiberRoot() {
          this.commits++;
        },
        onCommitFiberUnmount() {},
        onPostCommitFiberRoot() {},
      },
    });
  });
  const commits = () =>
    page.evaluate(
      () =>
        (globalThis as unknown as { __REACT_DEVTOOLS_GLOBAL_HOOK__: { commits: number } })
          .__REACT_DEVTOOLS_GLOBAL_HOOK__.commits,
    );
  await page.goto(program.address);
  await program.start(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: slower });
  await page.waitForTimeout(SETTLING_MS);
  const now = async () => ({
    timings: await timings(session),
    processor: await processorSeconds(browser),
    commits: await commits(),
    at: performance.now(),
  });
  const endOfFrames = await countFrames(browser);
  const before = await now();
  await page.waitForTimeout(PLAYED_MS);
  const after = await now();
  const frames = await endOfFrames();
  await page.close();
  const each = (name: keyof Timings): number =>
    ((after.timings[name] - before.timings[name]) * 1000) / frames;
  const seconds = (after.at - before.at) / 1000;
  return {
    framesPerSecond: frames / seconds,
    commitsPerSecond: (after.commits - before.commits) / seconds,
    perFrame: {
      processor: ((after.processor - before.processor) * 1000) / frames,
      main: each('TaskDuration'),
      script: each('ScriptDuration'),
      layout: each('LayoutDuration'),
      style: each('RecalcStyleDuration'),
    },
  };
}

if (!existsSync('dist/index.html')) {
  console.error('There is no dist/ to measure: run `npm run build` first.');
  process.exit(1);
}
const servers: PreviewServer[] = [];

/** Serves a folder and returns its URL. */
async function serve(folder: string): Promise<string> {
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

const browser = await chromium.launch({
  executablePath: findChromium(),
  args: ['--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
});
try {
  const address = await serve('dist');
  const lab: Program = {
    address: `${address}#/lab/raft/five`,
    start: (page) => page.getByRole('button', { name: 'Pause' }).waitFor(),
  };
  const raftScope: Program | undefined = RAFTSCOPE
    ? {
        address: existsSync(RAFTSCOPE) ? await serve(RAFTSCOPE) : RAFTSCOPE,
        start: (page) => page.locator('svg circle').last().waitFor(),
      }
    : undefined;
  const figures: Figure[] = [];
  for (const slower of [1, 4]) {
    const ours = await play(browser, lab, slower);
    const theirs = raftScope && (await play(browser, raftScope, slower));
    const figure = (name: string, unit: string, of: (playing: Playing) => number, most?: number): void => {
      figures.push({
        figure: slower === 1 ? name : `${name}, ${slower}× slower`,
        ours: of(ours),
        unit,
        ...(most !== undefined && { target: { is: 'at most', number: most } }),
        ...(theirs && { peers: `RaftScope ${of(theirs).toFixed(2)}` }),
      });
    };
    figure('frames per second', 'fps', ({ framesPerSecond }) => framesPerSecond);
    figure('main thread per frame', 'ms', ({ perFrame }) => perFrame.main, slower === 1 ? 2 : undefined);
    figure('  script', 'ms', ({ perFrame }) => perFrame.script);
    figure('  layout', 'ms', ({ perFrame }) => perFrame.layout);
    figure('  style', 'ms', ({ perFrame }) => perFrame.style);
    figure('all threads per frame', 'ms', ({ perFrame }) => perFrame.processor);
    figure('React commits per second', '', ({ commitsPerSecond }) => commitsPerSecond);
  }
  report(figures);
} finally {
  await browser.close();
  for (const server of servers) await server.close();
}
