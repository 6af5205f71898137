import { randomBytes } from 'node:crypto';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { parseLecture } from '../../../../course/lecture/parse.ts';
import { blobOf } from '../../lectures/decks/deck.ts';
import { decodedDeck, encodedDeck } from '../../lectures/decks/deck-json.ts';
import { scormPackage } from './scorm-package.ts';

const { lecture } = parseLecture('---\nlecture: 1\nid: week\ntitle: Week 3\n---\n\n## A slide\n');

// Both work in pieces, and these sizes end within one and exactly at one.
it.each([1000, 3 << 20, (3 << 20) + 1])('a deck and a package of %i bytes arrive whole', async (size) => {
  const bytes = randomBytes(size);
  const { file } = decodedDeck(await encodedDeck({ name: 'a.pdf', file: new Blob([bytes]), pages: [] }));
  const files = unzipSync(
    new Uint8Array(await (await scormPackage(lecture!, await blobOf(file))).arrayBuffer()),
  );
  expect(bytes.equals(files['index.html']!)).toBe(true);
  expect(strFromU8(files['imsmanifest.xml']!)).toContain('<title>Week 3</title>');
});

it.each([
  ['Q&A: <Raft> & Paxos', 'Q&#38;A: &#60;Raft&#62; &#38; Paxos'],
  ['a\u0000b\uffffc', 'a b c'],
  [`${'x'.repeat(199)}&y`, `${'x'.repeat(199)}&#38;`],
  [`${'x'.repeat(199)}🐈`, `${'x'.repeat(199)} `],
])('writes title %# as well-formed XML of at most 200 characters', async (title, written) => {
  const zip = await scormPackage({ ...lecture!, title }, new Blob(['page']));
  const manifest = strFromU8(unzipSync(new Uint8Array(await zip.arrayBuffer()))['imsmanifest.xml']!);
  expect(manifest.match(/(?<=<title>).*(?=<\/title>)/g)).toEqual([written, written]);
});
