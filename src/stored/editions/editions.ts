/** Finds and loads editions: lessons and demonstrations as an earlier release had them. See docs/reference/compatibility.md. */
import { editions, volumes } from 'virtual:editions';
import type { EditionEntry } from './edition-entry.ts';
import { projectLessons } from '../ids/moved-lessons.ts';
import { withLaterIds } from '../ids/positional-ids.ts';
import { EARLIER_RELEASES } from './releases.ts';
import { courseIn, type ReleasedCourse, type Volume } from './volume.ts';
import { decompressJson } from '../../course/encoding/deflate.ts';
import type { Puzzle } from '../../course/lesson/course/puzzle.ts';
import { editionId, editionIn, plainId } from '../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import { continuationOf } from './continuation.ts';
import { namesMoment, type RouteOf } from '../../playback/links/route.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { correctionsIn, type Erratum, withErrata } from './errata.ts';
import { CHANGED_RUNS } from '../links/corrections.ts';
import { currentStepIds } from './released-steps.ts';
import { chooseEdition } from './choose-edition.ts';

/** Newest first. */
export const editionsOf = (id: string): readonly EditionEntry[] =>
  projectLessons.has(plainId(id)) ? [] : (editions.get(plainId(id)) ?? []);

/** The edition in an id such as `raft-peace.0.9.0`. Releases up to 1.0.0 wrote the script's hash there. */
export const editionNamedIn = (id: string): EditionEntry | undefined =>
  editionsOf(id).find(({ release, script }) =>
    [release, release.replace(/\.0$/, ''), script].includes(editionIn(id) ?? ''),
  );

/** Today's lesson is none of them. */
export const hasEdition = (id: string, release: string): boolean =>
  editionsOf(id).some((edition) => edition.release === release);

/** Whether a link to a moment may have been made in an edition. Its one point is that the edition has the link's engine. */
export function fitOfLink(route: RouteOf<'lesson'>, edition: EditionEntry): readonly [boolean] | false {
  const { lesson, step = '1', stop, rev } = route;
  const [engine = '1', script] = rev?.split('.') ?? [];
  const hasEngine = EARLIER_RELEASES.some(
    (one) => one.release === edition.release && one.engine === Number(engine),
  );
  const isPossible =
    rev === undefined
      ? hasEngine && stop === undefined && !editionIn(lesson) && namesMoment(route)
      : edition.script === script;
  return isPossible && stepCalled(edition, step) >= 0 && [hasEngine];
}

export const editionOfLink = (route: RouteOf<'lesson'>): Promise<EditionEntry | undefined> =>
  chooseEdition(editionsOf(route.lesson), (edition) => fitOfLink(route, edition));

const loadedCourses: Record<string, ReleasedCourse> = {};

export async function releasedCourse(release: string): Promise<ReleasedCourse> {
  const { default: packed } = await volumes[release]!();
  return (loadedCourses[release] ??= courseIn(
    decompressJson(packed, { alphabet: 'standard', maxBytes: Infinity }) as Volume,
    release,
  ));
}

/** A released puzzle, with its corrections. */
export async function releasedPuzzle(id: string, release: string): Promise<Puzzle | undefined> {
  const { puzzles, errata } = await releasedCourse(release);
  const puzzle = puzzles.find((one) => one.id === id);
  return (
    puzzle && { ...puzzle, edition: release, proves: [...puzzle.proves, ...correctionsIn(puzzle, errata)] }
  );
}

/** Each is parsed once, because a player recognizes a run that it has simulated by its lesson. */
const parsed: Record<string, Promise<readonly [released: string, edition: Lesson]>> = {};

async function parse(markdown: string): Promise<Lesson> {
  const result = await (
    await import('../lessons/restore-lesson.ts')
  ).restoreLessonFile(markdown, { isReleased: true });
  if (!result.ok) throw new Error(result.problems[0]!.message);
  return result.lesson;
}

/** Gives a released lesson its address, its notice and its corrections. */
function asEdition(lesson: Lesson, release: string, errata: readonly Erratum[]): Lesson {
  const id = editionId(lesson.id, release);
  const corrected = withErrata(lesson, errata);
  const steps = corrected.steps.map((step) => ({
    ...step,
    edition: {
      release,
      current: `#/lesson/${currentStepIds(`${lesson.id}/${step.id}`, release).join('/')}`,
      isRunChanged: CHANGED_RUNS[id]?.includes(step.id) === true,
    },
  }));
  return { ...corrected, id, steps };
}

async function read(id: string, release: string): Promise<readonly [string, Lesson]> {
  const { lessons, demos, positions, errata } = await releasedCourse(release);
  const written = demos.find((demo) => demo.lesson.id === id)?.lesson ?? (await parse(lessons[id]!));
  const ids = positions.find((one) => one.id === id);
  return [JSON.stringify(written), asEdition(ids ? withLaterIds(written, ids) : written, release, errata)];
}

/** The lesson as a release had it, which is `current` itself if not a word has changed. */
export async function loadEdition(id: string, release: string, current?: Lesson): Promise<Lesson> {
  const key = `${plainId(id)} ${release}`;
  const [released, edition] = await (parsed[key] ??= read(plainId(id), release)).catch((error: unknown) => {
    delete parsed[key];
    throw error;
  });
  if (id.includes('~')) return continuationOf(id, edition, (await protocolCalled(edition.protocol))!);
  return current && current.script === edition.script && JSON.stringify(current) === released
    ? current
    : edition;
}
