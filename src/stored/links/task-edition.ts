/** Finds the edition of a task that a link's moves were made in. The link names none, so the editions are tried in turn. */
import { WITH_TASK_LINKS } from '../editions/releases.ts';
import { playbackOf } from '../../course/lesson/playback/recent-playbacks.ts';
import { allows, movesIn } from '../../course/lesson/task/moves.ts';
import { type OpenTask, openLessonTask } from '../../course/lesson/task/task.ts';
import type { TaskMoves } from '../../playback/links/pages.ts';
import { attemptOf } from '../../playback/player/task-positions.ts';
import { readTrack } from '../../playback/player/written-position.ts';
import { latest } from '../../simulator/drivers/run.ts';
import { type LoadedLesson, withRuns } from '../../app/parts/course/loaded-lesson.ts';
import { setupOf } from '../../app/learn/task/task-address.ts';

/** A lesson with a task, and whatever else its page needs of the same edition. */
interface TaskPage {
  readonly loaded: LoadedLesson;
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

/** A task may keep its setup, and forbid a move that it used to allow. */
export function fitOf(
  { lesson, protocol, beside }: LoadedLesson,
  moves: TaskMoves,
): 'whole' | 'setup' | 'none' {
  const open = openLessonTask(lesson, protocol, playbackOf(lesson, protocol, beside?.protocol));
  if (!open || setupOf(open) !== moves.setup) return 'none';
  return acceptsMoves(open, moves) ? 'whole' : 'setup';
}

/** The newest edition that accepts the moves, or else the newest with their setup, or else today's. Rejects if a download fails. */
export async function editionFor<Page extends TaskPage>(
  moves: TaskMoves,
  today: Page,
  pageIn: (release: string) => Promise<Page | undefined>,
): Promise<Page> {
  let nearest: Page | undefined;
  for (const release of [undefined, ...WITH_TASK_LINKS]) {
    const page = release === undefined ? today : await pageIn(release);
    const fit = page && fitOf(page.loaded, moves);
    if (fit === 'whole') return page!;
    if (fit === 'setup') nearest ??= page;
  }
  return nearest ?? today;
}

/** Undefined if the release has no lesson with this id. */
export async function lessonIn(id: string, release: string): Promise<TaskPage | undefined> {
  const { editionsOf, loadEdition } = await import('../editions/editions.ts');
  if (!editionsOf(id).some((edition) => edition.release === release)) return undefined;
  const loaded = await withRuns(await loadEdition(id, release));
  return loaded && { loaded };
}
