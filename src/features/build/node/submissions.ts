/** Finds the classes at the paths that the command was given, and the code of each student in them. */
import { realpathSync, statSync } from 'node:fs';
import { join, native } from '../../../node/files/paths.ts';
import { isArchiveName } from '../../../course/lecture/archive.ts';
import { InputError } from '../../../node/command.ts';
import { printable } from '../../../node/printable.ts';
import { findCode, type FoundCode, holdsExercise, mayHoldCode } from './find-code.ts';
import { type Item, itemOnDisk, itemsAmong, itemsInFolder } from './items.ts';
import { canvas } from './lms/canvas.ts';
import { type Decision, decide, divide, mayBeOnlyUpload, plain, SYSTEM_IDS } from './lms/divide.ts';
import type { ExportSystem, Owner, StudentUploads } from './lms/system.ts';
import {
  ARCHIVE_LIMITS,
  type ArchiveOpener,
  archiveOpener,
  megabytes,
  submittedFile,
  Unusable,
} from './submitted-files.ts';

export type SubmittedCode = FoundCode & {
  /** The file or folder that holds the code. */
  readonly name: string;
  readonly owner?: Owner | undefined;
  readonly notes: readonly string[];
};

/** How a folder or an archive was read. */
export interface Source {
  /** Null for the files that were named one by one. */
  readonly path: string | null;
  readonly system: ExportSystem;
  readonly leftOut: readonly string[];
  /** Why the reading may merge or invent students, as clauses. */
  readonly doubts: readonly string[];
}

interface Search {
  readonly exercise: string;
  readonly open: ArchiveOpener;
  /** The system that the user has named. */
  readonly chosen: ExportSystem | undefined;
}

interface Level {
  readonly items: readonly Item[];
  readonly decision: Decision;
  /** The documents beside the folders and archives that wrap it. */
  readonly outside: readonly Item[];
}

/** Re-packing adds a folder or an archive each time. */
const MOST_WRAPPERS = 5;

const refusal = (where: string, reason: string, remedy: string): InputError =>
  new InputError(printable(`nothing was tested, because in ${where}, ${reason}; ${remedy}`));

const levelOf = (items: readonly Item[], { chosen }: Search): Level => ({
  items,
  decision: decide(items, chosen),
  outside: [],
});

const isExport = ({ decision }: Level): boolean => decision.system !== plain;

/** The level within a folder or an archive. Undefined if it cannot be opened, which its own row then says. */
function levelIn(item: Item, search: Search, limit: number): Level | undefined {
  try {
    if (item.isFolder) return levelOf(item.children(), search);
    const [file] = isArchiveName(item.name) ? item.files() : [];
    return file && file.size <= limit ? levelOf(itemsAmong(search.open(file)), search) : undefined;
  } catch (error) {
    if (error instanceof Unusable) return undefined;
    throw error;
  }
}

function onlyItemOf({ items }: Level): Item | undefined {
  const [first, second] = items.filter(mayHoldCode);
  return second ? undefined : first;
}

/** Goes down through the folders and archives that hold nothing else, until it finds an export. */
function levelsFrom(top: Level, search: Search): readonly Level[] {
  const levels = [top];
  while (!isExport(levels.at(-1)!) && levels.length <= MOST_WRAPPERS) {
    const outer = levels.at(-1)!;
    const only = onlyItemOf(outer);
    const inner = only && levelIn(only, search, ARCHIVE_LIMITS.export);
    if (!inner) break;
    levels.push({ ...inner, outside: [...outer.outside, ...outer.items.filter((item) => item !== only)] });
  }
  return levels;
}

/** In a student's own folder, one name may look like a system's by chance. */
const isOneStudent = ({ items, decision: { submissions, claimed, hasRecords } }: Level): boolean =>
  !hasRecords &&
  submissions.length === 1 &&
  items.some((item) => mayHoldCode(item) && !claimed.includes(item));

/** The level at which the students are. */
function classAmong(where: string, levels: readonly Level[], isArchive: boolean, search: Search): Level {
  const [top, deepest] = [levels[0]!, levels.at(-1)!];
  if (isExport(deepest) && (deepest === top || !isOneStudent(deepest))) return deepest;
  // Someone who packs a folder of submissions gets an archive with that one folder in it.
  const isWrapped =
    isArchive && onlyItemOf(top)?.isFolder && !top.items.some((item) => mayBeOnlyUpload(item, top.items));
  const level = isWrapped ? levels[1]! : top;
  const [first, second] =
    level === deepest || search.chosen
      ? []
      : deepest.items.filter((item) => holdsExercise(item, search.exercise));
  const doubting = (doubt: string | undefined): Level => ({
    ...level,
    decision: { ...level.decision, doubt },
  });
  if (!second) return doubting(level.decision.doubt ?? deepest.decision.doubt);
  const item = onlyItemOf(level)!;
  const doubt = `${item.name} is the only submission, but ${first!.name} and ${second.name} in it may be two students`;
  if ('problem' in codeOf({ label: item.label, uploads: [{ item }], notes: [] }, search))
    throw refusal(
      where,
      doubt,
      'name the folder that holds them, or add --from plain if they are one student’s',
    );
  return doubting(doubt);
}

function itemsInArchive(path: string, open: ArchiveOpener): readonly Item[] {
  const archive = { ...submittedFile(realpathSync(path), path), path };
  if (archive.size > ARCHIVE_LIMITS.export)
    throw new Unusable(
      `${path} has ${megabytes(archive.size)}, and the limit is ${megabytes(ARCHIVE_LIMITS.export)}. Unpack it into a folder.`,
    );
  return itemsAmong(open(archive));
}

/** The class at a path. Undefined if the path is one student's file. */
function classAt(path: string, isOnlyPath: boolean, search: Search): Level | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new InputError(`there is no ${path}`);
  if (stats.isDirectory())
    return classAmong(path, levelsFrom(levelOf(itemsInFolder(path), search), search), false, search);
  if (!isArchiveName(path)) return undefined;
  try {
    const mayBePlain = isOnlyPath && !isExport(levelOf([itemOnDisk(path, path)], search));
    const top = levelOf(itemsInArchive(path, search.open), search);
    if (mayBePlain) return classAmong(path, levelsFrom(top, search), true, search);
    return levelsFrom(top, search).find(isExport);
  } catch (error) {
    if (!(error instanceof Unusable)) throw error;
    if (isOnlyPath) throw new InputError(printable(error.message));
    return undefined;
  }
}

/**
 * Why the reading may be wrong. Throws if an export contradicts itself, or counts as one student. Names alone prove neither,
 * and a folder that was graded correctly before there was `--from` must not need it.
 */
function doubtsAbout(where: string, { items, decision }: Level, search: Search): readonly string[] {
  const { chosen } = search;
  if (chosen && chosen !== decision.system)
    throw refusal(
      where,
      `no file is named as in ${chosen.name}`,
      'leave out --from, or choose another system',
    );
  if (decision.doubt && decision.hasRecords)
    throw refusal(
      where,
      decision.doubt,
      `correct the files, or say where they are from with --from ${SYSTEM_IDS}`,
    );
  const claimed = new Set(decision.claimed);
  const doubts = decision.doubt ? [decision.doubt] : [];
  for (const item of chosen ? [] : items.filter((one) => !claimed.has(one))) {
    const inner = levelIn(item, search, ARCHIVE_LIMITS.student)?.decision;
    if (!inner || inner.submissions.length < 2) continue;
    // One student's `lab_1_1_raft.ts` and `lab_2_1_util.ts` look like a class in Canvas.
    if (!inner.hasRecords && (inner.system === canvas || inner.doubt))
      doubts.push(`${item.name} may not be one student, but an export from ${inner.system.name}`);
    else
      throw refusal(
        where,
        `${item.name} is not one student, but an export from ${inner.system.name}`,
        `name it on the command line, or move it away, or add --from ${decision.system.id}`,
      );
  }
  return doubts;
}

function codeOf({ label, owner, uploads, notes }: StudentUploads, { exercise, open }: Search): SubmittedCode {
  try {
    const files = uploads.map(({ item, uploaded }) =>
      item.files().map((file) => (item.isFolder ? file : { ...file, name: uploaded ?? file.name })),
    );
    const code = findCode(files.flat(), exercise, open);
    const holder = files.findIndex((own) => own.some(({ path }) => `${code.file}/`.startsWith(`${path}/`)));
    return { name: uploads[holder]!.item.label, owner, notes, ...code };
  } catch (error) {
    if (error instanceof Unusable) return { name: label, owner, notes, problem: error.message };
    throw error;
  }
}

export function submissionsIn(
  paths: readonly string[],
  exercise: string,
  chosen?: ExportSystem,
): { readonly sources: readonly Source[]; readonly submissions: readonly SubmittedCode[] } {
  const search = { exercise, open: archiveOpener(), chosen };
  const found = paths.map((path) => ({ path, level: classAt(path, paths.length === 1, search) }));
  const loose = found.filter(({ level }) => !level).map(({ path }) => itemOnDisk(path, path));
  // Two exports may hold two attempts of one student, so each is divided by itself.
  const classes = [
    ...found.flatMap(({ path, level }) => (level ? [{ path, level }] : [])),
    ...(loose.length > 0 ? [{ path: null, level: levelOf(loose, search) }] : []),
  ].map(({ path, level }) => {
    const doubts = doubtsAbout(path ?? 'the named files', level, search);
    const { submissions, leftOut } = divide(level.items, level.decision);
    return {
      path,
      system: level.decision.system,
      doubts,
      submissions,
      leftOut: [...level.outside, ...leftOut],
    };
  });
  const count = classes.reduce((sum, { submissions }) => sum + submissions.length, 0);
  if (paths.some(isArchiveName) && count > ARCHIVE_LIMITS.submissions)
    throw new InputError(
      `there are ${count} submissions, and the limit for archives is ${ARCHIVE_LIMITS.submissions}; unpack them into a folder`,
    );
  const rows = classes.flatMap(({ path, submissions }) =>
    submissions
      .toSorted((a, b) => (path === null ? 0 : a.label.localeCompare(b.label, 'en', { numeric: true })))
      .map((one) => {
        const code = codeOf(one, search);
        const name = path !== null && paths.length > 1 ? native(join(path, code.name)) : code.name;
        return { place: paths.indexOf(path ?? one.label), code: { ...code, name } };
      }),
  );
  return {
    sources: classes.map(({ path, system, leftOut, doubts }) => ({
      path,
      system,
      doubts,
      leftOut: leftOut.map(({ label }) => label),
    })),
    submissions: rows.toSorted((a, b) => a.place - b.place).map(({ code }) => code),
  };
}
