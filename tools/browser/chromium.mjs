/**
 * Finds a Chromium for the browser tests, and installs one if there is none.
 * As a program (`node tools/browser/chromium.mjs`) it says which.
 */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { program } from '../programs.mjs';

/** It needs much less processor time than a full browser. */
const HEADLESS_SHELL = 'chromium-headless-shell';
/** In order of preference. */
const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'];
const macPaths = [
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
];
const windowsPaths = [process.env.PROGRAMFILES, process.env.LOCALAPPDATA].flatMap((folder) =>
  folder ? join(folder, 'Google/Chrome/Application/chrome.exe') : [],
);

const advice = `No Chromium was found, and none could be installed. Do one of these, then run the tests again:
  - npx playwright install chromium
  - sudo apt-get install chromium        (Debian, Ubuntu)
  - set the environment variable PARLEY_CHROMIUM to the path of a Chromium`;

/** @param {string} path */
function isProgram(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** @returns {string | undefined} */
function ofPlaywright() {
  try {
    const path = chromium.executablePath();
    return existsSync(path) ? path : undefined;
  } catch {
    return undefined;
  }
}

/** @returns {string | undefined} */
function installed() {
  const folders = [...(process.env.PATH ?? '').split(delimiter), '/usr/bin', '/usr/local/bin', '/snap/bin'];
  const pathsOf = (/** @type {string} */ name) => folders.map((folder) => join(folder, name));
  return (
    pathsOf(HEADLESS_SHELL).find(isProgram) ??
    ofPlaywright() ??
    [...names.flatMap(pathsOf), ...macPaths, ...windowsPaths].find(isProgram)
  );
}

/**
 * Runs a command with its output on stderr, and reports whether it succeeded.
 * @param {import('../programs.mjs').CommandLine} line
 * @param {number} seconds
 */
function attempt([command, args], seconds) {
  console.error(`$ ${command} ${args.join(' ')}`);
  const { status } = spawnSync(command, args, {
    timeout: seconds * 1000,
    stdio: ['ignore', 2, 2],
    env: {
      ...process.env,
      PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: '10000',
      DEBIAN_FRONTEND: 'noninteractive',
    },
  });
  return status === 0;
}

/** Installs for this user. Only root, as in a container, falls back on the system's packages; it never asks for sudo. */
function install() {
  console.error(
    'The browser tests need Chromium. Downloading it into Playwright’s cache in your home folder.',
  );
  if (attempt(program('playwright', 'install', '--no-shell', 'chromium'), 600)) return;
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return;
  console.error('The download failed. Installing Chromium for the whole system with apt-get instead.');
  attempt(['apt-get', ['update']], 180);
  for (const name of [HEADLESS_SHELL, 'chromium'])
    if (attempt(['apt-get', ['install', '-y', '--no-install-recommends', name]], 600)) return;
}

/**
 * The path of a Chromium: the one PARLEY_CHROMIUM names, the headless shell, Playwright's own, the system's, or a fresh one.
 * @returns {string}
 */
export function findChromium() {
  const named = process.env.PARLEY_CHROMIUM;
  if (named) {
    if (isProgram(named)) return named;
    throw new Error(`PARLEY_CHROMIUM is ${named}, which is not a program that can be run.`);
  }
  const found = installed();
  if (found) return found;
  install();
  const fresh = installed();
  if (fresh) return fresh;
  throw new Error(advice);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  try {
    console.log(`Using ${findChromium()}`);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
  }
}
