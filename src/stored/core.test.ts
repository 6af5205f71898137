/** The layer rules keep the lower layers from importing this folder. They cannot see a release that other code names. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesBelow } from '../node/files/paths.ts';
import { EARLIER_RELEASES } from './editions/releases.ts';

/** Three numbers, unless they cite a section of a paper, or the commit of a release. */
const RELEASE = new RegExp(
  [String.raw`(?<![§\d.])\b[01]\.\d+\.0\b(?!\.\d)`, ...EARLIER_RELEASES.map(({ name }) => name)].join('|'),
);

it('is the only folder that names a release, apart from the lowest one that a lecture file may have', () => {
  const sources = filesBelow('src').filter((name) => /^(?!stored\/).*(?<!\.test)\.(tsx?|css)$/.test(name));
  expect(sources.filter((name) => RELEASE.test(readFileSync(`src/${name}`, 'utf8')))).toEqual([
    'course/lecture/releases.ts',
  ]);
});

it.each(EARLIER_RELEASES)('would notice $release', ({ release }) => {
  expect(`Up to ${release}.`).toMatch(RELEASE);
});
