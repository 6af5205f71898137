/** `parley check raft.ts`: tests a student's own file, and prints every result and the first failing run. */
import { exerciseCalled } from '../logic/index.ts';
import { skippedInWords } from '../logic/skipped.ts';
import { type Arguments, EXIT } from '../../../node/command.ts';
import { printable } from '../../../node/printable.ts';
import { printResult, type Totals } from '../../../node/totals.ts';
import { declaredBy, readSource } from './exercise-file.ts';
import { settingsOf } from './options.ts';
import { invalid, type TestResult } from './result.ts';
import { runInProcess } from './run-in-process.ts';
import { verdictOf } from './verdict.ts';

const print = (line: string): void => console.log(printable(line));

/** Returns the exit code. */
export async function checkExerciseFile(file: string, args: Arguments, totals: Totals): Promise<number> {
  const exercise = (await exerciseCalled(declaredBy(file)!))!;
  const settings = settingsOf(exercise, args);
  const stageName = (number: number): string => `stage ${number}, ${exercise.stages[number - 1]!.title}`;
  const onTest = ({ stage, id, title, status, message, wrongStep, harm }: TestResult): void => {
    if (id === exercise.stages[stage - 1]!.tests[0]!.id) print(stageName(stage));
    print(`  ${status.padEnd(7)}  ${title}`);
    if (wrongStep && harm !== undefined) print(`${' '.repeat(13)}${wrongStep.says}`);
    if (status !== 'passed') print(`${' '.repeat(13)}${message ?? 'Its situation did not arise.'}`);
  };
  const read = readSource(file);
  const {
    status,
    passed,
    skipped,
    message,
    line,
    test,
    run = [],
    tests,
    points,
    notes,
  } = verdictOf(
    exercise.stages.slice(0, settings.stages),
    read.ok ? await runInProcess({ ...settings, source: read.text }, { onTest }) : invalid(read.why),
  );
  if (status !== 'invalid') ['', `${points} of ${tests.length} points`, ...notes, ''].forEach(print);
  const summary = `${file}  ${passed} of ${settings.stages} stages with seed ${settings.seed}${skipped.length > 0 ? `, but ${skippedInWords(skipped.length)}` : ''}`;
  if (status === 'passed') {
    printResult(
      totals,
      skipped.length > 0 ? 'partial' : 'ok',
      `${summary}; tests find bugs, but do not prove that there are none`,
    );
    return EXIT.ok;
  }
  if (status !== 'invalid' && passed < settings.stages)
    print(`${stageName(passed + 1)}: ${status}${test ? ` "${test}"` : ''}`);
  if (run.length > 0) ['', ...run, ''].forEach(print);
  print(`${file}${line === undefined ? '' : `:${line}`}  ${message}`);
  if (status === 'invalid') printResult(totals, 'invalid', file);
  else printResult(totals, 'failed', summary);
  return status === 'invalid' ? EXIT.invalid : EXIT.failed;
}
