import { expect, it } from 'vitest';
import { join } from '../../node/files/paths.ts';
import { MAX_SECRET_LENGTH } from '../../playback/links/class-addresses.ts';
import { folderWith, parley } from '../../../tools/testing/command-line.ts';

/** Two folders are refused after the options and before anything is served, so no test starts a server. */
const errorWith = async (...options: readonly string[]) =>
  (await parley('class', 'a', 'b', ...options)).errors;
const ACCEPTED = 'one folder at a time';

it.each([
  [['--url', 'https://example.org/class'], ACCEPTED],
  [['--url', 'example.org'], '--url must be'],
  [['--url', 'http:///a'], '--url must be'],
  [['--allow-origin', 'https://a.example', '--allow-origin', 'https://b.example'], ACCEPTED],
  [['--allow-origin', '*', '--allow-origin', 'https://b.example'], '--allow-origin needs'],
  [['--redis', 'http://example.org'], '--redis must be'],
  [['--redis', 'rediss://example.org'], ACCEPTED],
  [['--redis', 'redis://example.org', '--journal', 'a'], 'not both'],
])('checks %j', async (options, message) => {
  expect(await errorWith(...options)).toContain(message);
});

it.each([
  [11, '\n', false],
  [12, '\n', true],
  [MAX_SECRET_LENGTH, '', true],
  [MAX_SECRET_LENGTH + 1, '', false],
  [12, '\nmore', false],
])('a password of %i characters followed by %j is valid: %s', async (length, rest, isValid) => {
  const file = join(folderWith({ password: 'x'.repeat(length) + rest }), 'password');
  expect(await errorWith('--secret-file', file)).toContain(isValid ? ACCEPTED : 'must contain one line');
});

it('tells lectures from folders', async () => {
  expect((await parley('class', 'a.md', 'course', 'b.ZIP')).errors).toContain(
    'one lecture at a time: a.md or b.ZIP',
  );
  expect((await parley('class', 'course')).errors).toContain('there is no folder course');
});
