import { inflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { revisionOf, SERVICE_WORKER } from '../precache.ts';
import { readBaseUrl } from './base-url.ts';
import { withoutHomeText } from './documents.ts';
import { indexedPng } from './png.ts';
import { pageFiles } from './site-pages.ts';
import { marksOfPage } from '../../../playback/links/page-marks.ts';

const APP = '<html><head></head><body><div id="root"></div></body></html>';
const site = new Map([
  ['index.html', APP],
  [SERVICE_WORKER, 'self.parleyFiles=[{"url":"index.html","revision":"old"}];\n'],
]);
const page = {
  title: '</title>"$&',
  description: '"><b>',
  lang: 'en',
  body: '<p>$&</p>',
  preview: '',
  png: '',
};
const built = { css: '', pages: ['', 'learn/a/'].map((path) => ({ ...page, path })) };

test.each([
  ['https://example.org', 'https://example.org/'],
  ['HTTPS://Example.org/my course', 'https://example.org/my%20course/'],
  [' https://example.org/a/index.html ', 'https://example.org/a/'],
  ['https://example.org/a/#/', 'https://example.org/a/'],
])('the base address %s is read as %s', (text, url) => {
  expect(readBaseUrl(text)).toBe(url);
});

test.each([
  '',
  'example.org',
  '/parley/',
  'file:///site',
  'https://',
  'https://a:b@example.org',
  'https://example.org/?a',
])('the base address "%s" is refused with an example', (text) => {
  expect(() => readBaseUrl(text)).toThrow('such as https://example.org/parley/');
});

test('absolute addresses appear only with a base address', () => {
  const plain = pageFiles(site, built, undefined);
  expect(plain.has('sitemap.xml')).toBe(false);
  expect(plain.get('learn/a/index.html')).not.toMatch(/canonical|og:/);
  const published = pageFiles(site, built, 'https://example.org/a&b/');
  expect(published.get('sitemap.xml')).toContain('<loc>https://example.org/a&#38;b/learn/a/</loc>');
  expect(published.get('learn/a/index.html')).toContain(
    '"og:image" content="https://example.org/a&#38;b/learn/a/preview.png"',
  );
  expect(published.get('learn/a/index.html')).toContain('<title>&#60;/title&#62;&#34;$&#38;</title>');
});

test('the offline cache gets the new home page and nothing else', () => {
  const files = pageFiles(site, built, 'https://example.org/');
  const home = String(files.get('index.html'));
  expect(home).toContain('<p>$&</p>');
  expect(files.get(SERVICE_WORKER)).toBe(
    `self.parleyFiles=[{"url":"index.html","revision":"${revisionOf(home)}","marks":${JSON.stringify(marksOfPage(home))}}];\n`,
  );
});

test('a merged lesson keeps its address, also without scripts, but has no place in the sitemap', () => {
  const pages = [...built.pages, { ...page, path: 'learn/pbft-new-view/' }];
  const files = pageFiles(site, { css: '', pages }, 'https://example.org/');
  expect(files.get('learn/pbft-silent/index.html')).toContain('content="0; url=../../learn/pbft-new-view/"');
  expect(files.get('sitemap.xml')).not.toContain('pbft-silent');
});

test('a project’s lesson keeps its page if a merged lesson had its id', () => {
  const pages = [
    ...built.pages,
    ...['pbft-overlap', 'pbft-two-faces'].map((id) => ({ ...page, path: `learn/${id}/` })),
  ];
  expect(pageFiles(site, { css: '', pages }, undefined).get('learn/pbft-two-faces/index.html')).not.toContain(
    'content="0; url=',
  );
});

test('a second build keeps nothing of the first one’s address', () => {
  const first = pageFiles(site, built, 'https://example.org/');
  expect(withoutHomeText(String(first.get('index.html')))).toBe(APP);
  expect(pageFiles(first, built, undefined)).toEqual(pageFiles(site, built, undefined));
});

test('a preview keeps its pixels', () => {
  const [red, blue] = [
    [200, 0, 0, 255],
    [0, 0, 90, 255],
  ];
  const png = indexedPng(Uint8Array.from([red, blue, blue, blue].flat()), 2, 2);
  const dataOf = (type: string): Buffer => {
    const at = png.indexOf(type);
    return png.subarray(at + 4, at + 4 + png.readUInt32BE(at - 4));
  };
  expect([...dataOf('PLTE')]).toEqual([0, 0, 90, 200, 0, 0]);
  expect([...inflateSync(dataOf('IDAT'))]).toEqual([0, 1, 0, 0, 0, 0]);
});
