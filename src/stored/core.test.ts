/** The layer rules keep the core from importing this folder. They cannot see a release that it names. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesBelow } from '../node/files/paths.ts';
import { EARLIER_RELEASES } from './editions/releases.ts';

/** Three numbers, unless they cite a section of a paper, or the commit of a release. */
const RELEASE = new RegExp(
  [String.raw`(?<![§\d.])\b[01]\.\d+\.0\b(?!\.\d)`, ...EARLIER_RELEASES.map(({ name }) => name)].join('|'),
);

it.each(['engine', 'protocols', 'api', 'simulator', 'views', 'playback'])(
  'src/%s names no release',
  (layer) => {
    const sources = filesBelow(`src/${layer}`).filter((name) => /(?<!\.test)\.(tsx?|css)$/.test(name));
    expect(sources.length).toBeGreaterThan(0);
    expect(sources.filter((name) => RELEASE.test(readFileSync(`src/${layer}/${name}`, 'utf8')))).toEqual([]);
  },
);

it.each(EARLIER_RELEASES)('would notice $release', ({ release }) => {
  expect(`Up to ${release}.`).toMatch(RELEASE);
});
