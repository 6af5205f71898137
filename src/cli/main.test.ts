/** What every command shares: help, the version and mistakes in the command line. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { join } from '../node/files/paths.ts';
import { folderWith, parley } from '../../tools/testing/command-line.ts';

it('prints its version and its help', async () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
  expect(await parley('-v')).toEqual({ code: 0, out: version, errors: '' });
  expect((await parley('--help')).out).toMatch(/^Usage: parley COMMAND/);
  expect(await parley('help', 'init')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^Usage: parley init DIR/) as string,
  });
});

it.each([
  ['chek', /no command "chek".*check/],
  ['check --lnit', /no option --lnit.*lint/],
  ['check', /which files/],
  ['check . --json', /--json is for a table/],
  ['check . --exercise raft --stage 99', /no stage "99"/],
  ['check . --exercise raft --jobs 0', /--jobs must be a whole number/],
  ['explore raft --seed', /--seed needs a value/],
  ['explore raft --off --json', /--off needs a value/],
  ['explore raft --seed=-1', /--seed must be a number/],
  ['explore raft paxos', /one protocol at a time/],
  ['explore raft --off NOPE', /no switch "NOPE"/],
  ['explore raft --seek NOPE', /no property "NOPE"/],
  ['explore raft --scenario nope', /no scenario "nope"/],
  ['explore raft --search deep', /--search must be/],
  ['explore raft --faults pause,flood', /--faults takes .* not "flood"/],
  ['explore raft --at S1', /needs --off/],
  ['explore raft --off SW-VOTE1 --at S9', /S9/],
  ['class --url example.org', /--url must be an address/],
  ['class --redis redis://127.0.0.1 --journal j', /not both/],
  ['init', /which folder/],
])('refuses parley %s', async (line, message) => {
  const { code, out, errors } = await parley(...line.split(' '));
  expect([code, out]).toEqual([2, '']);
  expect(errors).toMatch(message);
});

it('refuses a short secret', async () => {
  const file = join(folderWith({ secret: 'too short\n' }), 'secret');
  expect((await parley('class', '--secret-file', file)).errors).toContain('one line of 12');
});

it('creates a project, but overwrites nothing', async () => {
  const [empty, used] = [folderWith(), folderWith({ 'tsconfig.json': 'mine' })];
  expect([(await parley('init', empty)).code, (await parley('init', used)).code]).toEqual([0, 2]);
  expect(existsSync(join(empty, '.github/workflows/pages.yml'))).toBe(true);
  expect(readFileSync(join(used, 'tsconfig.json'), 'utf8')).toBe('mine');
});

it.each([
  ['exec', 'Next: npx parley serve'],
  ['', 'Next: parley serve'],
])('under the npm command "%s", init suggests "%s"', async (command, next) => {
  vi.stubEnv('npm_command', command);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await parley('init', folderWith())).out).toContain(next);
});
