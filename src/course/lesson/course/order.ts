/** Validates prerequisites and recommends which lessons to take. */
import { didYouMean } from '../../../engine/spelling.ts';
import { LEVELS } from '../lesson.ts';
import type { CoursePlan, LessonCard } from './catalog.ts';
import type { LearningPath } from './topics.ts';

/** All lessons, in the order of the map. */
export const lessonsOf = ({ topics }: CoursePlan): readonly LessonCard[] =>
  topics.flatMap(({ lessons }) => lessons);

/** The course as its list and its map show it, without the specialist lessons. */
export const listedCourse = (course: CoursePlan): CoursePlan => ({
  ...course,
  topics: course.topics.map((topic) => ({
    ...topic,
    lessons: topic.lessons.filter(({ isSpecialist }) => !isSpecialist),
  })),
});

/** The lesson ids of a learning path, in order. */
export const lessonsOnPath = ({ meetings }: LearningPath): readonly string[] =>
  meetings.flatMap(({ lessons }) => lessons);

/** The default learning path. The other lessons are further reading. */
export const corePath = ({ learningPaths }: CoursePlan): LearningPath => learningPaths[0]!;

/** No lesson is announced after this one. */
export const endsCourse = (course: CoursePlan, id: string): boolean =>
  lessonsOnPath(corePath(course)).at(-1) === id;

/** Whether this is the last core lesson of its topic, or the last lesson of a topic that has none. */
export function endsTopic(course: CoursePlan, { id, topic }: LessonCard): boolean {
  const core = lessonsOnPath(corePath(course));
  const lessons = lessonsOf(listedCourse(course)).filter((card) => card.topic === topic);
  return (lessons.findLast((card) => core.includes(card.id)) ?? lessons.at(-1))?.id === id;
}

export interface OrderProblem {
  /** The lesson at fault; undefined for a learning path. */
  readonly lesson: string | undefined;
  readonly message: string;
  readonly hint?: string | undefined;
}

/**
 * Sorts lessons topologically by prerequisites and topic order. `stuck` lists those that cannot be ordered.
 */
export function inLearningOrder({ topics }: CoursePlan): {
  readonly order: readonly LessonCard[];
  readonly stuck: readonly LessonCard[];
} {
  const order: LessonCard[] = [];
  const known = new Set<string>();
  const lines = topics.map(({ lessons }) => [...lessons]);
  const isReady = (line: readonly LessonCard[]): boolean =>
    line[0]?.after.every((id) => known.has(id)) === true;
  for (let line = lines.find(isReady); line; line = lines.find(isReady)) {
    const card = line.shift()!;
    known.add(card.id);
    order.push(card);
  }
  return { order, stuck: lines.flat() };
}

/** Finds unknown lessons, prerequisite cycles and misordered learning paths. */
export function orderProblemsOf(course: CoursePlan): readonly OrderProblem[] {
  const all = lessonsOf(course);
  const ids = all.map(({ id }) => id);
  const unknown = (lesson: string | undefined, wanted: readonly string[]): readonly OrderProblem[] =>
    wanted
      .filter((id) => !ids.includes(id))
      .map((id) => ({ lesson, message: `there is no lesson "${id}"`, hint: didYouMean(id, ids) }));
  const found = [
    ...all.flatMap(({ id, after }) => unknown(id, after)),
    ...course.learningPaths.flatMap((path) => unknown(undefined, lessonsOnPath(path))),
  ];
  const [first, ...others] = inLearningOrder(course).stuck;
  if (found.length > 0) return found;
  if (!first) return course.learningPaths.flatMap((path) => pathProblems(course, path));
  const missing = first.after.find((id) => id === first.id || others.some((other) => other.id === id));
  return [
    { lesson: first.id, message: `the prerequisite "${missing}" cannot be reached before this lesson` },
  ];
}

/** Finds lessons that a path repeats, or lists before a prerequisite. */
function pathProblems(course: CoursePlan, path: LearningPath): readonly OrderProblem[] {
  const ids = lessonsOnPath(path);
  return ids.flatMap((id, at) => {
    const needed = required(course, [id]);
    const late = ids.slice(at + 1).find((other) => needed.has(other));
    if (late === undefined) return [];
    const what = late === id ? `"${id}" appears twice` : `"${id}" comes before its prerequisite "${late}"`;
    return [{ lesson: undefined, message: `${path.title}: ${what}` }];
  });
}

/** These lessons and their transitive prerequisites. */
function required(course: CoursePlan, ids: Iterable<string>): ReadonlySet<string> {
  const cards = new Map(lessonsOf(course).map((card) => [card.id, card]));
  const found = new Set<string>();
  const open = [...ids];
  for (let id = open.pop(); id !== undefined; id = open.pop()) {
    if (found.has(id)) continue;
    found.add(id);
    open.push(...(cards.get(id)?.after ?? []));
  }
  return found;
}

/**
 * A lesson preceded by its missing prerequisites, in dependency order. Completing a lesson implies its
 * prerequisites.
 */
export function pathTo(course: CoursePlan, id: string, done: Iterable<string>): readonly LessonCard[] {
  const known = required(course, done);
  const cards = new Map(lessonsOf(course).map((card) => [card.id, card]));
  const path: LessonCard[] = [];
  const go = (to: string): void => {
    const card = cards.get(to);
    if (!card || path.includes(card) || (known.has(to) && to !== id)) return;
    card.after.forEach(go);
    path.push(card);
  };
  go(id);
  return path;
}

/**
 * The lesson to recommend after `from`: the next on the learning path, or else a listed one whose prerequisites
 * are met, at most one level harder and in the same topic if possible. Undefined if none is left or `from` is not in the course.
 */
export function nextLesson(
  course: CoursePlan,
  done: Iterable<string>,
  from?: string,
  path = course.learningPaths[0],
): LessonCard | undefined {
  const all = lessonsOf(course);
  const at = all.findIndex(({ id }) => id === from);
  if (from !== undefined && at < 0) return undefined;
  const taken = new Set(done);
  const stops = path ? lessonsOnPath(path) : [];
  const stop = stops.slice(stops.indexOf(from ?? '') + 1 || Infinity).find((id) => !taken.has(id));
  if (stop !== undefined) return all.find(({ id }) => id === stop);
  const known = required(course, from === undefined ? taken : [...taken, from]);
  const round = [...all.slice(at + 1), ...all.slice(0, at + 1)];
  const open = round.filter(
    ({ id, after, isSpecialist }) =>
      !isSpecialist && id !== from && !taken.has(id) && after.every((first) => known.has(first)),
  );
  const last = all[at];
  // In the order of their importance. Of equally suitable lessons, the first in the course's order wins.
  const preferences: readonly ((card: LessonCard) => boolean)[] = [
    ({ id }) => !known.has(id),
    ({ level }) => !last || LEVELS.indexOf(level) <= LEVELS.indexOf(last.level) + 1,
    ({ topic }) => topic === last?.topic,
  ];
  return preferences.reduce(
    (cards, isPreferred) => (cards.some(isPreferred) ? cards.filter(isPreferred) : cards),
    open,
  )[0];
}
