import { readFileSync } from 'node:fs';
import { PDFDocument } from '@cantoo/pdf-lib';
import { beforeEach, expect, it, vi } from 'vitest';
import { textInFile } from '../../../e2e/decks/text-in-file.ts';
import {
  markedLecture,
  MARKED_LESSON,
  markedPdf,
  markersIn,
  PLANTED,
  SHOWN_IN_LECTURE,
  SHOWN_IN_LESSON,
} from '../../../e2e/decks/markers.ts';
import { folderWith } from '../../../tools/testing/command-line.ts';
import * as packageFiles from '../package-files.ts';
import { siteWith } from '../site/assemble.ts';
import { compileProject } from './compile.ts';
import type { SiteAudience } from './project.ts';

// These read the built package. Test files share their modules, so `vi.mock` would miss those that are already loaded.
beforeEach(() => {
  vi.spyOn(packageFiles, 'builtInLessonIds').mockReturnValue([]);
  vi.spyOn(packageFiles, 'builtInLessons').mockReturnValue(new Map());
  return () => void vi.restoreAllMocks();
});

const TALK = readFileSync('e2e/fixtures/decks/beamer-notes.pdf');
const LECTURE = '---\nlecture: 2\nid: week\n---\n## {page=talk.pdf/2}\n';
const PREBUILT = new Map([
  ['index.html', '<head></head>'],
  ['offline.js', 'self.parleyFiles=[];'],
]);

const compiled = (files: Readonly<Record<string, string | Uint8Array>>, audience?: SiteAudience) =>
  compileProject(folderWith({ 'week.md': LECTURE, 'talk.pdf': TALK, ...files }), () => undefined, audience);

it.each([
  ['a published site', {}, false, false],
  ['the author’s own server', {}, true, true],
  ['a site that asks for them', { 'parley.json': '{ "pdfNotes": true }' }, false, true],
])('%s has Beamer’s notes only as intended', async (_, files, isAuthor, hasNotes) => {
  const site = siteWith(PREBUILT, await compiled(files, isAuthor ? 'author' : 'students'));
  const decks = [...site].filter(([name]) => name.endsWith('.pdf'));
  expect(decks).toHaveLength(1);
  const [name, bytes] = decks[0]!;
  const text = await textInFile(new Uint8Array(bytes as Buffer));
  expect([text.includes('Leaderelection'), text.includes('ontheexam')]).toEqual([true, hasNotes]);
  expect([...site.values()].join()).toContain(`page=${name.replace('decks/', '')}/${isAuthor ? 2 : 1}`);
});

it('publishes no PDF whose notes cannot be removed', async () => {
  const pdf = await PDFDocument.load(new Uint8Array(TALK));
  pdf.getPage(1).drawText(`Slide${' '.repeat(80)}secret`, { x: 20, y: 20, size: 24 });
  const project = await compiled({ 'talk.pdf': await pdf.save() });
  expect(project.errors).toMatchObject([
    { text: expect.stringMatching(/“talk.pdf” cannot be separated.*pdfNotes/) as string },
  ]);
  expect([...siteWith(PREBUILT, project).keys()].filter((name) => name.endsWith('.pdf'))).toEqual([]);
});

async function markersOnSite(files: Readonly<Record<string, string | Uint8Array>>) {
  const project = await compileProject(folderWith(files), () => undefined);
  expect(project.errors).toEqual([]);
  return markersIn(
    ...[...siteWith(PREBUILT, project).values()].map((file) => new Uint8Array(Buffer.from(file))),
  );
}

it('publishes what a lecture shows, and nothing else', async () => {
  const files = {
    'week.md': markedLecture()
      .replace('- [x] The only option', '$&\n- [ ] Another')
      .replace('MARKbrokenquestion', 'Which?'),
    'slides.pdf': await markedPdf(),
  };
  expect(await markersOnSite(files)).toEqual(SHOWN_IN_LECTURE);
  // The search finds each marker where it is.
  expect(await markersIn(markedLecture(), files['slides.pdf'])).toEqual(
    expect.arrayContaining([...PLANTED, 'noteimage']),
  );
});

it('publishes a lesson without its notes and comments, unless the project asks for them', async () => {
  const files = { 'lesson.md': MARKED_LESSON };
  expect(await markersOnSite(files)).toEqual(SHOWN_IN_LESSON);
  expect(await markersOnSite({ ...files, 'parley.json': '{ "lessonNotes": true }' })).toContain('speaker');
});
