import { readFileSync, writeFileSync } from 'node:fs';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { join } from '../../node/files/paths.ts';
import { folderWith } from '../../../tools/testing/command-line.ts';
import { enclosed } from '../../playback/links/embedded-source.ts';
import { openLecture } from './open-lecture.ts';

const HEAD = '---\nlecture: 2\ntitle: Week 3\n---\n\n';
const TEXT = `${HEAD}## Quorums\n\nThey overlap.\n\n> [!speaker]\n> Ask José.\n`;
const WITH_PAGE = `${TEXT}\n## {page=deck.pdf/1}\n`;

function open(name: string, content: string | Uint8Array) {
  const file = join(folderWith(), name);
  writeFileSync(file, content);
  return openLecture(file, new Map());
}

it.each([
  ['a.md', TEXT],
  ['from Windows (1).MD', Buffer.from(`\uFEFF${TEXT.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['a.zip', zipSync({ 'folder/a.md': strToU8(TEXT) })],
  ['a.html', enclosed(TEXT)],
])('keeps the notes of %s', async (name, content) => {
  const { archive, ...rest } = await open(name, content);
  expect(rest).toEqual({ summary: '“Week 3” (1 item, 1 minute)', warnings: [] });
  expect(strFromU8(unzipSync(archive)['lecture.md']!)).toContain('> [!speaker]\n> Ask José.');
});

it('gives the lecturer a PDF with its notes', async () => {
  const pdf = readFileSync('e2e/fixtures/decks/beamer-notes.pdf');
  const { archive, warnings } = await open('a.zip', zipSync({ 'a.md': strToU8(WITH_PAGE), 'deck.pdf': pdf }));
  const files = unzipSync(archive);
  expect(pdf.equals(files[/page=(.*)\/1/.exec(strFromU8(files['lecture.md']!))![1]!]!)).toBe(true);
  expect(warnings).toEqual([]);
});

it('only warns about an item that cannot be shown', async () => {
  expect((await open('a.md', WITH_PAGE)).warnings.join()).toMatch(/a\.md:13:1 .*"deck.pdf" were not found/);
});

it.each([
  ['a.pdf', 'import the slides', '%PDF'],
  ['a.md', 'If it is a lesson', '## A step'],
  ['a.md', 'has no headings', ''],
  ['a.md', 'has no items', HEAD],
  ['a.zip', 'damaged', 'PK'],
  ['a.zip', 'holds 2 lectures', zipSync({ 'a.md': strToU8(TEXT), 'b.md': strToU8(TEXT) })],
])('refuses %s with “%s”', async (name, message, content) => {
  await expect(open(name, content)).rejects.toThrow(message);
});

it('says where it looked for a missing file', async () => {
  await expect(openLecture('none.md', new Map())).rejects.toThrow(join(process.cwd(), 'none.md'));
});

it('points to an unpacked archive, and to the project around a lecture', async () => {
  const folder = folderWith({ 'parley.json': '{}', 'a/a.md': `${HEAD}## {step=mine/first}` });
  await expect(openLecture(join(folder, 'a.zip'), new Map())).rejects.toThrow('name the .md file in');
  const { warnings } = await openLecture(join(folder, 'a/a.md'), new Map());
  expect(warnings.at(-1)).toContain(`name the folder too: ${folder}`);
});
