/** Lists the files that were handed in, on disk or in archives. Archives are unpacked in memory, and only on demand. */
import { lstatSync, readFileSync } from 'node:fs';
import { basename } from '../../../node/files/paths.ts';
import { MOST_ENTRIES, zipEntries } from '../../../course/lecture/zip.ts';
import { InputError } from '../../../node/command.ts';

/** docs/reference/grading.md states them. Sizes are in bytes. */
export const ARCHIVE_LIMITS = {
  export: 1e9,
  submissions: 2_000,
  /** The archives of one student, and again the files in them that could be the code. */
  student: 50e6,
  /** Gradescope's list of submitters, which also holds the autograder's output. */
  metadata: 200e6,
  /** All that is unpacked for one class. */
  unpacked: 2e9,
} as const;

export interface SubmittedFile {
  /** Within an archive, it continues the path of the archive. */
  readonly path: string;
  /** Its path within the submission or the archive. */
  readonly name: string;
  readonly size: number;
  /** Throws an `Unusable` if the file cannot be read. */
  readonly bytes: () => Uint8Array;
}

/** Why one submission cannot be tested. The others go on. */
export class Unusable extends Error {}

export const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6).toLocaleString('en')} MB`;

export function submittedFile(path: string, name: string): SubmittedFile {
  const stats = lstatSync(path);
  return {
    path,
    name,
    size: stats.size,
    bytes() {
      // A link could lead to another student's file, or to the lecturer's.
      if (!stats.isFile()) throw new Unusable(`${basename(path)} is a link or a device, not a file.`);
      try {
        return readFileSync(path);
      } catch {
        throw new Unusable(`${basename(path)} could not be read. Check its permissions.`);
      }
    },
  };
}

/** Hidden files and installed packages, which `filesIn` leaves out of a folder too. In Moodle, `. Ada` is a student. */
const LEFT_OUT = /(^|\/)(\.(?![^/]*_assignsubmission_)|node_modules\/)/;

export type ArchiveOpener = (archive: SubmittedFile) => readonly SubmittedFile[];

/** All archives of one opener share the limit on what is unpacked. */
export function archiveOpener(limit: number = ARCHIVE_LIMITS.unpacked): ArchiveOpener {
  let unpacked = 0;
  const orUnusable = <T>(read: () => T, problem: string): T => {
    try {
      return read();
    } catch {
      throw new Unusable(`${problem}. Unpack it into a folder, or get a new copy.`);
    }
  };
  return (archive) => {
    const [packed, label] = [archive.bytes(), basename(archive.name)];
    return orUnusable(
      () => zipEntries(packed),
      `${label} is not a complete ZIP archive, or has more than ${MOST_ENTRIES.toLocaleString('en')} entries`,
    )
      .map(({ name, size, bytes }) => ({
        path: `${archive.path}/${name}`,
        name: name.replace(/^(\.{0,2}\/)+/, ''),
        size,
        bytes() {
          unpacked += size;
          if (unpacked > limit)
            throw new InputError(
              `the submissions unpack to more than ${megabytes(limit)}; check them in parts`,
            );
          return orUnusable(
            bytes,
            `${basename(name)} in ${label} is damaged, encrypted or compressed in an unusual way`,
          );
        },
      }))
      .filter(({ name }) => !LEFT_OUT.test(name));
  };
}
