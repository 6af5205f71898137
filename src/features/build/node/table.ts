/** The results of a class, for the terminal and for a spreadsheet. */
import type { BuildExercise } from '../logic/exercise.ts';
import { listInWords } from '../../../engine/words.ts';
import { skippedInWords } from '../logic/skipped.ts';
import { printable } from '../../../node/printable.ts';
import { plain } from './lms/divide.ts';
import type { Settings } from './options.ts';
import type { TestResult } from './result.ts';
import type { Source, SubmittedCode } from './submissions.ts';
import type { FileVerdict } from './verdict.ts';

type Submitter = Pick<SubmittedCode, 'name' | 'file' | 'owner' | 'notes'>;

/** The fields of `--json`. */
export interface SubmissionRow extends Pick<FileVerdict, 'status' | 'passed' | 'points' | 'notes'> {
  readonly submission: string;
  readonly file: string | null;
  /** The id of the first stage that failed or was cut short. */
  readonly failedStage: string | null;
  readonly test: string | null;
  readonly line: number | null;
  readonly message: string;
  /** The tests that were skipped in the stages that it passed, each with the id of its stage. */
  readonly skipped: readonly { readonly stage: string; readonly test: string }[];
  /** The name and the id that a learning management system gives for the submission. */
  readonly student: string | null;
  readonly id: string | null;
  readonly maxPoints: number;
  readonly tests: readonly (Pick<TestResult, 'id' | 'title' | 'status'> & {
    readonly stage: string;
    readonly points: number;
    readonly line: number | null;
    readonly message: string;
    readonly wrongStep: NonNullable<TestResult['wrongStep']> | null;
    readonly harm: string | null;
  })[];
}

export const rowOf = (
  { stages }: BuildExercise,
  { name, file, owner, notes: ownNotes }: Submitter,
  { status, passed, test, line, message, skipped, points, tests, notes }: FileVerdict,
): SubmissionRow => ({
  submission: name,
  file: file ?? null,
  status,
  passed,
  failedStage: status === 'failed' || status === 'stopped' ? (stages[passed]?.id ?? null) : null,
  test: test ?? null,
  line: line ?? null,
  message:
    message ??
    (skipped.length > 0
      ? `${skippedInWords(skipped.length)}, because the code could not be brought into the situation. None failed.`
      : ''),
  skipped: skipped.map((one) => ({ stage: stages[one.stage - 1]!.id, test: one.title })),
  student: owner?.student ?? null,
  id: owner?.id ?? null,
  points,
  maxPoints: tests.length,
  notes: [...notes, ...ownNotes],
  tests: tests.map((one) => ({
    stage: stages[one.stage - 1]!.id,
    id: one.id,
    title: one.title,
    status: one.status,
    points: one.points,
    line: one.line ?? null,
    message: one.message ?? '',
    wrongStep: one.wrongStep ?? null,
    harm: one.harm ?? null,
  })),
});

/** The result as people read it. In JSON, `status` says only whether a test failed. */
export const resultOf = ({ status, skipped }: SubmissionRow): FileVerdict['status'] | 'partial' =>
  status === 'passed' && skipped.length > 0 ? 'partial' : status;

const MOST_NAMED = 10;

/** How a folder or an archive was read, so that the user can object. */
export function sourceInWords({ path, system, leftOut, doubts }: Source): string {
  const how = system === plain ? 'one file or folder for each student' : `an export from ${system.name}`;
  const names = listInWords(leftOut);
  const remark =
    doubts.length > 0
      ? ` Check the rows, because ${doubts.slice(0, MOST_NAMED).join(', and ')}. If they are wrong, correct the files or choose a system with --from.`
      : '';
  return printable(
    `Read ${path ?? 'the named files'} as ${how} (--from ${system.id}).${names && ` These documents have no row: ${names}.`}${remark}`,
  );
}

const WIDEST_NAME = 48;

const labelOf = (name: string, student?: string | null, id?: string | null): string =>
  [student, id && id !== student && `(${id})`].filter(Boolean).join(' ') || name;

/** The heading, and a function that writes a row in the same columns. */
export function terminalTable(submissions: readonly Submitter[], { stages }: Settings) {
  const names = submissions.map(({ name, owner }) => labelOf(name, owner?.student, owner?.id));
  const width = Math.min(WIDEST_NAME, Math.max(10, ...names.map((name) => printable(name).length)));
  const columns = (name: string, points: string, count: string, status: string, details: string): string =>
    [printable(name).padEnd(width), points.padEnd(8), count.padEnd(6), status.padEnd(7), printable(details)]
      .join('  ')
      .trimEnd();
  return {
    heading: columns('Submission', 'Points', 'Stages', 'Result', 'Details'),
    lineOf(row: SubmissionRow): string {
      const { submission, passed, status, failedStage, line, message, skipped } = row;
      const place = failedStage ?? (line === null ? '' : `line ${line}`);
      const before =
        status !== 'passed' && skipped.length > 0 ? ` Before that, ${skippedInWords(skipped.length)}.` : '';
      const result = columns(
        labelOf(submission, row.student, row.id),
        `${row.points} of ${row.maxPoints}`,
        `${passed} of ${stages}`,
        resultOf(row),
        `${place && `${place}: `}${message}${before}`,
      );
      return [result, ...row.notes.map((note) => `  note: ${printable(note)}`)].join('\n');
    },
  };
}

/** Released columns keep their positions, so new ones come after them. */
const COLUMNS =
  'Submission,File,Result,Stages passed,Stages tested,Failed stage,Test,Line,Message,Exercise,Seed,Tests skipped,Skipped tests,Student,ID,Points,Points possible,Notes';

export const csvRows = (rows: readonly SubmissionRow[], { exercise, stages, seed }: Settings) => [
  [...COLUMNS.split(','), ...(rows[0]?.tests ?? []).map(({ stage, title }) => `${stage}: ${title}`)],
  ...rows.map((row) => {
    const { submission, file, passed, failedStage, test, line, message, skipped } = row;
    const titles = skipped.map((one) => `${one.stage}: ${one.test}`).join('; ');
    return [
      submission,
      file,
      resultOf(row),
      passed,
      stages,
      failedStage,
      test,
      line,
      message,
      exercise,
      seed,
      skipped.length,
      titles,
      row.student,
      row.id,
      row.points,
      row.maxPoints,
      row.notes.join(' '),
      ...row.tests.map(({ status, points }) =>
        status === 'passed' && points === 0 ? 'not counted' : status,
      ),
    ].map((cell) => (typeof cell === 'number' ? cell : printable(cell ?? '')));
  }),
];
