/** Loads the code and lessons of another checkout of Parley, so that fixtures come from the release itself. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { resolve } from '../../src/node/files/paths.ts';
import type { embeddedLesson } from '../../src/features/teach/embed/embedded-lesson.ts';
import type { openingPlayer, openRun } from '../../src/playback/lab/open-run.ts';
import type { writeRecordedRun } from '../../src/playback/lab/recorded-run.ts';
import type { addressOf } from '../../src/stored/links/open-lesson.ts';
import type { writeBranches } from '../../src/app/share/branches.ts';
import type { pack, packLesson } from '../../src/playback/links/short-link.ts';
import type { readRoute, writeRoute } from '../../src/playback/links/route.ts';
import type { advance } from '../../src/simulator/drivers/run.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import type { parseLecture } from '../../src/course/lecture/parse.ts';
import type { writeLecture } from '../../src/course/lecture/write.ts';
import type { continuationOf } from '../../src/stored/editions/continuation.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import type { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import type { createLessonPlayer, LessonPlayer, StepRange } from '../../src/playback/player/lesson-player.ts';
import type { createPlayer } from '../../src/playback/player/player.ts';
import type { kindIds, problemKinds } from '../../src/course/lesson/course/problem-kinds.ts';
import type { generateProblem } from '../../src/features/practice/logic/generate.ts';
import type { answerText } from '../../src/features/practice/logic/grade.ts';
import type { allProtocols } from '../../src/protocols/index.ts';
import type { userActionsOf, writeUserActions } from '../../src/simulator/timeline/user-actions.ts';
import type { CLASS_LIMITS } from '../../src/features/teach/class/logic/limits.ts';
import type { EMPTY_SCREEN } from '../../src/features/teach/class/logic/messages.ts';
import type { openMemoryStore } from '../../src/features/teach/class/node/memory-store.ts';
import type { Rooms } from '../../src/features/teach/class/node/rooms.ts';
import type { answerTo, questionsAbout } from '../../src/playback/explanation/answers/questions.ts';
import type { emptyLecture, newItem } from '../../src/course/lecture/lecture.ts';
import type { Demo } from '../../src/course/lesson/course/demo.ts';
import type { readFigure } from '../../src/course/lesson/figure/figure.ts';
import type { challengeAt } from '../../src/course/lesson/stops.ts';
import type { challengeKey } from '../../src/course/lesson/task/task-keys.ts';
import type { openLessonTask } from '../../src/course/lesson/task/task.ts';
import type { playMove } from '../../src/app/workbench/task-input.ts';
import type { taskPlayerFor } from '../../src/app/task/task-player.ts';
import type { writeMoves } from '../../src/app/task/task-address.ts';
import type { writeAttack } from '../../src/features/teach/class/attacks/attack.ts';
import type { demoMarkdown } from '../../src/features/editor/demo-markdown.ts';
import type { Puzzle } from '../../src/course/lesson/course/puzzle.ts';
import type { readPuzzles } from '../course/puzzle-file.ts';
import type { readDemos } from '../demos/demo-files.ts';
import type { DIALECTS } from '../recordings/dialects.ts';
import type { exported } from '../recordings/export.ts';
import type { randomRun } from '../recordings/runs.ts';
import type { recordingText, verdictOnText } from '../recordings/text.ts';
import { lessonPaths } from './lesson-files.ts';

/** The functions that the snapshot calls. */
interface ReleasedCode {
  readonly addressOf: typeof addressOf;
  readonly advance: typeof advance;
  readonly allProtocols: typeof allProtocols;
  readonly answerTo: typeof answerTo;
  readonly createLessonPlayer: typeof createLessonPlayer;
  readonly createPlayer: typeof createPlayer;
  readonly embeddedLesson: typeof embeddedLesson;
  readonly continuationOf: typeof continuationOf;
  readonly ENGINE_REVISION: number;
  readonly openingPlayer: typeof openingPlayer;
  readonly openRun: typeof openRun;
  readonly pack: typeof pack;
  readonly packLesson: typeof packLesson;
  readonly parseLesson: typeof parseLesson;
  readonly questionsAbout: typeof questionsAbout;
  readonly readFigure: typeof readFigure;
  readonly readRoute: typeof readRoute;
  readonly userActionsOf: typeof userActionsOf;
  readonly writeBranches: typeof writeBranches;
  readonly writeRecordedRun: typeof writeRecordedRun;
  readonly writeRoute: typeof writeRoute;
  readonly writeUserActions: typeof writeUserActions;
}

/** The code for lectures, practice and voting. */
interface TeachingCode {
  readonly answerText: typeof answerText;
  readonly CLASS_LIMITS: typeof CLASS_LIMITS;
  readonly demoMarkdown: typeof demoMarkdown;
  readonly EMPTY_SCREEN: typeof EMPTY_SCREEN;
  readonly emptyLecture: typeof emptyLecture;
  readonly generateProblem: typeof generateProblem;
  readonly kindIds: typeof kindIds;
  readonly newItem: typeof newItem;
  readonly openMemoryStore: typeof openMemoryStore;
  readonly parseLecture: typeof parseLecture;
  readonly problemKinds: typeof problemKinds;
  readonly readDemos: typeof readDemos;
  readonly Rooms: typeof Rooms;
  readonly writeLecture: typeof writeLecture;
}

/** The code for tasks, puzzles and challenges. */
interface TaskCode {
  readonly challengeAt: typeof challengeAt;
  readonly challengeKey: typeof challengeKey;
  readonly openLessonTask: typeof openLessonTask;
  readonly playMove: typeof playMove;
  readonly readPuzzles: typeof readPuzzles;
  readonly taskPlayerFor: typeof taskPlayerFor;
  readonly writeAttack: typeof writeAttack;
  readonly writeMoves: typeof writeMoves;
}

interface RecordingCode {
  readonly DIALECTS: typeof DIALECTS;
  readonly exported: typeof exported;
  readonly randomRun: typeof randomRun;
  readonly recordingText: typeof recordingText;
  readonly verdictOnText: typeof verdictOnText;
}

export interface Checkout extends ReleasedCode, TeachingCode, TaskCode, RecordingCode {
  readonly protocols: Readonly<Record<string, Protocol>>;
  readonly lessons: readonly Lesson[];
  readonly demos: readonly Demo[];
  readonly puzzles: readonly Puzzle[];
  readonly play: (lesson: Lesson, part?: StepRange) => LessonPlayer;
}

const MODULES = [
  'features/teach/embed/embedded-lesson',
  'playback/lab/open-run',
  'playback/lab/recorded-run',
  'stored/links/open-lesson',
  'app/share/branches',
  'playback/links/short-link',
  'playback/links/route',
  'stored/links/revision',
  'simulator/drivers/run',
  'stored/editions/continuation',
  'course/lesson/parser/parse',
  'playback/player/lesson-player',
  'playback/player/player',
  'protocols/index',
  'simulator/timeline/user-actions',
  'course/lecture/parse',
  'course/lecture/write',
  'course/lesson/course/problem-kinds',
  'features/practice/logic/generate',
  'features/practice/logic/grade',
  'features/teach/class/logic/limits',
  'features/teach/class/logic/messages',
  'features/teach/class/node/memory-store',
  'features/teach/class/node/rooms',
  'playback/explanation/answers/questions',
  'course/lecture/lecture',
  'course/lesson/figure/figure',
  'course/lesson/stops',
  'course/lesson/task/task-keys',
  'course/lesson/task/task',
  'app/workbench/task-input',
  'app/task/task-player',
  'app/task/task-address',
  'features/teach/class/attacks/attack',
  'features/editor/demo-markdown',
  '../tools/course/puzzle-file',
  '../tools/demos/demo-files',
  '../tools/recordings/dialects',
  '../tools/recordings/export',
  '../tools/recordings/runs',
  '../tools/recordings/text',
];

/** Opens the checkout in `folder`, whose dependencies must be installed. It needs the module paths and names of this one. */
export async function openCheckout(folder: string): Promise<Checkout> {
  const found: Record<string, unknown> = {};
  for (const name of MODULES) {
    const file = resolve(folder, 'src', `${name}.ts`);
    Object.assign(found, await import(pathToFileURL(file).href));
  }
  const code = found as unknown as ReleasedCode & TeachingCode & TaskCode & RecordingCode;
  const protocols = await code.allProtocols();
  const lessons = lessonPaths(folder).map((name) => {
    const parsed = code.parseLesson(readFileSync(resolve(folder, name), 'utf8'), {
      loaded: Object.values(protocols),
    });
    if (!parsed.ok) throw new Error(`${name} cannot be parsed`);
    return parsed.lesson;
  });
  const play: Checkout['play'] = (lesson, part) => {
    const second = lesson.beside && {
      protocol: protocols[lesson.beside.protocol]!,
    };
    return code.createLessonPlayer(lesson, protocols[lesson.protocol]!, second, part);
  };
  const demos = code.readDemos(resolve(folder, 'lessons'), lessons);
  const puzzles = code.readPuzzles(
    readFileSync(resolve(folder, 'lessons/puzzles.yaml'), 'utf8'),
    lessons,
    protocols,
  );
  return { ...code, protocols, lessons, demos, puzzles, play };
}
