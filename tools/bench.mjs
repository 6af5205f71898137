/**
 * Runs every bench/NAME.bench.ts, one after another. Arguments select those whose name contains one of them;
 * `--list` prints the selection without running it, and other flags are passed on.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { STRIP_TYPES } from './programs.mjs';

const isListing = process.argv.includes('--list');
const flags = process.argv.slice(2).filter((word) => word.startsWith('--'));
const wanted = process.argv.slice(2).filter((word) => !flags.includes(word));
const files = (existsSync('bench') ? readdirSync('bench') : [])
  .map((name) => `bench/${name}`)
  .filter((name) => name.endsWith('.bench.ts'))
  .filter((name) => wanted.length === 0 || wanted.some((word) => name.includes(word)))
  .sort();

if (files.length === 0) {
  console.error('No such bench: looked for bench/*.bench.ts.');
  process.exit(1);
}

/** These time the source in Node.js, so they only remove its types. tsx would add a call to each named function. */
const IN_NODE = /\/(engine|seek|pbft|mutations|tactics|reach|progress|sheet|valency)\./;

let failed = 0;
for (const file of files) {
  console.log(`\n${file}`);
  if (isListing) continue;
  const { status } = spawnSync(
    process.execPath,
    [IN_NODE.test(file) ? STRIP_TYPES : '--import=tsx', file, ...flags],
    {
      stdio: 'inherit',
    },
  );
  if (status !== 0) failed += 1;
}
process.exit(failed === 0 ? 0 : 1);
