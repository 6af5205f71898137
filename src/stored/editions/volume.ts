/**
 * A volume is one file of the site, with the courses of a few consecutive releases. The versions of each lesson stand side by side,
 * so that compression stores little more than their differences.
 */
import type { Demo } from '../../course/lesson/course/demo.ts';
import type { Puzzle } from '../../course/lesson/course/puzzle.ts';
import type { Erratum } from './errata.ts';
import type { PositionalLesson } from '../ids/positional-ids.ts';

/** What the site keeps of one release. */
export interface ReleasedCourse {
  /** Markdown by id. */
  readonly lessons: Readonly<Record<string, string>>;
  readonly lectures: Readonly<Record<string, string>>;
  readonly demos: readonly Demo[];
  /** Empty unless the release's links could hold moves. */
  readonly puzzles: readonly Puzzle[];
  /** Empty if the lessons have their ids in their text. */
  readonly positions: readonly PositionalLesson[];
  readonly errata: readonly Erratum[];
}

type ByRelease<T> = Readonly<Record<string, T>>;

/** The versions of each lesson, demonstration or puzzle, by its id. */
type Versions<T> = Readonly<Record<string, ByRelease<T>>>;

export interface Volume extends Pick<ReleasedCourse, 'errata'> {
  readonly lessons: Versions<string>;
  readonly lectures: Versions<string>;
  readonly demos: Versions<Demo>;
  readonly puzzles: Versions<Puzzle>;
  readonly positions: ByRelease<ReleasedCourse['positions']>;
}

/** The errata are those of all releases, and so the same in each course. */
export function volumeOf(courses: ByRelease<ReleasedCourse>): Volume {
  const all = Object.entries(courses);
  function versions<T>(
    entriesOf: (course: ReleasedCourse) => readonly (readonly [string, T])[],
  ): Versions<T> {
    const byId: Record<string, Record<string, T>> = {};
    for (const [release, course] of all)
      for (const [id, version] of entriesOf(course)) (byId[id] ??= {})[release] = version;
    return byId;
  }
  return {
    lessons: versions(({ lessons }) => Object.entries(lessons)),
    lectures: versions(({ lectures }) => Object.entries(lectures)),
    demos: versions(({ demos }) => demos.map((demo) => [demo.lesson.id, demo] as const)),
    puzzles: versions(({ puzzles }) => puzzles.map((puzzle) => [puzzle.id, puzzle] as const)),
    positions: Object.fromEntries(all.map(([release, { positions }]) => [release, positions])),
    errata: all[0]![1].errata,
  };
}

export function courseIn(volume: Volume, release: string): ReleasedCourse {
  const released = <T>(versions: Versions<T>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(versions).flatMap(([id, all]) => (release in all ? [[id, all[release]!]] : [])),
    );
  return {
    lessons: released(volume.lessons),
    lectures: released(volume.lectures),
    demos: Object.values(released(volume.demos)),
    puzzles: Object.values(released(volume.puzzles)),
    positions: volume.positions[release]!,
    errata: volume.errata,
  };
}
