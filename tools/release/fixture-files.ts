/** Reads the fixtures that the snapshot wrote to `compat/`. */
import { existsSync, readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { EARLIER_RELEASES } from '../../src/stored/editions/releases.ts';

export const releases = EARLIER_RELEASES.map(({ name }) => name);

const pathOf = (release: string, name: string): string | undefined =>
  ['json', 'json.br'].map((ending) => `compat/${release}/${name}.${ending}`).find(existsSync);

export const releasesWith = (name: string): readonly string[] =>
  releases.filter((release) => pathOf(release, name));

export function fixture<T>(release: string, name: string): T {
  const path = pathOf(release, name);
  if (path === undefined) throw new Error(`${release} has no fixture "${name}"`);
  const bytes = readFileSync(path);
  return JSON.parse(String(path.endsWith('.br') ? brotliDecompressSync(bytes) : bytes)) as T;
}

/** Adds the options of a browser test to each release. CI takes the newest and the oldest, and the slow tier those between. */
export const withTiers = (all: readonly string[]): readonly (readonly [string, { tag: string[] }])[] =>
  all.map((release, i) => [release, { tag: i === 0 || i === all.length - 1 ? [] : ['@slow'] }]);
