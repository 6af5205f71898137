/** Finds the edition of a task that a link's moves were made in. The link names none, so the editions are tried in turn. */
import { WITH_TASK_LINKS } from '../editions/releases.ts';
import { playbackOf } from '../../course/lesson/playback/recent-playbacks.ts';
import { allows, movesIn } from '../../course/lesson/task/moves.ts';
import { type OpenTask, openLessonTask } from '../../course/lesson/task/task.ts';
import type { TaskMoves } from '../../playback/links/pages.ts';
import { attemptOf } from '../../playback/player/task-positions.ts';
import { readTrack } from '../../playback/player/written-position.ts';
import { latest } from '../../simulator/drivers/run.ts';
import { setupOf } from './revision.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { SecondRun } from '../../playback/player/lesson-player.ts';
import { chooseEdition } from '../editions/choose-edition.ts';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';

interface TaskLesson {
  readonly lesson: Lesson;
  readonly protocol: Protocol;
  readonly beside: SecondRun | undefined;
}

function acceptsMoves(open: OpenTask, moves: TaskMoves): boolean {
  try {
    const run = attemptOf(open, readTrack(open.run, { ...moves, from: open.base }));
    return movesIn(open, run.branch, latest(run).index).every(
      ({ move, from }) => allows(open.task, run.protocol, move) && !open.forbids(run.branch, from, move),
    );
  } catch {
    // If no edition accepts them, `openMoves` tells the reader why.
    return false;
  }
}

/** Its one point is that the task allows the moves. A task may keep its setup, and forbid a move that it used to allow. */
function fitOfMoves({ lesson, protocol, beside }: TaskLesson, moves: TaskMoves): readonly [boolean] | false {
  const open = openLessonTask(lesson, protocol, playbackOf(lesson, protocol, beside?.protocol));
  return open !== undefined && setupOf(open) === moves.setup && [acceptsMoves(open, moves)];
}

export const acceptsLink = (task: TaskLesson, moves: TaskMoves): boolean =>
  (fitOfMoves(task, moves) || [false])[0];

/** The newest page that accepts the moves, or else the newest with their setup, or else today's. Rejects if a download fails. */
export async function editionFor<Page extends { readonly loaded: TaskLesson }>(
  moves: TaskMoves,
  today: Page,
  pageIn: (release: string) => Promise<Page | undefined>,
): Promise<Page> {
  const load = async (release: string): Promise<Page | undefined> =>
    release === CURRENT_RELEASE ? today : await pageIn(release);
  const chosen = await chooseEdition([CURRENT_RELEASE, ...WITH_TASK_LINKS], async (release) => {
    const page = await load(release);
    return page !== undefined && fitOfMoves(page.loaded, moves);
  });
  return (await load(chosen ?? CURRENT_RELEASE))!;
}
