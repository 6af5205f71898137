/** Command lines for npm and for the project's tools. They need no shell, and none of the `.cmd` shims of Windows. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {[command: string, args: string[]]} CommandLine */

/** Programs whose package has another name. @type {Readonly<Record<string, string>>} */
const PACKAGES = { tsc: '@typescript/native', playwright: '@playwright/test' };

/**
 * Runs a program from node_modules with this Node.js.
 * @param {string} name @param {readonly string[]} args @returns {CommandLine}
 */
export function program(name, ...args) {
  const folder = new URL(`../node_modules/${PACKAGES[name] ?? name}/`, import.meta.url);
  /** @type {{ bin: string | Record<string, string> }} */
  const { bin } = JSON.parse(readFileSync(new URL('package.json', folder), 'utf8'));
  const path = typeof bin === 'string' ? bin : bin[name];
  if (path === undefined) throw new Error(`${fileURLToPath(folder)} has no program called ${name}`);
  return [process.execPath, [fileURLToPath(new URL(path, folder)), ...args]];
}

const hook = JSON.stringify(new URL('test/strip-types.mjs', import.meta.url).href);

/**
 * The flag with which Node.js loads `.ts` files by removing their types. tsx also names every closure as it is
 * created, which the shipped code does not, and that slows the simulator by a third.
 */
export const STRIP_TYPES = `--import=data:text/javascript,${encodeURIComponent(`import { register } from 'node:module'; register(${hook});`)}`;

/**
 * For tests and checks. Simulations allocate millions of short-lived states, so a larger young generation (in MB) reduces
 * garbage collection. Every core is busy, so work on V8's background threads is not free either.
 */
export const V8_FLAGS = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=128',
  '--no-turbo-inlining',
  '--single-threaded-gc',
];

/**
 * Runs a JavaScript or TypeScript file.
 * @param {string} file @param {readonly string[]} args @returns {CommandLine}
 */
export const script = (file, ...args) => [
  process.execPath,
  [...(file.endsWith('.ts') ? ['--import', 'tsx'] : []), file, ...args],
];

/**
 * Runs the npm that started this process, or else the one on the PATH. On Windows that is a shim for the one beside Node.js.
 * @param {readonly string[]} args @returns {CommandLine}
 */
export function npm(...args) {
  const path = process.env.npm_execpath;
  if (path?.endsWith('npm-cli.js')) return [process.execPath, [path, ...args]];
  if (process.platform !== 'win32') return ['npm', [...args]];
  return [process.execPath, [join(process.execPath, '../node_modules/npm/bin/npm-cli.js'), ...args]];
}
