/** `parley check FOLDER-OR-ZIP --exercise raft`: tests the submissions of a class, and writes a table. */
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { plural } from '../../../engine/words.ts';
import { exerciseCalled } from '../logic/index.ts';
import { csvText, type Separator, SEPARATORS } from '../../../course/lesson/files/csv.ts';
import { type Arguments, EXIT, InputError, UsageError } from '../../../node/command.ts';
import { VERSION } from '../../../course/lesson/course/version.ts';
import { printableJson } from '../../../node/printable.ts';
import { verdictOf } from './verdict.ts';
import { noSuchExercise } from './exercise-file.ts';
import { SYSTEM_IDS, SYSTEMS } from './lms/divide.ts';
import type { ExportSystem } from './lms/system.ts';
import { settingsOf, wholeNumber } from './options.ts';
import { type FileResults, invalid } from './result.ts';
import { runInProcess } from './run-in-process.ts';
import { submissionsIn } from './submissions.ts';
import { csvRows, resultOf, type SubmissionRow, rowOf, sourceInWords, terminalTable } from './table.ts';

/** By default, at most this many processes run at once, because each may take half a gigabyte. */
const USUAL_JOBS = 4;

/** Starts the work for the items in order, `jobs` at a time. */
function inTurns<T, R>(
  items: readonly T[],
  jobs: number,
  work: (item: T) => Promise<R>,
): readonly Promise<R>[] {
  const waiting: (() => void)[] = [];
  return items.map(async (item, i) => {
    if (i >= jobs) await new Promise<void>((start) => void waiting.push(start));
    return work(item).finally(() => waiting.shift()?.());
  });
}

function separatorOf(args: Arguments): Separator {
  const wanted = (args.last('separator') ?? ',').replace(/^tab$/, '\t');
  const separator = SEPARATORS.find((one) => one === wanted);
  if (separator === undefined) throw new UsageError(`--separator must be ',', ';' or tab, not "${wanted}"`);
  return separator;
}

function systemOf(args: Arguments): ExportSystem | undefined {
  const wanted = args.last('from')?.toLowerCase();
  const system = SYSTEMS.find(({ id }) => id === wanted);
  if (wanted !== undefined && !system) throw new UsageError(`--from must be ${SYSTEM_IDS}, not "${wanted}"`);
  return system;
}

export async function checkSubmissions(args: Arguments): Promise<number> {
  const id = args.last('exercise')!;
  const exercise = await exerciseCalled(id);
  if (!exercise) throw new UsageError(noSuchExercise(id));
  if (args.positionals.length === 0) throw new UsageError('which folder or .zip holds the submissions?');
  const settings = settingsOf(exercise, args);
  const jobs = wholeNumber(args, 'jobs', Math.min(USUAL_JOBS, availableParallelism()));
  const [csv, separator] = [args.last('csv'), separatorOf(args)];
  if (csv !== undefined && !/\.csv$/i.test(csv))
    throw new UsageError('--csv takes the file to write, as in --csv results.csv');
  const { sources, submissions } = submissionsIn(args.positionals, id, systemOf(args));
  if (submissions.length === 0) throw new InputError(`no submissions in ${args.positionals.join(' ')}`);
  // A file that cannot be written should be noticed before the tests, and not after them.
  if (csv !== undefined) closeSync(openSync(csv, 'a'));

  const print = (line: string): void => {
    if (!args.has('json')) console.log(line);
  };
  const table = terminalTable(submissions, settings);
  print(
    `${exercise.name}: ${plural(submissions.length, 'submission')}, ${plural(settings.stages, 'stage')}, seed ${settings.seed}`,
  );
  for (const source of sources) print(sourceInWords(source));
  print(`\n${table.heading}`);
  // The members of a group have the same code, which gets the same result.
  const tested = new Map<string, Promise<FileResults>>();
  function resultsOf(source: string): Promise<FileResults> {
    if (!tested.has(source)) tested.set(source, runInProcess({ ...settings, source }));
    return tested.get(source)!;
  }
  const rows: SubmissionRow[] = [];
  const results = inTurns(submissions, jobs, async (one) =>
    rowOf(
      exercise,
      one,
      verdictOf(
        exercise.stages.slice(0, settings.stages),
        'source' in one ? await resultsOf(one.source) : invalid(one.problem),
      ),
    ),
  );
  for (const result of results) {
    rows.push(await result);
    print(table.lineOf(rows.at(-1)!));
  }
  const passed = rows.filter(({ status }) => status === 'passed').length;
  const partial = rows.filter((row) => resultOf(row) === 'partial').length;
  print(
    `\n${passed - partial} passed, ${partial > 0 ? `${partial} had tests skipped, ` : ''}${rows.length - passed} did not${partial > 0 ? ' pass' : ''}`,
  );
  const read = sources.map(({ path, system, leftOut, doubts }) => ({
    path,
    from: system.id,
    leftOut,
    doubts,
  }));
  if (args.has('json'))
    console.log(printableJson({ version: VERSION, ...settings, sources: read, submissions: rows }));
  if (csv !== undefined) {
    writeFileSync(csv, csvText(csvRows(rows, settings), separator));
    print(`wrote ${csv}`);
  }
  return passed === rows.length ? EXIT.ok : EXIT.failed;
}
