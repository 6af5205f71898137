/** Keeps exported type names unique, so that a name has one meaning throughout the codebase. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesBelow, pathOfUrl } from './node/files/paths.ts';

const root = pathOfUrl(new URL('.', import.meta.url));
const DECLARATION = /^export (?:interface|type|class) (\w+)/gm;

it('exported type names are unique outside the individual protocols', () => {
  const files = filesBelow(root).filter(
    (file) => /\.tsx?$/.test(file) && !/^protocols\/(?!kit)[^/]+\//.test(file),
  );
  const places = new Map<string, string[]>();
  for (const file of files)
    for (const [, name = ''] of readFileSync(`${root}/${file}`, 'utf8').matchAll(DECLARATION))
      places.set(name, [...(places.get(name) ?? []), file]);
  expect(places.size).toBeGreaterThan(300);
  expect([...places].filter(([, where]) => where.length > 1)).toEqual([]);
});
