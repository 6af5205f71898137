/** Reads the lecture of `parley class LECTURE`. */
import { existsSync } from 'node:fs';
import { dirname, resolve } from '../../node/files/paths.ts';
import { writeArchive } from '../../course/lecture/archive.ts';
import { writeLecture } from '../../course/lecture/write.ts';
import { readLessonFile } from '../../course/lesson/files/file.ts';
import { problemLine } from '../../course/lesson/problem.ts';
import { textEnclosed } from '../../playback/links/embedded-source.ts';
import { checkLecture, type KnownLessons } from '../check-lecture.ts';
import { InputError } from '../../node/command.ts';
import { type LectureSource, lecturesAmong, withContentNames } from '../lecture-file.ts';
import { embedImages, fileOnDisk } from '../lesson-file.ts';
import { printable } from '../../node/printable.ts';
import { projectRootOf } from '../../node/files/folders.ts';

export interface OpenedLecture {
  /** Its title and length. */
  readonly summary: string;
  /** The lecture with its notes, lessons and decks. */
  readonly archive: Uint8Array;
  readonly warnings: readonly string[];
}

const SLIDES = /\.(pdf|pptx?|key|odp)$/i;

async function whyNoLecture(file: string): Promise<string> {
  if (SLIDES.test(file))
    return `${file} holds slides, not a lecture. Run parley class without it, and import the slides as a PDF under Teach.`;
  const read = await readLessonFile(fileOnDisk(file), textEnclosed, 'lecture');
  const whole = read.ok ? embedImages(read.text, file) : read;
  return whole.ok
    ? `${file} is not a lecture, which starts with the three lines ---, lecture: 1 and ---. If it is a lesson, put it in a folder of its own and name that folder.`
    : whole.why;
}

/** Some browsers unpack a download. Naming the resulting folder would publish its PDFs and drop the notes. */
function whyMissing(file: string): string {
  const folder = file.replace(/\.zip$/i, '');
  return `there is no file ${resolve(file)}; ${existsSync(folder) ? `if it was unpacked, name the .md file in ${folder}` : 'move the lecture there, or give its full path'}`;
}

async function onlyLectureIn(file: string): Promise<LectureSource> {
  if (!existsSync(file)) throw new InputError(whyMissing(file));
  const found = (await lecturesAmong([file])).get(file) ?? (await whyNoLecture(file));
  if (typeof found === 'string') throw new InputError(found);
  if (found.length > 1)
    throw new InputError(`${file} holds ${found.length} lectures; unpack it, and name one of them`);
  return found[0]!;
}

/** An error in one item is only a warning, as in the builder, because the class may be about to start. */
export async function openLecture(file: string, known: KnownLessons): Promise<OpenedLecture> {
  const { name, text, openDeck } = await onlyLectureIn(file);
  const { lecture, decks, problems, warnings, summary } = await checkLecture(text, known, openDeck);
  const lines = [...problems, ...warnings].map((problem) => printable(problemLine(name, problem)));
  if (!lecture?.items.length) throw new InputError(lines.join('\n'));
  const project = projectRootOf(dirname(file));
  if (problems.length > 0 && project !== undefined)
    lines.push(`to use its project's lessons and protocols, name the folder too: ${project}`);
  return {
    summary: `“${printable(lecture.title)}” (${summary})`,
    archive: writeArchive(
      'lecture.md',
      writeLecture(withContentNames(lecture, decks)),
      new Map([...decks.values()].map((deck) => [deck.name, deck.bytes])),
    ),
    warnings: lines,
  };
}
