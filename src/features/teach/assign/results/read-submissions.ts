/** Reads results files, loose or in ZIP archives. A bad file never affects the others. */
import { isSystemEntry, zipEntries } from '../../../../course/lecture/zip.ts';
import type { LessonFile } from '../../../../course/lesson/files/file.ts';
import { megabytes } from '../../../../course/lesson/limits.ts';
import { notResults, readResults, type StudentResults } from '../../../../stored/grades/results-file.ts';

const MAX_FILE_BYTES = 2_000_000;
/** These apply to an archive together with the archives inside it. */
const MAX_ARCHIVE_BYTES = 200_000_000;
const MAX_ARCHIVE_FILES = 5000;
/** A student's archive, inside the LMS's, inside one that the lecturer made. */
const MAX_DEPTH = 3;

export interface Submission {
  /** Includes the path within an archive, where an LMS puts the name of the student. */
  readonly file: string;
  readonly results: StudentResults;
}

export interface SubmissionBatch {
  readonly submissions: readonly Submission[];
  readonly errors: readonly string[];
}

interface Source extends Pick<LessonFile, 'name' | 'size'> {
  readonly bytes: () => Uint8Array | Promise<Uint8Array>;
}

const isArchive = (name: string): boolean => /\.zip$/i.test(name);
const limitOf = (name: string): number => (isArchive(name) ? MAX_ARCHIVE_BYTES : MAX_FILE_BYTES);

const entriesOf = (archive: Uint8Array, path: string): readonly Source[] =>
  zipEntries(archive).map((entry) => ({ ...entry, name: `${path}/${entry.name}` }));

async function* readSource(
  source: Source,
  used = { files: 0, bytes: 0 },
  depth = 0,
): AsyncGenerator<Submission | string> {
  const { name, size } = source;
  const unpack = 'Unpack it and add the .json files.';
  try {
    if (/\.(rar|7z|tar|t?gz)$/i.test(name)) yield `${name} is not in ZIP format. ${unpack}`;
    else if (size > limitOf(name))
      yield isArchive(name)
        ? `${name} exceeds the limit of ${megabytes(MAX_ARCHIVE_BYTES)}. ${unpack}`
        : `${notResults(name)} Such a file has at most ${megabytes(MAX_FILE_BYTES)}.`;
    else if (!isArchive(name)) {
      const results = readResults(await source.bytes(), name);
      yield typeof results === 'string' ? results : { file: name, results };
    } else if (depth === MAX_DEPTH) yield `${name} is inside too many other archives. ${unpack}`;
    else {
      const entries = entriesOf(await source.bytes(), name);
      const files = used.files + entries.length;
      const bytes = entries.reduce(
        (sum, one) => sum + (one.size > limitOf(one.name) ? 0 : one.size),
        used.bytes,
      );
      if (entries.length === 0) yield `${name} contains no files.`;
      else if (files > MAX_ARCHIVE_FILES || bytes > MAX_ARCHIVE_BYTES)
        yield `${name} exceeds the limit of ${MAX_ARCHIVE_FILES} files or ${megabytes(MAX_ARCHIVE_BYTES)} unpacked. ${unpack}`;
      else {
        Object.assign(used, { files, bytes });
        for (const entry of entries) yield* readSource(entry, used, depth + 1);
      }
    }
  } catch {
    yield isArchive(name) || depth > 0
      ? `${name} could not be unpacked: it is damaged or has a password. Download it again, or unpack it yourself.`
      : `${name} could not be read. If it is a folder, add the files in it, or a ZIP archive of it.`;
  }
}

/** Never rejects. */
export async function readSubmissions(files: readonly LessonFile[]): Promise<SubmissionBatch> {
  const submissions: Submission[] = [];
  const errors: string[] = [];
  for (const file of files.filter(({ name }) => !isSystemEntry(name))) {
    const bytes = async (): Promise<Uint8Array> => new Uint8Array(await file.arrayBuffer());
    for await (const read of readSource({ name: file.name, size: file.size, bytes })) {
      if (typeof read === 'string') errors.push(read);
      else submissions.push(read);
      // Keeps the page responsive during a large archive.
      if ((errors.length + submissions.length) % 20 === 0)
        await new Promise((resolve) => {
          setTimeout(resolve);
        });
    }
  }
  return { submissions, errors };
}
