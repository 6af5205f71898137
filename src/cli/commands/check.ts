/** `parley check`: chooses between submissions, recordings and a project's files, and loads only what that needs. */
import type { Course } from '../check-lesson.ts';
import type { Arguments, Command } from '../../node/command.ts';
import { DEFAULT_SECONDS } from '../../features/build/node/options.ts';
import { beginsAsRecording } from '../../features/recorder/node/file-kind.ts';

const USAGE = `FILE... [options]

Runs each lesson and checks its claims. Runs each protocol at random, with faults.
  FILE            a lesson (.md), a lecture (.md or .zip), a protocol (.ts or .js), or a folder
  --lint          add hints on style and pacing, which never fail
  --beats         list every stop with its events and duration
  --stats         score strategies that guess the answers
  --add-ids       write the derived ids into each lesson
  --pack OUT.md   write a copy of one lesson with its images embedded
  --pack OUT.zip  write one lecture with its PDFs and images

A file that you downloaded from an exercise gets every test of every stage, in a sandbox.
  --stage N       stop after this stage, given by number or name; default: the last
  --seed N        the random seed; default 1
  --seconds S     processor time for one file; default ${DEFAULT_SECONDS}

With --exercise, FILE is the .zip that Moodle, Canvas, Blackboard or Gradescope exports, or a
folder with one file, subfolder or .zip for each student. See docs/reference/grading.md.
  --exercise ID   test the submissions for this exercise, such as raft, and print their points
  --from SYSTEM   moodle, canvas, blackboard, gradescope or plain; default: decided from the names
  --csv OUT.csv   also write the table for a spreadsheet
  --separator S   its separator: ',' (default), ';' or tab
  --json          print the table as one JSON object
  --jobs N        how many submissions are tested at once; default: one per core, up to 4

A recording of your own Raft (.jsonl or .jsonl.gz) is checked against the rules of the paper.
See docs/reference/recordings.md.
  --map F=NAME    read Figure 2's field F from your field NAME; F=off leaves it out
  --json          print each verdict as one JSON object`;

async function check(args: Arguments, course: Course | undefined): Promise<number> {
  if (args.has('exercise'))
    return (await import('../../features/build/node/check-submissions.ts')).checkSubmissions(args);
  if (args.positionals.length > 0 && args.positionals.every(beginsAsRecording))
    return (await import('../../features/recorder/node/check.ts')).checkRecordings(args);
  return (await import('../check-files.ts')).checkFiles(args, course);
}

export const checkCommand = (course?: Course): Command => ({
  usage: USAGE,
  options: {
    lint: 'boolean',
    beats: 'boolean',
    stats: 'boolean',
    'add-ids': 'boolean',
    pack: 'string',
    stage: 'string',
    seed: 'number',
    seconds: 'number',
    exercise: 'string',
    from: 'string',
    csv: 'string',
    separator: 'string',
    json: 'boolean',
    jobs: 'number',
    map: 'string',
  },
  run: (args) => check(args, course),
});
