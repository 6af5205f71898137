import { get } from 'node:http';
import { expect, it, onTestFinished } from 'vitest';
import { listen, startServer } from './server.ts';

const SCRIPT = 'export {};\n'.repeat(50);

async function serve() {
  const files = new Map<string, string | Buffer>([
    ['index.html', 'home'],
    ['assets/a.js', Buffer.from(SCRIPT)],
  ]);
  const { url, server } = await startServer(0, () => files);
  onTestFinished(() => server.close().closeAllConnections());
  return url.replace('localhost', '127.0.0.1');
}

it('serves pages uncached, and assets compressed and cached', async () => {
  const url = await serve();
  const [page, script] = [await fetch(`${url}?embed`), await fetch(`${url}assets/a.js`)];
  expect([await page.text(), await script.text()]).toEqual(['home', SCRIPT]);
  expect(Object.fromEntries(page.headers)).toMatchObject({
    'cache-control': 'no-store',
    'content-type': 'text/html; charset=utf-8',
  });
  expect(script.headers.get('content-encoding')).toBe('gzip');
  expect(script.headers.get('cache-control')).toContain('immutable');
});

it('refuses other files, other methods and other names for this machine', async () => {
  const url = await serve();
  const statusAs = (host: string) =>
    new Promise((resolve) => {
      get(url, { headers: { host } }, (response) => resolve(response.resume().statusCode));
    });
  expect([(await fetch(`${url}package.json`)).status, (await fetch(url, { method: 'POST' })).status]).toEqual(
    [404, 405],
  );
  expect([await statusAs('localhost:1'), await statusAs('localhost.example')]).toEqual([200, 403]);
});

it('says that a port is in use', async () => {
  const { port } = new URL(await serve());
  await expect(listen(Number(port), '127.0.0.1', () => undefined)).rejects.toThrow(`port ${port} is in use`);
});
