/** Validates protocols, then the lessons that may use them, and then lectures. */
import { statSync } from 'node:fs';
import { dirname, relative } from '../node/files/paths.ts';
import { checkLessonFile, type Course } from './check-lesson.ts';
import { type Arguments, EXIT, InputError, UsageError } from '../node/command.ts';
import { checkExerciseFile } from '../features/build/node/check-file.ts';
import { isExerciseFile } from '../features/build/node/exercise-file.ts';
import { refuseSubmissions } from '../features/build/node/submission-guard.ts';
import { addIdsToFile, holdsLesson } from './lesson-file.ts';
import { RANDOM_RUNS } from './project/diagnose.ts';
import { loadProtocols } from './project/load-protocols.ts';
import { isLessonFile, isProtocolFile, protocolFilesAround } from './project/sources.ts';
import { guessScores, questionCounts } from './question-stats.ts';
import { checkRecordings } from '../features/recorder/node/check.ts';
import { isRecordingFile } from '../features/recorder/node/file-kind.ts';
import { checkLectureFile, lecturesAmong } from './lecture-file.ts';
import { printResult, totalInWords, type Totals } from '../node/totals.ts';
import { filesIn, isScript } from '../node/files/folders.ts';

const distinct = (files: readonly string[]): readonly string[] =>
  [...new Set(files.map((file) => relative('.', file)))].sort();

/** A protocol that is loaded only for a lesson's sake is not reported unless it cannot run. */
async function checkProtocolFile(file: string, isReported: boolean, totals: Totals): Promise<number> {
  try {
    const loaded = await loadProtocols(file);
    if (!isReported) return EXIT.ok;
    const diagnosed = loaded.filter((one) => 'bundle' in one);
    for (const { protocol, warnings, violations } of diagnosed) {
      for (const warning of warnings) console.log(`${warning}   (only a warning)`);
      for (const violation of violations) console.log(violation);
      printResult(
        totals,
        violations.length > 0 ? 'failed' : 'ok',
        `${protocol.id}  ${RANDOM_RUNS} random runs`,
      );
    }
    return diagnosed.some(({ violations }) => violations.length > 0) ? EXIT.failed : EXIT.ok;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    console.log(error.message);
    printResult(totals, 'invalid', file);
    return EXIT.invalid;
  }
}

function printTotals(totals: Totals, args: Arguments): void {
  const { eventsPerStop, lessons } = totals;
  const sorted = eventsPerStop.toSorted((a, b) => a - b);
  if (sorted.length > 0)
    console.log(
      `events per stop: median ${sorted[sorted.length >> 1]}, 90th percentile ${sorted[Math.floor(sorted.length * 0.9)]}, maximum ${sorted.at(-1)}`,
    );
  if (args.has('stats')) {
    console.log(`questions: ${questionCounts(lessons)}`);
    for (const { strategy, questions, score, chance } of guessScores(lessons))
      console.log(
        `${strategy.padEnd(16)} ${score.toFixed(1)}% (chance ${chance.toFixed(1)}%, ${questions} questions)`,
      );
  }
  console.log(totalInWords(totals));
}

/** The lessons among these files whose names or first bytes suggest a recording or a script. */
async function misnamedLessons(paths: readonly string[]): Promise<readonly string[]> {
  const lessons: string[] = [];
  for (const path of paths)
    if ((isRecordingFile(path) || isScript(path)) && (await holdsLesson(path))) lessons.push(path);
  return lessons;
}

export async function checkFiles(args: Arguments, course: Course | undefined): Promise<number> {
  const misnamed = await misnamedLessons(args.positionals);
  if (args.positionals.some((path) => isRecordingFile(path) && !misnamed.includes(path)))
    return checkRecordings(args);
  if (args.has('map')) throw new UsageError('--map is for a recording, such as run.jsonl.gz');
  const forTable = ['from', 'csv', 'separator', 'json', 'jobs'].find(args.has);
  if (forTable)
    throw new UsageError(`--${forTable} is for a table of submissions; add --exercise raft, for example`);
  const paths = args.positionals.length === 0 && course ? [course.folder] : args.positionals;
  if (paths.length === 0) throw new UsageError('which files? For the current folder, run: parley check .');
  const exitCodes: number[] = [EXIT.ok];
  const totals: Totals = { results: [], lessons: [], eventsPerStop: [] };
  const files = distinct(
    paths.flatMap((path) => {
      const stats = statSync(path, { throwIfNoEntry: false });
      if (stats)
        return stats.isDirectory()
          ? filesIn(path).filter((file) => isLessonFile(file) || isProtocolFile(file))
          : path;
      console.error(`there is no ${path}`);
      printResult(totals, 'unreadable', path);
      exitCodes.push(EXIT.invalid);
      return [];
    }),
  );
  const lessons = files.filter((file) => !isScript(file) || distinct(misnamed).includes(file));
  if (args.has('pack') && (args.last('pack') === '' || lessons.length !== 1))
    throw new UsageError('--pack takes one lesson and an output file: lesson.md --pack=out.md');
  if (files.length === 0) {
    console.error(`no lessons in ${paths.join(' ')}`);
    exitCodes.push(EXIT.invalid);
  }

  const nearby = [...new Set(lessons.map(dirname))].flatMap(protocolFilesAround);
  const scripts = distinct([...files.filter((file) => !lessons.includes(file)), ...nearby]);
  refuseSubmissions(paths, scripts);
  for (const file of scripts) {
    if (!files.includes(file) || !isExerciseFile(file)) {
      exitCodes.push(await checkProtocolFile(file, files.includes(file), totals));
      continue;
    }
    const exitCode = await checkExerciseFile(file, args, totals);
    exitCodes.push(exitCode);
    // The project's lessons may be about it.
    if (exitCode !== EXIT.invalid && lessons.length > 0)
      exitCodes.push(await checkProtocolFile(file, false, totals));
  }
  const lectures = await lecturesAmong(lessons);
  for (const file of lessons.filter((one) => !lectures.has(one))) {
    const refusal = args.has('add-ids') ? await addIdsToFile(file) : undefined;
    if (refusal !== undefined) {
      console.log(`${file}  ${refusal}`);
      exitCodes.push(EXIT.invalid);
    }
    exitCodes.push(await checkLessonFile(file, args, totals, course));
  }
  for (const lecture of lectures) exitCodes.push(await checkLectureFile(lecture, args, totals, course));
  printTotals(totals, args);
  return Math.max(...exitCodes);
}
