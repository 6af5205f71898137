import { expect, it, vi } from 'vitest';
import { leaveCacheToJoin } from './uncached-join.ts';

const SITE = 'https://cs.example/parley/';
const CACHED = { serviceWorker: { controller: {} } };
const FOUND = { ok: true, url: `${SITE}join.html` };

async function redirectOf(path: string, browser: object, response?: object): Promise<unknown> {
  const { href, hash } = new URL(path, SITE);
  const replace = vi.fn();
  vi.stubGlobal('location', { href, hash, replace });
  vi.stubGlobal('navigator', browser);
  vi.stubGlobal('fetch', () => (response ? Promise.resolve(response) : Promise.reject(new Error('offline'))));
  await leaveCacheToJoin();
  return replace.mock.lastCall?.[0];
}

it('takes the room code to the page that is not cached', async () => {
  expect(await redirectOf('#/join/BCDFG', CACHED, FOUND)).toBe('join.html#/join/BCDFG');
});

it.each([
  ['on that page', 'join.html#/join', CACHED, FOUND],
  ['on that page without its extension', 'join#/join', CACHED, FOUND],
  ['without a cache', '#/join', { serviceWorker: { controller: null } }, FOUND],
  ['over plain HTTP', '#/join', {}, FOUND],
  ['on a site without voting', '#/join', CACHED, { ...FOUND, ok: false }],
  ['if the host redirects to the home page', '#/join', CACHED, { ...FOUND, url: SITE }],
  ['while offline', '#/join', CACHED, undefined],
])('stays %s', async (_, path, browser, response) => {
  expect(await redirectOf(path, browser, response)).toBeUndefined();
});
