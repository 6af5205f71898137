/** Divides a folder, or the archive that a learning management system exports, into one submission for each student. */
import { lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { isArchiveName } from '../../../course/lecture/archive.ts';
import { InputError } from '../command.ts';
import { printable } from '../printable.ts';
import { filesIn, isScript } from '../project/sources.ts';
import { findCode, type FoundCode } from './find-code.ts';
import { type FileOwner, ownerOf } from './lms-names.ts';
import {
  ARCHIVE_LIMITS,
  type ArchiveOpener,
  archiveOpener,
  megabytes,
  type SubmittedFile,
  submittedFile,
  Unusable,
} from './submitted-files.ts';

export type SubmittedCode = FoundCode & {
  /** The file or folder that holds the code. */
  readonly name: string;
  readonly owner?: FileOwner | undefined;
};

/** A file or folder at the top of the class's folder or archive. */
interface Item {
  readonly name: string;
  readonly owner: FileOwner | undefined;
  readonly files: () => readonly SubmittedFile[];
}

/** What lies beside the submissions: hidden files, what archivers add, and tables of results. */
const NOT_A_SUBMISSION = /^(\.|(__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$)|\.csv$/i;

function grouped<T, K>(values: readonly T[], keyOf: (value: T) => K): ReadonlyMap<K, readonly T[]> {
  const groups = new Map<K, T[]>();
  for (const value of values) {
    const key = keyOf(value);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(value);
  }
  return groups;
}

function itemOnDisk(name: string, path: string): Item {
  const owner = ownerOf(basename(path));
  const files = (): readonly SubmittedFile[] => {
    try {
      return lstatSync(path).isDirectory()
        ? filesIn(path).map((file) => submittedFile(file, relative(path, file)))
        : [submittedFile(path, owner?.uploaded ?? basename(path))];
    } catch {
      throw new Unusable('It could not be read. Check its name and its permissions.');
    }
  };
  return { name, owner, files };
}

/** Someone who packs a folder of submissions gets an archive with that one folder in it. */
function itemsAmong(files: readonly SubmittedFile[], mayBeWrapped = true): readonly Item[] {
  const items = [...grouped(files, ({ name }) => name.split('/', 1)[0]!)].map(([name, own]) => {
    const owner = ownerOf(name);
    const renamed = own.map((file) => ({
      ...file,
      name: file.name.slice(name.length + 1) || (owner?.uploaded ?? name),
    }));
    return { name, owner, files: () => renamed };
  });
  return mayBeWrapped && items.length === 1 && !items[0]!.owner
    ? itemsAmong(items[0]!.files(), false)
    : items;
}

function itemsInArchive(path: string, open: ArchiveOpener): readonly Item[] {
  const archive = { ...submittedFile(realpathSync(path), path), path };
  if (archive.size > ARCHIVE_LIMITS.export)
    throw new Unusable(
      `${path} has ${megabytes(archive.size)}, and the limit is ${megabytes(ARCHIVE_LIMITS.export)}. Unpack it into a folder.`,
    );
  return itemsAmong(open(archive));
}

/** The items of the class at a path. Undefined if the path is one student's file. */
function classAt(path: string, isOnlyPath: boolean, open: ArchiveOpener): readonly Item[] | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new InputError(`there is no ${path}`);
  if (stats.isDirectory()) return readdirSync(path).map((name) => itemOnDisk(name, join(path, name)));
  if (!isArchiveName(path)) return undefined;
  try {
    const items = itemsInArchive(path, open);
    const isClass = items.some(({ owner }) => owner) || (isOnlyPath && !ownerOf(basename(path)));
    return isClass ? items : undefined;
  } catch (error) {
    if (!(error instanceof Unusable)) throw error;
    if (isOnlyPath) throw new InputError(printable(error.message));
    return undefined;
  }
}

function byStudent(items: readonly Item[]): readonly (readonly Item[])[] {
  const groups = [
    ...grouped(items, (item) => (item.owner ? `${item.owner.student}/${item.owner.id}` : item)).values(),
  ];
  // lab_2_2026_ada.ts and lab_2_2026_ben.ts only look like the files of one student in Canvas.
  const owned = groups.filter(([first]) => first!.owner);
  const codeOrFolders = owned
    .flat()
    .filter(({ name, owner }) => owner?.system === 'Canvas' && (isScript(name) || !name.includes('.')));
  const isCommonPrefix = owned.length === 1 && codeOrFolders.length > 1;
  return isCommonPrefix ? items.map((item) => [{ ...item, owner: undefined }]) : groups;
}

function submissionOf(items: readonly Item[], exercise: string, open: ArchiveOpener): SubmittedCode {
  const { name, owner } = items[0]!;
  try {
    const files = items.map((item) => item.files());
    const code = findCode(files.flat(), exercise, open);
    const holder = files.findIndex((own) => own.some(({ path }) => `${code.file}/`.startsWith(`${path}/`)));
    return { name: items[holder]!.name, owner, ...code };
  } catch (error) {
    if (error instanceof Unusable) return { name, owner, problem: error.message };
    throw error;
  }
}

export function submissionsIn(paths: readonly string[], exercise: string): readonly SubmittedCode[] {
  const open = archiveOpener();
  const classes = paths.map((path) =>
    classAt(path, paths.length === 1, open)
      ?.filter(({ name, owner }) => !NOT_A_SUBMISSION.test(name) || (owner && !name.startsWith('._')))
      .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
      .map((item) => (paths.length > 1 ? { ...item, name: join(path, item.name) } : item)),
  );
  // Two exports may hold two attempts of one student, so each is divided by itself.
  const single = byStudent(paths.filter((_, i) => !classes[i]).map((path) => itemOnDisk(path, path)));
  const students = paths.flatMap((path, i) =>
    classes[i] ? byStudent(classes[i]) : single.filter(([first]) => first!.name === path),
  );
  if (paths.some(isArchiveName) && students.length > ARCHIVE_LIMITS.submissions)
    throw new InputError(
      `there are ${students.length} submissions, and the limit for archives is ${ARCHIVE_LIMITS.submissions}; unpack them into a folder`,
    );
  return students.map((items) => submissionOf(items, exercise, open));
}
