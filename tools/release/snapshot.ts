/** `npm run snapshot -- NAME FOLDER`: records a release's edition and fixtures. See docs/developing/releasing.md. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';
import { join } from '../../src/node/files/paths.ts';
import { archived, outlinedDemos, outlinedSteps } from './archive.ts';
import { browserStorage } from './browser-storage.ts';
import { wonChallenges } from './challenges.ts';
import { openCheckout } from './checkout.ts';
import { demoCopies, demoFixtures } from './demos.ts';
import { exerciseCode } from './exercise-code.ts';
import { figureHashes } from './figures.ts';
import { byHandLinks, faultLinks, figureRunLinks, labLinks, lessonLinks, lmsRecords } from './fixtures.ts';
import { lessonFiles, readyMadeLectureFiles } from './lesson-files.ts';
import { ownSlides } from './own-slides.ts';
import { recordings } from './recordings.ts';
import { withSite } from './site.ts';
import { taskLinks } from './task-links.ts';
import { classJournal, lectureFiles, practiceProblems, setupLinks } from './teaching-fixtures.ts';
import { teachingStorage } from './teaching-storage.ts';
import { whyLinks } from './why-links.ts';

const [name, folder] = process.argv.slice(2);
if (name === undefined || folder === undefined) {
  console.error(
    'Usage: npm run snapshot -- NAME FOLDER\nFOLDER is a checkout of the release, after npm ci and npm run build.',
  );
  process.exit(2);
}

function writeList(file: string, items: readonly unknown[]): void {
  writeFileSync(file, `[\n${items.map((item) => JSON.stringify(item)).join(',\n')}\n]\n`);
  console.log(`${file}: ${items.length} entries`);
}

function writeJson(file: string, value: unknown): void {
  writeFileSync(file, `${JSON.stringify(value, undefined, 2)}\n`);
  console.log(file);
}

function writeCompressed(file: string, value: unknown): void {
  writeFileSync(file, brotliCompressSync(JSON.stringify(value)));
  console.log(file);
}

// A player asks for frames whenever it animates a move, and Node.js draws none.
Object.assign(globalThis, { requestAnimationFrame: () => 0, cancelAnimationFrame: () => undefined });

const checkout = await openCheckout(folder);
const { lessons, play, protocols, continuationOf, packLesson, parseLesson } = checkout;
const fixtures = join('compat', name);
mkdirSync(fixtures, { recursive: true });

// Links from the home page name the run that the first lesson continues.
const first = lessons.find(({ id }) => id === 'five-servers')!;
const continued = [
  'five-servers~119',
  'five-servers~197',
  'five-servers~205~63.500.crash.S4~135.1100.restart.S4',
].map((id) => continuationOf(id, first, protocols.raft!));

writeList(
  join(fixtures, 'scripts.json'),
  lessons.map((lesson) => archived(play(lesson))),
);
writeList(`src/stored/editions/outlines/${name}.steps.json`, outlinedSteps(lessons));
writeList(`src/stored/editions/outlines/${name}.demos.json`, outlinedDemos(checkout.demos));
writeList(
  join(fixtures, 'lesson-links.json'),
  [...lessons, ...continued].flatMap((lesson) => lessonLinks(checkout, lesson)),
);
writeList(
  join(fixtures, 'figure-run-links.json'),
  lessons.flatMap((lesson) => figureRunLinks(checkout, lesson)),
);
writeList(join(fixtures, 'lab-links.json'), labLinks(checkout));
writeList(
  join(fixtures, 'lms-records.json'),
  lessons.flatMap((lesson) => lmsRecords(checkout, lesson)),
);
writeList(join(fixtures, 'demos.json'), demoFixtures(checkout));
writeList(
  join(fixtures, 'figures.json'),
  lessons.map((lesson) => [
    lesson.id,
    figureHashes(lesson, protocols[lesson.protocol]!, play(lesson).playback, checkout.readFigure),
  ]),
);
writeList(join(fixtures, 'why-links.json'), whyLinks(checkout));
writeList(join(fixtures, 'by-hand-links.json'), byHandLinks(checkout));
writeList(join(fixtures, 'task-links.json'), taskLinks(checkout));
writeList(
  join(fixtures, 'challenges.json'),
  lessons.flatMap((lesson) => wonChallenges(checkout, lesson)),
);
writeCompressed(
  join(fixtures, 'built-puzzles.json.br'),
  checkout.puzzles.filter(({ edition }) => !edition),
);
writeCompressed(join(fixtures, 'demo-copies.json.br'), demoCopies(checkout, folder));
writeCompressed(join(fixtures, 'recordings.json.br'), recordings(checkout, folder));

const markdown = readFileSync(join(folder, 'src/features/editor/gallery/election.md'), 'utf8');
const own = parseLesson(markdown);
if (!own.ok) throw new Error('the sample lesson cannot be parsed');
const storage = {
  ...(await withSite(folder, (page, site) => browserStorage(page, site, markdown))),
  ownLink: packLesson(`#/lesson/own-k3x9a0qz/${own.lesson.steps[1]!.id}`, markdown),
  ownRecord: lmsRecords(checkout, { ...own.lesson, id: 'own-k3x9a0qz' })[0],
};
writeJson(join(fixtures, 'storage.json'), storage);
writeCompressed(join(fixtures, 'lesson-files.json.br'), lessonFiles(folder));
writeCompressed(join(fixtures, 'built-demos.json.br'), checkout.demos);
writeCompressed(join(fixtures, 'lecture-files.json.br'), readyMadeLectureFiles(folder));

writeList(join(fixtures, 'lectures.json'), lectureFiles(checkout, folder));
writeList(join(fixtures, 'practice.json'), practiceProblems(checkout));
writeList(join(fixtures, 'setup-links.json'), setupLinks(checkout));
writeList(join(fixtures, 'fault-links.json'), faultLinks(checkout));
writeJson(join(fixtures, 'class-journal.json'), await classJournal(checkout));
writeJson(join(fixtures, 'teaching.json'), await withSite(folder, teachingStorage));
writeJson(join(fixtures, 'own-slides.json'), await withSite(folder, ownSlides));
writeJson(join(fixtures, 'exercise-code.json'), await withSite(folder, exerciseCode));
