import { expect, it } from 'vitest';
import { zipSync } from 'fflate';
import { zipEntries } from './zip.ts';

it('lists files with forward slashes, without folders and clutter, and unpacks each', () => {
  const names = [
    'a/',
    '__MACOSX/a.md',
    'a/._b.md',
    'a\\b.md',
    'a/.DS_Store',
    'THUMBS.DB',
    'not._c.md',
    'é.md',
    'Ã¼.md',
    '猫.md',
  ];
  const archive = zipSync(Object.fromEntries(names.map((name, i) => [name, Uint8Array.of(i)])));
  expect(zipEntries(archive).map(({ name, size, bytes }) => [name, size, ...bytes()])).toEqual([
    ['a/b.md', 1, 3],
    ['not._c.md', 1, 6],
    ['é.md', 1, 7],
    ['ü.md', 1, 8],
    ['猫.md', 1, 9],
  ]);
});

it.each([
  ['a size that is too small', 24, 1_000],
  ['a size that is too large', 24, 200_000],
  ['a wrong checksum', 16, 7],
  ['a password', 8, 0x80001],
])('refuses only the entry with %s', (_, field, value) => {
  const text = Uint8Array.from({ length: 100_000 }, (__, i) => i % 251);
  const archive = Buffer.from(zipSync({ bad: text, good: text }));
  archive.writeUInt32LE(value, archive.indexOf('PK\x01\x02') + field);
  const [bad, good] = zipEntries(archive);
  expect(bad!.bytes).toThrow('invalid zip data');
  expect(Buffer.compare(good!.bytes(), text)).toBe(0);
});

it('reads ZIP64, and does not believe its count of entries', () => {
  // Written by Python's zipfile, with its threshold for ZIP64 lowered.
  const archive = Buffer.from(
    'UEsDBC0AAAAIAOE7nV3xhmx6//////////8BABQAYQEAEAADAAAAAAAAAAUAAAAAAAAAy89LBQBQSwMELQAAAAgA4TudXWaKyhH//////////wEAFABiAQAQAAMAAAAAAAAABQAAAAAAAAArKc8HAFBLAQItAy0AAAAIAOE7nV3xhmx6//////////8BABQAAAAAAAAAAACAAQAAAABhAQAQAAMAAAAAAAAABQAAAAAAAABQSwECLQMtAAAACADhO51dZorKEf//////////AQAcAAAAAAAAAAAAgAH/////YgEAGAADAAAAAAAAAAUAAAAAAAAAOAAAAAAAAABQSwYGLAAAAAAAAAAtAC0AAAAAAAAAAAACAAAAAAAAAAIAAAAAAAAAjgAAAAAAAABwAAAAAAAAAFBLBgcAAAAA/gAAAAAAAAABAAAAUEsFBgAAAAACAAIAjgAAAHAAAAACAGhp',
    'base64',
  );
  expect(zipEntries(archive).map(({ name, bytes }) => name + String(Buffer.from(bytes())))).toEqual([
    'aone',
    'btwo',
  ]);
  archive.writeUInt32LE(4e9, archive.indexOf('PK\x06\x06') + 32);
  expect(() => zipEntries(archive)).toThrow('invalid zip data');
});
