import { readdirSync, readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { loadResource, MissingResource } from './pdf-resources.ts';

const FOLDER = 'node_modules/pdfjs-dist/cmaps';

it('loads each character map of pdf.js unchanged, from one of five archives', async () => {
  const downloads = new Map<string, Buffer<ArrayBuffer>>();
  vi.stubGlobal('fetch', (url: string) => {
    if (!downloads.has(url)) downloads.set(url, Buffer.from(url.split(',')[1]!, 'base64'));
    return Promise.resolve(new Response(downloads.get(url)));
  });
  for (const name of readdirSync(FOLDER).filter((file) => file !== 'LICENSE'))
    expect(readFileSync(`${FOLDER}/${name}`).equals((await loadResource(name))!), name).toBe(true);
  expect(downloads.size).toBe(5);
  expect(await loadResource('Unknown-H.bcmap')).toBeUndefined();
});

it.each([404, 200])('does not take a page with the status %i for a character map', async (status) => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('<!doctype html><h1>Sign in</h1>', { status })));
  await expect(loadResource('Adobe-GB1-UCS2.bcmap')).rejects.toThrow(MissingResource);
});
