/** The built `parley class`, started for each test of a file, and the devices that use it. */
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { type ClassProcess, SHOWN_URL, startClass, unusedPort } from '../tools/testing/processes.ts';
import { admit } from '../tools/testing/lecturer.ts';
import { test } from './helpers.ts';
import { newDevice } from './new-device.ts';

interface ClassServer {
  /** Starts it again, on the same port and journal. */
  readonly start: (...flags: readonly string[]) => Promise<ClassProcess>;
  readonly kill: () => Promise<unknown>;
  readonly device: (
    browser: Browser,
    width: number,
    height: number,
    more?: BrowserContextOptions,
  ) => Promise<Page>;
  /** A device that has opened the lecturer's address. */
  readonly lecturer: (browser: Browser, more?: BrowserContextOptions) => Promise<Page>;
}

export function withClassServer(): ClassServer {
  let port = 0;
  let server: ClassProcess;
  const opened: Page[] = [];
  const start: ClassServer['start'] = async (...flags) => {
    server = await startClass(
      port,
      '--url',
      SHOWN_URL,
      '--journal',
      test.info().outputPath('journal'),
      ...flags,
    );
    return server;
  };
  const kill = (): Promise<unknown> => server.kill();
  test.beforeEach(async () => {
    test.slow();
    port = await unusedPort();
    await start();
  });
  test.afterEach(async () => {
    for (const page of opened.splice(0)) await page.context().close();
    await kill();
  });
  const device: ClassServer['device'] = async (browser, width, height, more) => {
    const baseURL = `http://127.0.0.1:${port}/`;
    const page = await newDevice(browser, {
      viewport: { width, height },
      baseURL,
      reducedMotion: 'reduce',
      ...more,
    });
    opened.push(page);
    return page;
  };
  const lecturer: ClassServer['lecturer'] = async (browser, more) => {
    const page = await device(browser, 1280, 720, more);
    await admit(page, server);
    return page;
  };
  return { start, kill, device, lecturer };
}
