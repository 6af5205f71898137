/** For generated classes in every system, the rows are the students, or else the command asks for `--from`. */
import { writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { join } from '../../../../node/files/paths.ts';
import { folderWith } from '../../../../../tools/testing/command-line.ts';
import { InputError } from '../../../../node/command.ts';
import { submissionsIn } from '../submissions.ts';
import { SYSTEMS } from './divide.ts';

type Files = readonly (readonly [name: string, content: string | Uint8Array])[];

const zip = (files: Files): Uint8Array =>
  zipSync(Object.fromEntries(files.map(([name, data]) => [name, Buffer.from(data)])), { level: 0 });

const codeOf = (author: number | string): string => `export const exercise = 'raft'; // ${author}`;

const students = fc.array(
  fc.record({
    name: fc.constantFrom(
      'Ada Byron',
      'Zoë 李',
      'Zoe\u0308',
      '. Sukarno',
      'Group_1',
      'Group_2',
      'lab_3',
      '1001',
      "O'Neil (Jo)",
    ),
    username: fc.constantFrom('', 's', 'a_b_', '3_'),
    // Students choose these, so they may look like any system's.
    file: fc.constantFrom<string>(
      'raft.ts',
      '1001_raft.js',
      'lab_2_3_raft-1.ts',
      'lab.zip',
      'raft.ts.txt',
      'Ada_71_assignsubmission_file_raft.ts',
      'Lab_ada_attempt_2026-01-01-00-00-00_raft.ts',
    ),
    others: fc.subarray(['report.pdf', 'notes.txt', 'util.js']),
    isLate: fc.boolean(),
    hasEarlierAttempt: fc.boolean(),
    joinsPrevious: fc.boolean(),
  }),
  { minLength: 1, maxLength: 5 },
);

const classes = fc.record({
  students,
  assignment: fc.constantFrom('Raft lab', 'lab_3', 'lab', 'hw_2026_1', 'Übung 2'),
  hasFolders: fc.boolean(),
  wrappers: fc.constantFrom([], ['Lab'], ['Downloads', 'lab_3'], ['export.zip']),
});

type Class = typeof classes extends fc.Arbitrary<infer C> ? C : never;
type Student = Class['students'][number];

const uploadsOf = ({ file, others }: Student, author: number | string): Files => [
  [file, file.endsWith('.zip') ? zip([['src/raft.ts', codeOf(author)]]) : codeOf(author)],
  ...others.map((name) => [name, 'Something else'] as const),
];

const prefixed = (prefix: string, files: Files): Files => files.map(([name, data]) => [prefix + name, data]);

/** The files of an export, and for each student the id and whose code must be tested. */
type Exporter = (one: Class) => {
  files: Files;
  rows: readonly (readonly [id: string | undefined, author: number])[];
};

const eachAlone =
  (
    idOf: (student: Student, i: number) => string | undefined,
    filesOf: (student: Student, i: number, one: Class) => Files,
  ): Exporter =>
  (one) => ({
    files: one.students.flatMap((student, i) => filesOf(student, i, one)),
    rows: one.students.map((student, i) => [idOf(student, i), i]),
  });

const EXPORTERS: Readonly<Record<string, Exporter>> = {
  moodle: eachAlone(
    (_, i) => `${70 + i}`,
    (student, i, { hasFolders }) =>
      prefixed(
        `${student.name.replaceAll('_', ' ')}_${70 + i}_assignsubmission_file${hasFolders ? '/' : '_'}`,
        uploadsOf(student, i),
      ),
  ),
  canvas: eachAlone(
    (_, i) => `${70 + i}`,
    (student, i) => {
      const name = student.name.toLowerCase().replace(/[^\p{L}\p{M}\d_]/gu, '');
      return uploadsOf(student, i).map(([file, data], k) => [
        `${name}${student.isLate ? '_LATE' : ''}_${70 + i}_${9000 + 10 * i + k}_${file}`,
        data,
      ]);
    },
  ),
  blackboard: eachAlone(
    ({ username }, i) => `${username}${1001 + i}`,
    (student, i, { assignment }) =>
      [...(student.hasEarlierAttempt ? ['09-30'] : []), '10-01'].flatMap((day): Files => {
        const username = `${student.username}${1001 + i}`;
        const attempt = `${assignment}_${username}_attempt_2026-${day}-12-00-00`;
        return [
          [`${attempt}.txt`, `Name: ${student.name} (${username})\nAssignment: ${assignment}\n`],
          ...prefixed(`${attempt}_`, uploadsOf(student, day === '10-01' ? i : 'earlier')),
        ];
      }),
  ),
  gradescope({ students: all }) {
    const authors = all.map((_, i) =>
      all.findLastIndex(({ joinsPrevious }, k) => k === 0 || (k <= i && !joinsPrevious)),
    );
    const groups = [...new Set(authors)];
    const metadata = groups.map((author) => [
      `submission_${100 + author}`,
      {
        ':submitters': all.flatMap(({ name }, i) =>
          authors[i] === author ? [{ ':name': name, ':sid': `0${i}` }] : [],
        ),
      },
    ]);
    return {
      files: [
        ['submission_metadata.yml', stringify(Object.fromEntries(metadata), { indentSeq: false })],
        ...groups.flatMap((author) =>
          prefixed(`submission_${100 + author}/`, uploadsOf(all[author]!, author)),
        ),
      ],
      rows: authors.map((author, i) => [`0${i}`, author]),
    };
  },
  plain: eachAlone(
    () => undefined,
    (student, i, { assignment, hasFolders }) => {
      const name = `${assignment}_${student.username}${1001 + i}`;
      if (hasFolders)
        return prefixed(`${name}/`, uploadsOf({ ...student, file: 'raft.ts', others: ['report.pdf'] }, i));
      return prefixed(
        `${name}_`,
        uploadsOf({ ...student, file: student.isLate ? 'raft.ts' : `v${i}.js`, others: ['report.pdf'] }, i),
      );
    },
  ),
};

const packed = (files: Files, wrappers: readonly string[]): Uint8Array =>
  zip([
    ...wrappers.reduceRight(
      (inner, name): Files => (name.endsWith('.zip') ? [[name, zip(inner)]] : prefixed(`${name}/`, inner)),
      files,
    ),
    ['__MACOSX/._raft.ts', ''],
    ['.DS_Store', ''],
  ]);

it.each(SYSTEMS)('finds exactly the students of a class from $id', (system) => {
  const path = join(folderWith(), 'class.zip');
  const isPlain = system.id === 'plain';
  let refused = 0;
  fc.assert(
    fc.property(classes, (one) => {
      const { files, rows } = EXPORTERS[system.id]!(one);
      writeFileSync(path, packed(files, one.wrappers));
      function found(): ReturnType<typeof submissionsIn> | undefined {
        try {
          const read = submissionsIn([path], 'raft');
          if (read.sources[0]!.doubts.length === 0) return read;
          refused += 1;
          return submissionsIn([path], 'raft', system);
        } catch (error) {
          if (!(error instanceof InputError && error.message.includes('--from'))) throw error;
          refused += 1;
          // The remedy works. Plain files in several wrappers have to be unpacked instead.
          return isPlain && error.message.includes('only submission')
            ? undefined
            : submissionsIn([path], 'raft', system);
        }
      }
      const submissions = found()?.submissions;
      if (!submissions) return;
      // Where a name fits two ids, or plain files look like those of Canvas, only the students are certain.
      const hasIds =
        !isPlain && !submissions.some(({ notes }) => notes.join().includes('could also stand for'));
      expect(
        submissions
          .map((row) => `${'source' in row ? row.source : row.problem} ${hasIds && row.owner?.id}`)
          .toSorted(),
      ).toEqual(rows.map(([id, author]) => `${codeOf(author)} ${hasIds && id}`).toSorted());
    }),
    { numRuns: 100, seed: 1 },
  );
  // Refusing everything would satisfy the property too.
  expect(refused).toBeLessThan(isPlain ? 60 : 25);
});
