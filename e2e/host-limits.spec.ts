/** The release's zip holds the built site. See https://developers.cloudflare.com/pages/get-started/direct-upload/#limits. */
import { expect, test } from '@playwright/test';
import { readPackageFolder } from '../src/cli/package-files.ts';

/** Left for the lessons that `parley build` adds. */
const SPARE_FILES = 50;

test('Cloudflare Pages accepts the site by drag and drop', { tag: '@ci' }, () => {
  const site = readPackageFolder('dist');
  const names = [...site.keys()];
  expect(names).toEqual(expect.arrayContaining(['parley.html', 'learn/index.html']));
  expect(names.length + SPARE_FILES).toBeLessThan(1000);
  expect(names.filter((name) => site.get(name)!.length > 25 * 2 ** 20)).toEqual([]);
  // Unpacked on Windows or macOS, one would replace the other.
  expect(new Set(names.map((name) => name.toLowerCase())).size).toBe(names.length);
});
