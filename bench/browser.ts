/** Builds the search worker, runs it in Chromium, and measures its CPU time and memory. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { chromium, type Page } from '@playwright/test';
import { build } from 'vite';
import { pathOfUrl } from '../src/node/files/paths.ts';
import { findChromium } from '../tools/browser/chromium.mjs';
import type { SearchStats, SpaceName } from './spaces.ts';

export interface BrowserResult extends SearchStats {
  /** CPU seconds of the renderer process, including garbage collection. */
  readonly cpu: number;
  /** The worker's memory in bytes, as the browser reports it, with the search still retained. */
  readonly memory: number;
}

export interface BrowserBench {
  search(space: SpaceName): Promise<BrowserResult>;
  close(): Promise<void>;
}

/** An event has no id. */
interface DebuggerReply {
  readonly id?: number;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

interface HeapUsage {
  readonly usedSize: number;
  /** The bytes in array buffers. */
  readonly backingStorageSize: number;
}

/**
 * Asks the debugger, because Chromium's headless shell lacks `performance.measureUserAgentSpecificMemory`.
 * Playwright opens no session with a worker, so the commands go through that of its page.
 */
async function workerMemory(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  const { targetInfos } = await session.send('Target.getTargets');
  const { targetId } = targetInfos.find(({ type }) => type === 'worker')!;
  const { sessionId } = await session.send('Target.attachToTarget', { targetId });
  let lastId = 0;
  const ask = (method: string): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const id = ++lastId;
      session.on('Target.receivedMessageFromTarget', ({ message }) => {
        const reply = JSON.parse(message) as DebuggerReply;
        if (reply.id !== id) return;
        if (reply.error) reject(new Error(`${method}: ${reply.error.message}`));
        else resolve(reply.result);
      });
      session
        .send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id, method }) })
        .catch(reject);
    });
  // The first collection may leave array buffers to be freed later.
  await ask('HeapProfiler.collectGarbage');
  await ask('HeapProfiler.collectGarbage');
  const { usedSize, backingStorageSize } = (await ask('Runtime.getHeapUsage')) as HeapUsage;
  return usedSize + backingStorageSize;
}

/** The worker as one script. */
async function workerScript(): Promise<string> {
  const entry = pathOfUrl(new URL('./search.worker.ts', import.meta.url));
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2022',
      lib: { entry, formats: ['iife'], name: 'bench', fileName: 'worker' },
    },
  });
  const [bundle] = built as { readonly output: readonly { readonly code: string }[] }[];
  return bundle!.output[0]!.code;
}

export async function openBrowser(): Promise<BrowserBench> {
  const script = await workerScript();
  const server = createServer((request, response) => {
    const isScript = request.url === '/worker.js';
    response.setHeader('Content-Type', isScript ? 'text/javascript' : 'text/html');
    response.end(isScript ? script : '<!doctype html><title>Bench</title>');
  });
  await new Promise<void>((listening) => {
    server.listen(0, '127.0.0.1', listening);
  });
  const { port } = server.address() as AddressInfo;
  const browser = await chromium.launch({
    executablePath: findChromium(),
    args: ['--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
  });
  const session = await browser.newBrowserCDPSession();
  const cpuSeconds = async (): Promise<number> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo
      .filter(({ type }) => type === 'renderer')
      .reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
  return {
    // A fresh page per search starts with cold code and an empty heap.
    async search(space) {
      const page = await browser.newPage();
      await page.goto(`http://127.0.0.1:${port}/`);
      const before = await cpuSeconds();
      const searched = await page.evaluate(
        (name) =>
          new Promise<SearchStats>((resolve, reject) => {
            const worker = new Worker('/worker.js');
            worker.onmessage = ({ data }: MessageEvent<SearchStats>) => {
              resolve(data);
            };
            worker.onerror = ({ message }) => {
              reject(new Error(message));
            };
            worker.postMessage(name);
            Object.assign(globalThis, { worker });
          }),
        space,
      );
      const cpu = (await cpuSeconds()) - before;
      const memory = await workerMemory(page);
      await page.close();
      return { ...searched, cpu, memory };
    },
    async close() {
      await browser.close();
      server.close();
    },
  };
}
