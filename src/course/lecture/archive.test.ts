import { strFromU8, strToU8, zipSync } from 'fflate';
import { expect, it, vi } from 'vitest';
import { toBase64 } from '../encoding/base64.ts';
import type { LessonFile } from '../lesson/files/file.ts';
import { unpackLectureFile, writeArchive } from './archive.ts';
import { fileNamed } from './deck-files.ts';
import { decksElement } from './encoded-deck.ts';
import { DECK_LIMITS } from './pages.ts';

const PDF = Uint8Array.from({ length: 30_001 }, (_, i) => i % 256);

const fileOf = (name: string, bytes: Uint8Array): LessonFile => ({
  name,
  size: bytes.length,
  arrayBuffer: () => Promise.resolve(new Uint8Array(bytes).buffer),
});

async function contents(file: LessonFile): Promise<Record<string, Uint8Array>> {
  const found: Record<string, Uint8Array> = {};
  for (const one of (await unpackLectureFile(file))!)
    found[one.name] = new Uint8Array(await one.arrayBuffer());
  return found;
}

it('reads what it writes', async () => {
  expect(await contents(fileOf('a.zip', writeArchive('a.md', '# Ü', new Map([['s.pdf', PDF]]))))).toEqual({
    'a.zip/a.md': strToU8('# Ü'),
    'a.zip/s.pdf': PDF,
  });
});

it('reads an archive that Windows or macOS packed again', async () => {
  const zip = zipSync({
    'Week 3\\': new Uint8Array(),
    'Week 3\\a.md': strToU8('#'),
    'Week 3\\s.pdf': PDF,
    'Week 3\\Thumbs.db': PDF,
    '__MACOSX/Week 3/._s.pdf': PDF,
    // Its UTF-8 bytes, which a reader takes for Latin-1 characters.
    [strFromU8(strToU8('Week 3/Übung.png'), true)]: PDF,
  });
  expect(Object.keys(await contents(fileOf('A.ZIP', zip)))).toEqual(
    ['a.md', 's.pdf', 'Übung.png'].map((name) => `A.ZIP/Week 3/${name}`),
  );
});

it('takes the decks out of an exported page, also inside a SCORM package', async () => {
  const pages = [{ title: '</script><!--', text: '', aspect: 1 }];
  const page = strToU8(`<p>${decksElement([{ name: 's.pdf', type: '', pages, base64: toBase64(PDF) }])}</p>`);
  const expected = [strToU8('<p></p>'), PDF];
  expect(Object.values(await contents(fileOf('a.html', page)))).toEqual(expected);
  const scorm = zipSync({ 'imsmanifest.xml': strToU8('<a/>'), 'index.html': page });
  expect(Object.values(await contents(fileOf('a.zip', scorm)))).toEqual(expected);
  expect(await unpackLectureFile(fileOf('plain.html', strToU8('<p></p>')))).toBeUndefined();
});

it.each(['a.zip', 'a.html'])('refuses an oversized %s without reading it', async (name) => {
  const arrayBuffer = vi.fn<LessonFile['arrayBuffer']>();
  await expect(unpackLectureFile({ name, size: 2 * DECK_LIMITS.bytes, arrayBuffer })).rejects.toThrow(
    'limited to 100 MB',
  );
  expect(arrayBuffer).not.toHaveBeenCalled();
});

it('refuses an oversized deck by the size that the archive lists', async () => {
  const zip = Buffer.from(zipSync({ 's.pdf': PDF }));
  zip.writeUInt32LE(DECK_LIMITS.bytes + 1, zip.lastIndexOf('PK\x01\x02') + 24);
  await expect(unpackLectureFile(fileOf('a.zip', zip))).rejects.toThrow('limited to 100 MB');
});

it('says that an archive was cut short', async () => {
  const zip = writeArchive('a.md', '#', new Map([['s.pdf', PDF]])).slice(0, 20_000);
  await expect(unpackLectureFile(fileOf('a.zip', zip))).rejects.toThrow('a.zip could not be unpacked');
});

it.each([
  ['slides.pdf', 'z/two/a.md', 'z/two/Slides.PDF'],
  ['./slides.pdf', 'z/one/a.md', 'z/one/slides.pdf'],
  ['..\\one\\slides.pdf', 'z/two/a.md', 'z/one/slides.pdf'],
  ['pdf/week%203.pdf', 'z/a.md', 'z/week 3.pdf'],
  ['Übung.pdf', 'z/a.md', 'z/U\u0308bung.pdf'],
  ['Lösung.pdf', 'z/a.md', 'z/L\x94sung.pdf'],
  ['slides.pdf', 'z/three/a.md', undefined],
  ['slides.pdf', 'z/a.md', undefined],
  ['講義.pdf', 'z/a.md', undefined],
])('finds %s from %s as %s', (deck, from, found) => {
  const names = [
    'one/slides.pdf',
    'two/Slides.PDF',
    'week 3.pdf',
    'U\u0308bung.pdf',
    'L\x94sung.pdf',
    '解答.pdf',
  ];
  expect(
    fileNamed(
      deck,
      from,
      names.map((name) => ({ name: `z/${name}` })),
    )?.name,
  ).toBe(found);
});
