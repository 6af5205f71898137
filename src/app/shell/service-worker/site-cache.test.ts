import fc from 'fast-check';
import { beforeEach, expect, it, vi } from 'vitest';
import type { SiteFile } from './parts.ts';
import { SiteCache } from './site-cache.ts';

// Workbox reads a service worker's globals when it is imported.
const { SCOPE, stubWorker } = vi.hoisted(() => {
  const scope = 'https://example.test/course/';
  const globals = {
    self: globalThis,
    location: new URL(scope),
    registration: { scope },
    __WB_DISABLE_DEV_LOGS: true,
  };
  const stub = (): void => Object.entries(globals).forEach(([name, value]) => vi.stubGlobal(name, value));
  stub();
  return { SCOPE: scope, stubWorker: stub };
});

const filesOf = (version: string): readonly SiteFile[] => [
  { url: 'index.html', revision: version },
  { url: 'assets/font.woff2', revision: null },
  { url: `assets/lab-${version}.js`, revision: null },
  { url: `assets/text-editor-${version}.js`, revision: null, parts: ['editor', 'build'] },
  { url: `assets/build-${version}.js`, revision: null, parts: ['build'] },
  { url: 'parley.html', revision: version, parts: ['export'] },
];

let stored: Map<string, Response>;
/** As in WebKit, these keys accept no entry until they are deleted. */
let lost: Set<string>;
let downloads: string[];
let server: (path: string) => Response;
/** Precedes every operation on the cache. */
let delay: () => Promise<void>;

beforeEach(() => {
  stubWorker();
  stored = new Map();
  lost = new Set();
  downloads = [];
  server = (path) => new Response(path);
  delay = () => Promise.resolve();
  const cache = {
    keys: (only?: string) =>
      delay().then(() => [...stored.keys()].filter((url) => url === (only ?? url)).map((url) => ({ url }))),
    match: (url: string) => delay().then(() => stored.get(url)?.clone()),
    put: (url: string, response: Response) => delay().then(() => lost.has(url) || stored.set(url, response)),
    delete: (key: string | Request) =>
      delay().then(() => {
        const url = typeof key === 'string' ? key : key.url;
        return lost.delete(url) || stored.delete(url);
      }),
  };
  vi.stubGlobal('caches', { open: () => Promise.resolve(cache) });
  vi.stubGlobal('fetch', ({ url }: Request) => {
    downloads.push(url.slice(SCOPE.length));
    return Promise.resolve(url.slice(SCOPE.length)).then(server);
  });
});

async function install(version: string, files = filesOf(version)): Promise<SiteCache> {
  const site = new SiteCache(SCOPE, files);
  downloads = [];
  await site.select([]);
  await site.download();
  await site.prune({ waitUntil: () => undefined });
  return site;
}

const open = async (site: SiteCache, path: string): Promise<string> =>
  (await site.respond(site.fileAt(SCOPE + path)!, new Request(SCOPE + path))).text();

const unreachable = (): never => {
  throw new TypeError('Failed to fetch');
};

it('stores only the course at first, and finds its page under every address', async () => {
  const site = await install('1');
  expect(await site.missingParts()).toEqual(['editor', 'build', 'export']);
  server = unreachable;
  for (const path of ['', '?embed#/lab', 'index.html?from=elsewhere', 'index'])
    expect(await open(site, path)).toBe('index.html');
  expect(site.fileAt(`${SCOPE}glossary/`)).toBeUndefined();
});

it('keeps the selected parts in an upgrade, downloads only what changed, and deletes the rest', async () => {
  await (await install('1')).select(['editor']);
  const site = await install('2');
  expect(downloads).toEqual(['index.html', 'assets/lab-2.js', 'assets/text-editor-2.js']);
  expect(await site.missingParts()).toEqual(['build', 'export']);
  expect([...stored.keys()].filter((key) => /[-=]1/.test(key))).toEqual([]);
});

it('keeps everything on request, also when a later version adds a part', async () => {
  await (await install('1')).select(['everything']);
  const added: SiteFile = { url: 'assets/lectures.js', revision: null, parts: ['teaching'] };
  expect(await (await install('2', [...filesOf('2'), added])).missingParts()).toEqual([]);
});

it('resumes an interrupted first visit', async () => {
  server = (path) => (path.includes('lab') ? unreachable() : new Response(path));
  await expect(install('1')).rejects.toThrow('lab-1.js could not be downloaded');
  server = (path) => new Response(path);
  expect(await (await install('1')).missingParts()).toEqual(['editor', 'build', 'export']);
  expect(downloads).toEqual(['assets/lab-1.js']);
});

it('stores the course again after the browser has emptied the cache', async () => {
  const site = await install('1');
  lost = new Set(stored.keys());
  stored.clear();
  await site.select(['editor']);
  await site.download();
  expect(await site.missingParts()).toEqual(['build', 'export']);
  expect(await (await install('2')).missingParts()).toEqual(['build', 'export']);
});

it('includes a part that is selected during a download', async () => {
  const site = new SiteCache(SCOPE, filesOf('1'));
  server = (path) => {
    if (path === 'index.html') void site.select(['export']);
    return new Response(path);
  };
  await site.select([]);
  await site.download();
  expect(await site.missingParts()).toEqual(['editor', 'build']);
});

// A page sends its request to every version, also to one that is being installed.
it.each([
  ['one version', ['1', '1', '1']],
  ['two versions', ['1', '2', '2']],
])('has stored the course at the end of each of several simultaneous requests to %s', async (_, versions) => {
  const holds = fc.asyncProperty(fc.scheduler(), async (scheduler) => {
    delay = () => scheduler.schedule(Promise.resolve());
    stored.clear();
    const sites = new Map(versions.map((version) => [version, new SiteCache(SCOPE, filesOf(version))]));
    const request = async (version: string) => {
      const site = sites.get(version)!;
      await site.select([]);
      await site.download();
      return site.missingParts();
    };
    for (const missing of await scheduler.waitFor(Promise.all(versions.map(request))))
      expect(missing).toEqual(['editor', 'build', 'export']);
  });
  await fc.assert(holds, { seed: 1, numRuns: 200 });
});

it.each([
  ['404', () => new Response('', { status: 404 })],
  ['its home page', () => new Response('', { headers: { 'content-type': 'text/html; charset=utf-8' } })],
])('shows the server’s page once the server answers for a script with %s', async (_, gone) => {
  const site = await install('1');
  server = (path) => (path === '' ? new Response('newer') : gone());
  expect(await open(site, '')).toBe('index.html');
  await site.select(['build']);
  await expect(site.download()).rejects.toThrow('could not be downloaded');
  expect(await site.missingParts()).toContain('build');
  expect(await open(site, '')).toBe('newer');
  server = unreachable;
  expect(await open(site, '')).toBe('index.html');

  server = (path) => new Response(path);
  const next = await install('2');
  server = () => new Response('newest');
  expect(await open(next, '')).toBe('index.html');
});

it('keeps the cache and the keys of earlier releases', async () => {
  const opened = vi.spyOn(caches, 'open');
  await install('1');
  expect(opened).toHaveBeenCalledWith(`workbox-precache-v2-${SCOPE}`);
  expect([...stored.keys()]).toContain(`${SCOPE}index.html?__WB_REVISION__=1`);
});

it('stores no file with another hash', async () => {
  // The start of the SHA-256 of "abc", from FIPS 180.
  const files = [{ url: 'assets/font.woff2', revision: null, hash: 'ba7816bf8f01cfea' }];
  await expect(install('1', files)).rejects.toThrow('could not be downloaded');
  expect(stored.has(`${SCOPE}assets/font.woff2`)).toBe(false);
  server = () => new Response('abc');
  const site = await install('2', files);
  server = unreachable;
  expect(await open(site, 'assets/font.woff2')).toBe('abc');
});

it.each([200, 401, 403])(
  'shows a login with status %i once after a failure, and lets its ticket through',
  async (status) => {
    const site = await install('1');
    server = () => new Response('login', { status, headers: { 'content-type': 'text/html' } });
    expect(await open(site, '?ticket=1')).toBe('index.html');
    await open(site, 'parley.html');
    expect([await open(site, ''), await open(site, '')]).toEqual(['login', 'index.html']);
    server = () => new Response('welcome');
    expect([await open(site, '?ticket=1'), await open(site, '?ticket=1')]).toEqual(['welcome', 'index.html']);
  },
);
