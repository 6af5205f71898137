/** Finds the one file to test among all that a student handed in. */
import { basename } from '../../../node/files/paths.ts';
import { isArchiveName } from '../../../course/lecture/archive.ts';
import { declaredIn, MOST_BYTES, sourceIn } from './exercise-file.ts';
import type { Item } from './items.ts';
import {
  ARCHIVE_LIMITS,
  type ArchiveOpener,
  megabytes,
  type SubmittedFile,
  Unusable,
} from './submitted-files.ts';
import { isScript } from '../../../node/files/folders.ts';

export type FoundCode = { readonly file?: string } & (
  | { readonly source: string }
  | { readonly problem: string }
);

/** A report or an online text may quote the code, with its declaration. */
const DOCUMENT = /\.(pdf|html?|md|tex|rtf|docx?|odt|png|jpe?g)$/i;

const OTHER_ARCHIVE = /\.(zip|7z|rar|tar|t?gz|bz2|xz)$/i;

/** Tables, metadata and notes. A student may save code as .txt, so there the declaration decides. */
const DATA = /\.(txt|csv|tsv|xlsx?|ods|pptx?|ya?ml|json|xml|log)$/i;

/** The exercises that an item's files name. Archives are not opened. */
export function declarationsIn(item: Item): readonly string[] {
  try {
    const files = item.files().filter(({ name, size }) => size <= MOST_BYTES && !DOCUMENT.test(name));
    return withinLimit(files).flatMap((file) => declaredIn(file.bytes()) ?? []);
  } catch (error) {
    if (error instanceof Unusable) return [];
    throw error;
  }
}

export const holdsExercise = (item: Item, exercise: string): boolean =>
  isArchiveName(item.name) || declarationsIn(item).includes(exercise);

/** Whether it could be a student's work, and is not just a report, a receipt or a table. */
export const mayHoldCode = (item: Item): boolean =>
  item.isFolder ||
  !(DOCUMENT.test(item.name) || DATA.test(item.name)) ||
  /\.[jt]s\.txt$/i.test(item.name) ||
  (/\.txt$/i.test(item.name) && declarationsIn(item).length > 0);

interface CodeCandidate {
  readonly file: SubmittedFile;
  readonly declared?: string | undefined;
  readonly code: FoundCode;
}

function withinLimit(files: readonly SubmittedFile[]): readonly SubmittedFile[] {
  const total = files.reduce((sum, { size }) => sum + size, 0);
  if (total <= ARCHIVE_LIMITS.student) return files;
  throw new Unusable(
    `The submission has ${megabytes(total)} to search, and the limit is ${megabytes(ARCHIVE_LIMITS.student)}. Check its code alone.`,
  );
}

function inspect(file: SubmittedFile, exercise: string): CodeCandidate {
  const name = basename(file.name);
  const refused = (problem: string, declared?: string): CodeCandidate => ({
    file,
    declared,
    code: { problem },
  });
  if (OTHER_ARCHIVE.test(name))
    return refused(`${name} is an archive that was not opened. Unpack it into a folder.`);
  try {
    const bytes = file.size > MOST_BYTES ? new Uint8Array() : file.bytes();
    const declared = declaredIn(bytes);
    if (declared === undefined && !isScript(name)) return refused(`${name} is not a .ts or .js file.`);
    if ((declared ?? exercise) !== exercise) return refused(`${name} belongs to the exercise "${declared}".`);
    const read = sourceIn(name, file.size, bytes);
    return read.ok ? { file, declared, code: { source: read.text } } : refused(read.why, declared);
  } catch (error) {
    if (error instanceof Unusable) return refused(error.message);
    throw error;
  }
}

function candidatesAmong(files: readonly SubmittedFile[], exercise: string): readonly CodeCandidate[] {
  const possible = files.filter(({ name }) => !DOCUMENT.test(name));
  withinLimit(possible.filter(({ size }) => size <= MOST_BYTES));
  return possible.map((file) => inspect(file, exercise));
}

const namesOf = (files: readonly SubmittedFile[]): string =>
  [...files.slice(0, 3).map(({ name }) => name), ...(files.length > 3 ? ['…'] : [])].join(', ');

/** Throws an `Unusable` if there is no one file to name. A student's archives are opened, but not those within them. */
export function findCode(files: readonly SubmittedFile[], exercise: string, open: ArchiveOpener): FoundCode {
  const namesExercise = ({ declared }: CodeCandidate): boolean => declared === exercise;
  const loose = candidatesAmong(
    files.filter(({ name }) => !isArchiveName(name)),
    exercise,
  );
  const archives = loose.some(namesExercise) ? [] : files.filter(({ name }) => isArchiveName(name));
  const all = [...loose, ...candidatesAmong(withinLimit(archives).flatMap(open), exercise)];
  const scripts = all.filter(({ file }) => isScript(file.name));
  const best = [
    scripts.filter(namesExercise),
    all.filter(namesExercise),
    scripts.filter(({ file }) => basename(file.name).toLowerCase().startsWith(`${exercise}.`)),
    scripts,
    all.length === 1 ? all : [],
  ].find((some) => some.length > 0);
  if (!best)
    throw new Unusable(
      `The submission has no .ts or .js file${files.length > 0 ? ` (${namesOf(files)})` : ''}.`,
    );
  // Identical copies leave no doubt.
  if (new Set(best.map(({ code }) => ('source' in code ? code.source : code))).size > 1)
    throw new Unusable(
      `${best.length} files could be the submission (${namesOf(best.map(({ file }) => file))}). Check the right one alone.`,
    );
  return { file: best[0]!.file.path, ...best[0]!.code };
}
