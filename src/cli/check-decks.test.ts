import { mkdirSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { zipSync } from 'fflate';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { dirname, join } from '../node/files/paths.ts';
import { makePdf } from '../../e2e/decks/make-pdf.ts';
import { deckName } from '../course/lecture/deck-name.ts';
import { DECK_LIMITS } from '../course/lecture/pages.ts';
import { checkLecture } from './check-lecture.ts';
import { lecturesAmong } from './lecture-file.ts';

type Files = Readonly<Record<string, Buffer>>;

const pdf = (pages: number): Buffer =>
  makePdf(Array.from({ length: pages }, (_, i) => ({ title: `Page ${i}` })));
const lecture = (...targets: readonly string[]): Buffer =>
  Buffer.from(`---\nlecture: 2\n---\n${targets.map((target) => `## {page="${target}"}\n`).join('')}`);

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'parley-decks-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function loose(files: Files): string {
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  return join(folder, 'a.md');
}

function zipped(files: Files): string {
  writeFileSync(join(folder, 'a.zip'), zipSync({ top: files }));
  return join(folder, 'a.zip');
}

async function problemsOf(path: string): Promise<readonly string[]> {
  const found = (await lecturesAmong([path])).get(path)!;
  if (typeof found === 'string') return [found];
  const { problems } = await checkLecture(found[0]!.text, new Map(), found[0]!.openDeck);
  return problems.map(({ line, message, hint }) => `${line}: ${message}; ${hint}`);
}

describe.each([loose, zipped])('decks that are $name', (write) => {
  it('pass, in a subfolder too, and under another name if their content is the same', async () => {
    const named = deckName('Week 3.pdf', 'pdf', pdf(2));
    const files = {
      'a.md': lecture('slides.pdf/3', `${named}/2`, 'pictures/the map.svg'),
      'slides.pdf': pdf(3),
      'Week 3.pdf': pdf(2),
      'pictures/the map.svg': Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="4" height="3"/>'),
    };
    expect(await problemsOf(write(files))).toEqual([]);
  });

  it('are reported with line and remedy, once for each file', async () => {
    const files = {
      'a.md': lecture(
        ...[
          'gone.pdf/1',
          'gone.pdf/2',
          'ok.pdf/4',
          'ok.pdf/0',
          'locked.pdf',
          'cut.pdf',
          'long.pdf',
          'map.png',
        ],
        deckName('ok.pdf', 'pdf', pdf(1)),
      ),
      'ok.pdf': pdf(3),
      'locked.pdf': readFileSync('e2e/fixtures/decks/password.pdf'),
      'cut.pdf': pdf(3).subarray(0, 100),
      'long.pdf': pdf(DECK_LIMITS.pages + 1),
      'map.png': Buffer.from('not an image'),
    };
    expect(await problemsOf(write(files))).toEqual([
      expect.stringMatching(/^4: the slides "gone.pdf" were not found; .* or correct page=$/),
      '6: "ok.pdf" has no page 4; use 1 to 3',
      '7: "ok.pdf" has no page 0; use 1 to 3',
      '8: "locked.pdf" is protected by a password; export the slides again without one',
      '9: "cut.pdf" is damaged, or is not a PDF; export the slides again',
      '10: "long.pdf" has 401 pages, and the limit is 400; split it into several lectures',
      expect.stringMatching(/^11: "map.png" is damaged/),
      expect.stringMatching(/^12: .* "ok.pdf" is another version of them/),
    ]);
  });
});

it.each(['3', 'slides/3', 'slides.pdf#page=3', 'slides.pdf/2-3'])(
  'shows the syntax for page=%s',
  async (target) => {
    expect(await problemsOf(loose({ 'a.md': lecture(target), 'slides.pdf': pdf(3) }))).toEqual([
      expect.stringContaining('write page=slides.pdf/3'),
    ]);
  },
);

it('refuses a deck above the limit', async () => {
  const path = loose({ 'a.md': lecture('big.pdf'), 'big.pdf': pdf(1) });
  truncateSync(join(folder, 'big.pdf'), DECK_LIMITS.bytes + 1);
  expect(await problemsOf(path)).toEqual([expect.stringContaining('larger than 100 MB')]);
});

it('says that an archive holds no lecture', async () => {
  expect(await problemsOf(zipped({ 'README.md': Buffer.from('# Read me') }))).toEqual([
    expect.stringContaining('There is no lecture in'),
  ]);
});
