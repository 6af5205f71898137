import { expect, it } from 'vitest';
import { folderWith } from '../../../tools/testing/command-line.ts';
import { compileProject } from './compile.ts';

it.each([
  ['UTF-8 with a byte order mark', '\ufeff', 'utf8'],
  ['UTF-16', '\ufeff', 'utf16le'],
  ['Windows-1252', '', 'latin1'],
] as const)('reads a parley.json in %s', async (_, mark, encoding) => {
  const folder = folderWith({ 'parley.json': Buffer.from(`${mark}{ "title": "Élection" }`, encoding) });
  expect(await compileProject(folder, () => undefined)).toMatchObject({ title: 'Élection', errors: [] });
});
