/** Finds and loads the earlier editions of a lesson or demonstration. */
import { editions, volumes } from 'virtual:editions';
import type { EditionEntry } from './edition-entry.ts';
import { asEarlierPuzzle, asEdition, type ReleasedCourse } from './edition.ts';
import { projectLessons } from '../ids/moved-lessons.ts';
import { withLaterIds } from '../ids/positional-ids.ts';
import { EARLIER_RELEASES } from './releases.ts';
import { courseIn, type Volume } from './volume.ts';
import { decompressJson } from '../../course/encoding/deflate.ts';
import type { Puzzle } from '../../course/lesson/course/puzzle.ts';
import { editionIn, plainId } from '../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import { continuationOf } from './continuation.ts';
import { namesMoment, type RouteOf } from '../../playback/links/route.ts';
import { protocolCalled } from '../../protocols/index.ts';

/** Newest first. */
export const editionsOf = (id: string): readonly EditionEntry[] =>
  projectLessons.has(plainId(id)) ? [] : (editions.get(plainId(id)) ?? []);

/** The edition in an id such as `raft-peace.0.9.0`. Releases up to 1.0.0 wrote the script's hash there. */
export const editionNamedIn = (id: string): EditionEntry | undefined =>
  editionsOf(id).find(({ release, script }) =>
    [release, release.replace(/\.0$/, ''), script].includes(editionIn(id) ?? ''),
  );

/** The editions in which a link to a moment may have been made, the likeliest first. */
export function editionsOfLink(route: RouteOf<'lesson'>): readonly EditionEntry[] {
  const { lesson, step = '1', stop, rev } = route;
  if (rev === undefined && (stop !== undefined || editionIn(lesson) || !namesMoment(route))) return [];
  const [engine = '1', script] = rev?.split('.') ?? [];
  const fitting = editionsOf(lesson).filter(
    (one) => stepCalled(one, step) >= 0 && (rev === undefined || one.script === script),
  );
  const releases = EARLIER_RELEASES.flatMap((one) => (one.engine === Number(engine) ? one.release : []));
  const ofEngine = fitting.filter(({ release }) => releases.includes(release));
  return ofEngine.length > 0 || rev === undefined ? ofEngine : fitting;
}

export const editionOfLink = (route: RouteOf<'lesson'>): EditionEntry | undefined => editionsOfLink(route)[0];

const loadedCourses: Record<string, ReleasedCourse> = {};

export async function releasedCourse(release: string): Promise<ReleasedCourse> {
  const { default: packed } = await volumes[release]!();
  return (loadedCourses[release] ??= courseIn(
    decompressJson(packed, { alphabet: 'standard', maxBytes: Infinity }) as Volume,
    release,
  ));
}

export async function releasedPuzzle(id: string, release: string): Promise<Puzzle | undefined> {
  const { puzzles, errata } = await releasedCourse(release);
  const puzzle = puzzles.find((one) => one.id === id);
  return puzzle && asEarlierPuzzle(puzzle, release, errata);
}

/** Each is parsed once, because a player recognizes a run that it has simulated by its lesson. */
const parsed: Record<string, Promise<readonly [released: string, edition: Lesson]>> = {};

async function parse(markdown: string): Promise<Lesson> {
  const result = await (
    await import('../../course/lesson/read.ts')
  ).readLesson(markdown, { isCurrent: true });
  if (!result.ok) throw new Error(result.problems[0]!.message);
  return result.lesson;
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
