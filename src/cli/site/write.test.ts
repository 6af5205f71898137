/** A build replaces only its own unmodified files. */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { join } from '../../node/files/paths.ts';
import { revisionOf } from './precache.ts';
import { writeSite } from './write.ts';
import { SITE_MANIFEST } from '../../node/files/folders.ts';

let root = '';
const path = (name: string): string => join(root, 'site', name);
const write = (files: Record<string, string>): void => writeSite(path('.'), new Map(Object.entries(files)));

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'parley-'));
  write({ 'index.html': 'first', 'old.js': 'old', 'edited.js': 'old' });
  for (const name of ['CNAME', 'edited.js', '../outside']) writeFileSync(path(name), 'mine');
});
afterEach(() => rmSync(root, { recursive: true }));

it('updates and removes its own files, and keeps all others', () => {
  write({ 'index.html': 'second' });
  expect(readdirSync(path('.')).sort()).toEqual([SITE_MANIFEST, 'CNAME', 'edited.js', 'index.html']);
  expect(readFileSync(path('index.html'), 'utf8')).toBe('second');
});

it.each(['CNAME', 'edited.js', 'CNAME/a.js', 'folder', 'link/a.js'])(
  'writes nothing if %s is in the way',
  (name) => {
    mkdirSync(path('folder'));
    symlinkSync(root, path('link'), 'junction');
    expect(() => write({ 'index.html': 'second', [name]: 'new' })).toThrow(`would overwrite ${path(name)}`);
    expect(readFileSync(path('index.html'), 'utf8')).toBe('first');
  },
);

it.each(['{', JSON.stringify({ '../outside': revisionOf('mine') })])(
  'refuses the manifest %s',
  (manifest) => {
    writeFileSync(path(SITE_MANIFEST), manifest);
    expect(() => write({})).toThrow('is damaged');
    expect(readFileSync(path('../outside'), 'utf8')).toBe('mine');
  },
);
