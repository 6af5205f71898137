import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { findChromium } from './tools/browser/chromium.mjs';
import { TEST_SWITCHES } from './tools/browser/test-switches.ts';

// Resolved once: worker processes reload this file and inherit the variable.
process.env.PARLEY_CHROMIUM ??= findChromium();

const port = Number(process.env.PARLEY_PORT ?? 4173);
const baseURL = `http://127.0.0.1:${port}/`;
const reportFile = process.env.PARLEY_E2E_REPORT;

/** `npm test` loads only these files, and runs their tests that are tagged `@smoke`. */
const SMOKE_FILES = ['lessons', 'questions', 'lab', 'demos', 'presentation'];

/** CI runs these files, except for tests tagged `@slow`, and from the others the tests that are tagged `@ci`. */
const CI_FILES = {
  followALesson: ['lessons', 'invited-moves', 'questions', 'tasks', 'phone-lesson'],
  crashAndPartition: ['lab', 'partition-drag', 'explanations', 'keyboard'],
  present: ['presentation', 'clicker', 'demos'],
  releases: ['upgrade', 'upgrade-work'],
};

// Playwright searches a test's project, file, titles and tags, joined by spaces.
const inFiles = (names: readonly string[]): string => ` (${names.join('|')})\\.spec\\.ts `;
const SMOKE = new RegExp(`${inFiles(SMOKE_FILES)}.*@smoke`);
const IN_CI = new RegExp(`${inFiles(Object.values(CI_FILES).flat())}(?!.*@slow)|@(ci|smoke)\\b`);

export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  fullyParallel: true,
  // Tests often wait, so it takes an extra worker to keep the cores busy.
  workers: availableParallelism() + 1,
  projects: [
    { name: 'smoke', testMatch: SMOKE_FILES.map((name) => `${name}.spec.ts`), grep: SMOKE },
    { name: 'ci', grep: IN_CI, grepInvert: SMOKE },
    { name: 'slow', grepInvert: IN_CI },
  ],
  // The summary names each test that needed its retry.
  retries: process.env.CI ? 1 : 0,
  forbidOnly: true,
  // Generous, for busy machines.
  timeout: 480_000,
  expect: { timeout: 60_000 },
  reporter: reportFile ? [['json', { outputFile: reportFile }], ['dot']] : [['list']],
  use: {
    baseURL,
    browserName: 'chromium',
    // Without a limit, a click on a missing button would wait for the whole test's.
    actionTimeout: 45_000,
    contextOptions: { reducedMotion: 'no-preference' },
    // Precaching only slows down most tests. Those that need it enable it themselves.
    serviceWorkers: 'block',
    screenshot: 'only-on-failure',
    // PARLEY_TRACE=1 keeps a trace of every failed test; recording them slows all of them down.
    trace: process.env.PARLEY_TRACE ? 'retain-on-failure' : 'off',
    launchOptions: {
      executablePath: process.env.PARLEY_CHROMIUM,
      args: [...TEST_SWITCHES],
    },
  },
  webServer: {
    command: `node tools/browser/serve.mjs ${port}`,
    url: baseURL,
    reuseExistingServer: false,
    timeout: 240_000,
  },
});
