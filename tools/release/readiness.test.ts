import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, it, onTestFinished } from 'vitest';
import { join } from '../../src/node/files/paths.ts';
import { type Candidate, readCandidate, releaseProblems } from './readiness.ts';

const changelogOf = (heading: string, text = '- A change.'): string =>
  `# Changelog\n\n## ${heading}\n\n${text}\n\n## 1.1.0\n\n- An older one.\n`;
const tagged = (...tags: readonly string[]): Candidate['commit'] => ({ tags, changedFiles: [] });
const ready: Candidate = {
  version: '1.2.0',
  lockedVersion: '1.2.0',
  changelog: changelogOf('1.2.0'),
  commit: tagged('v1.2.0'),
};

it.each<[string, Partial<Candidate>]>([
  ['everything agrees', {}],
  ['the heading has a date', { changelog: changelogOf('1.2.0 (2027-03-01)') }],
  ['the changelog has Windows line endings', { changelog: ready.changelog.replaceAll('\n', '\r\n') }],
  ['another tag names no version', { commit: tagged('spring-term', 'v1.2.0') }],
])('releases if %s', (_, change) => {
  expect(releaseProblems({ ...ready, ...change })).toEqual([]);
});

it.each<[string, Partial<Candidate>]>([
  ['package-lock.json has version 1.1.0', { lockedVersion: '1.1.0' }],
  ['begins with "1.3.0", but package.json has version 1.2.0', { changelog: changelogOf('1.3.0') }],
  ['begins with "1.2.0-rc.1"', { changelog: changelogOf('1.2.0-rc.1') }],
  ['begins with no version', { changelog: '# Changelog\n' }],
  ['still says "1.2.0 (not yet released)"', { changelog: changelogOf('1.2.0 (not yet released)') }],
  ['says nothing about 1.2.0', { changelog: changelogOf('1.2.0', '') }],
  ['git tag v1.2.0', { commit: tagged() }],
  ['has the tag v1.2.1, but', { commit: tagged('v1.2.1') }],
  ['has the tag v2.0.0, but', { commit: tagged('v1.2.0', 'v2.0.0') }],
  [
    'changes to a, b, c and 2 more',
    { commit: { tags: ['v1.2.0'], changedFiles: ['a', 'b', 'c', 'd', 'e'] } },
  ],
  ['Git cannot tell', { commit: undefined }],
])('refuses with: %s', (message, change) => {
  expect(releaseProblems({ ...ready, ...change })).toEqual([expect.stringContaining(message)]);
});

it('reads the tag of the commit itself, and files that were never added', () => {
  const folder = mkdtempSync(join(tmpdir(), 'parley-release-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const settings = [
    'user.name=Test',
    'user.email=test@example.org',
    'commit.gpgSign=false',
    'tag.gpgSign=false',
  ];
  const git = (...args: readonly string[]): void =>
    void execFileSync('git', [...settings.flatMap((setting) => ['-c', setting]), ...args], { cwd: folder });
  for (const name of ['package.json', 'package-lock.json'])
    writeFileSync(join(folder, name), '{ "version": "1.2.0" }');
  writeFileSync(join(folder, 'CHANGELOG.md'), ready.changelog);
  git('init', '--quiet');
  expect(readCandidate(folder).commit).toBeUndefined();

  git('add', '.');
  git('commit', '--message', 'Release');
  git('tag', '--annotate', '--message', 'Release', 'v1.2.0');
  expect(readCandidate(folder)).toEqual(ready);

  git('commit', '--allow-empty', '--message', 'Later');
  writeFileSync(join(folder, 'new.md'), '');
  expect(readCandidate(folder).commit).toEqual({ tags: [], changedFiles: ['new.md'] });
});
