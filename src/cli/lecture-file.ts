/** Checks a lecture on disk for `parley check`, and prints the result. */
import { dirname } from '../node/files/paths.ts';
import { messageOf } from '../engine/words.ts';
import {
  isArchiveName,
  isDeckName,
  isPageName,
  unpackLectureFile,
  writeArchive,
} from '../course/lecture/archive.ts';
import { fileNamed, withDecksRenamed } from '../course/lecture/deck-files.ts';
import { isLectureText } from '../course/lecture/detect.ts';
import type { Lecture } from '../course/lecture/lecture.ts';
import { writeLecture } from '../course/lecture/write.ts';
import type { Decoded } from '../course/lesson/files/decode.ts';
import { type LessonFile, readLessonFile } from '../course/lesson/files/file.ts';
import { unattachedImages } from '../course/lesson/files/image-data.ts';
import { type CheckedImage, imageFromBytes } from '../course/lesson/files/image.ts';
import { textEnclosed } from '../playback/links/embedded-source.ts';
import { problemLine } from '../course/lesson/problem.ts';
import { checkLecture } from './check-lecture.ts';
import { type Course, pack } from './check-lesson.ts';
import { printResult, type Totals } from '../node/totals.ts';
import { type Arguments, EXIT } from '../node/command.ts';
import { type DeckFile, type DeckOpener, decksAmong, decksBeside } from './deck-file.ts';
import { embedImages, fileOnDisk, holdsLesson, openLesson } from './lesson-file.ts';
import { outlineOf } from '../stored/editions/step-outline.ts';
import { builtInLessons } from './package-files.ts';
import { isLessonFile, projectFilesAround } from './project/sources.ts';
import { restoreLessonFile } from '../stored/lessons/restore-lesson.ts';

export interface LectureSource {
  /** The path for messages. Within an archive, it continues that of the archive. */
  readonly name: string;
  /** With its images embedded. */
  readonly text: string;
  readonly openDeck: DeckOpener;
}

/** The lectures in a file, or the reason why an archive cannot be read. */
export type LecturesInFile = readonly LectureSource[] | string;

async function openUnpacked(file: LessonFile, files: readonly LessonFile[]): Promise<Decoded> {
  const read = await readLessonFile(file, textEnclosed, 'lecture');
  if (!read.ok) return read;
  const images = new Map<string, CheckedImage>();
  for (const path of unattachedImages(read.text)) {
    const image = fileNamed(path, file.name, files);
    if (image) images.set(path, imageFromBytes(new Uint8Array(await image.arrayBuffer())));
  }
  return embedImages(read.text, file.name, (path) => images.get(path));
}

async function lecturesIn(path: string): Promise<LecturesInFile> {
  const files =
    (isArchiveName(path) && !(await holdsLesson(path))) || isPageName(path)
      ? await unpackLectureFile(fileOnDisk(path)).catch(messageOf)
      : undefined;
  if (typeof files === 'string') return files;
  if (!files) {
    const opened = await openLesson(path);
    return opened.ok && isLectureText(opened.text)
      ? [{ name: path, text: opened.text, openDeck: decksBeside(path) }]
      : [];
  }
  const lectures: LectureSource[] = [];
  const reasons = [
    `There is no lecture in ${path}. A lecture is a .md file that starts with the three lines ---, lecture: 1 and ---.`,
  ];
  for (const file of files.filter(({ name }) => !isDeckName(name))) {
    const opened = await openUnpacked(file, files);
    if (!opened.ok) reasons.push(opened.why);
    else if (isLectureText(opened.text))
      lectures.push({ name: file.name, text: opened.text, openDeck: decksAmong(file.name, files) });
  }
  return lectures.length > 0 ? lectures : reasons.join('\n');
}

/** Reads the lectures and archives among these files. */
export async function lecturesAmong(files: readonly string[]): Promise<ReadonlyMap<string, LecturesInFile>> {
  const lectures = new Map<string, LecturesInFile>();
  for (const file of files) {
    const found = await lecturesIn(file);
    if (found.length > 0) lectures.set(file, found);
  }
  return lectures;
}

/** The lecture with the names that its decks get from their content. */
export const withContentNames = (lecture: Lecture, decks: ReadonlyMap<string, DeckFile>): Lecture =>
  withDecksRenamed(lecture, new Map([...decks].map(([written, { name }]) => [written, name])));

function packLecture(
  text: string,
  lecture: Lecture,
  decks: ReadonlyMap<string, DeckFile>,
  file: string,
): number {
  if (isArchiveName(file)) {
    const files = new Map([...decks.values()].map(({ name, bytes }) => [name, bytes]));
    return pack(
      writeArchive(`${lecture.id}.md`, writeLecture(withContentNames(lecture, decks)), files),
      file,
    );
  }
  if (decks.size === 0) return pack(text, file);
  console.error(`${file} cannot hold the lecture's slides: choose a name that ends in .zip`);
  return EXIT.invalid;
}

/** Returns the exit code. The lecture may use the course, its project's lessons and those checked before it. */
async function checkLectureSource(
  { name, text, openDeck }: LectureSource,
  args: Arguments,
  totals: Totals,
  course?: Course,
): Promise<number> {
  const known = new Map(course?.lessons() ?? builtInLessons());
  for (const file of projectFilesAround(dirname(name)).filter(isLessonFile)) {
    const opened = await openLesson(file);
    const parsed = opened.ok ? await restoreLessonFile(opened.text) : undefined;
    if (parsed?.ok) known.set(parsed.lesson.id, () => outlineOf(parsed.lesson));
  }
  for (const lesson of totals.lessons) known.set(lesson.id, () => outlineOf(lesson));
  const { lecture, decks, problems, warnings, summary, exitCode } = await checkLecture(text, known, openDeck);
  for (const warning of warnings) console.log(`${problemLine(name, warning)}   (only a warning)`);
  for (const problem of problems) console.log(problemLine(name, problem));
  const isOk = exitCode === EXIT.ok;
  if (lecture) printResult(totals, isOk ? 'ok' : 'failed', `${lecture.id}  ${summary}`);
  else printResult(totals, 'unreadable', name);
  const packTo = args.last('pack');
  return lecture && isOk && packTo !== undefined ? packLecture(text, lecture, decks, packTo) : exitCode;
}

/** Returns the exit code. */
export async function checkLectureFile(
  [file, lectures]: readonly [string, LecturesInFile],
  args: Arguments,
  totals: Totals,
  course?: Course,
): Promise<number> {
  if (typeof lectures === 'string') {
    console.log(lectures);
    printResult(totals, 'unreadable', file);
    return EXIT.invalid;
  }
  const exitCodes: number[] = [];
  for (const source of lectures) exitCodes.push(await checkLectureSource(source, args, totals, course));
  return Math.max(...exitCodes);
}
