/**
 * Where released ids went. Every entry points directly at a current id. Stops and options follow their step or
 * question, and need an entry only if they changed as well. `released-ids.test.ts` lists the entries that are missing.
 */
import { currentLessonId, movedLessons } from './moved-lessons.ts';
import { foundations } from './redirects/foundations.ts';
import { generals } from './redirects/generals.ts';
import { leaderless } from './redirects/leaderless.ts';
import { paxos } from './redirects/paxos.ts';
import { pbft } from './redirects/pbft.ts';
import { quorums } from './redirects/quorums.ts';
import { raft } from './redirects/raft.ts';
import { start } from './redirects/start.ts';
import { tangaroa } from './redirects/tangaroa.ts';
import { twoPhaseCommit } from './redirects/two-phase-commit.ts';
import { vr } from './redirects/vr.ts';
import type { RedirectTable } from './redirects/table.ts';

const tables = [
  start,
  foundations,
  generals,
  paxos,
  twoPhaseCommit,
  raft,
  vr,
  quorums,
  pbft,
  tangaroa,
  leaderless,
];

const merged = <T>(part: (table: RedirectTable) => Readonly<Record<string, T>> | undefined): Map<string, T> =>
  new Map(tables.flatMap((table) => Object.entries(part(table) ?? {})));

export const redirects = {
  steps: merged(({ steps }) => steps),
  stops: merged(({ stops }) => stops),
  questions: merged(({ questions }) => questions),
  options: merged(({ options }) => options),
} as const;

/** Where a step, or one of its stops, is today. */
export function currentStop(
  lesson: string,
  step: string,
  stop?: string,
): readonly [lesson: string, step: string, stop: string | undefined] {
  const path =
    redirects.stops.get(`${lesson}/${step}/${stop ?? ''}`) ?? redirects.steps.get(`${lesson}/${step}`);
  const [toLesson = lesson, toStep = step, toStop = stop] = path?.split('/') ?? [];
  return [toLesson, toStep, toStop];
}

/** The other lessons, merged or still present, from which steps have moved into this one. */
export const formerLessons = (lesson: string): readonly string[] => [
  ...new Set(
    [...movedLessons, ...redirects.steps]
      .map((paths) => paths.map((path) => path.split('/')[0]!))
      .flatMap(([from, to]) => (to === lesson && from !== lesson ? [from!] : [])),
  ),
];

/** Whether two lessons are the same, or steps have moved between them or from both into a third. */
export const areRelated = (a: string, b: string): boolean =>
  [a, b]
    .map(currentLessonId)
    .some((home) => [a, b].every((id) => id === home || formerLessons(home).includes(id)));

/** The current name (`lesson/question`) of a question. A withdrawn question keeps its name. */
export const currentQuestion = (name: string): string => redirects.questions.get(name) ?? name;

export const isWithdrawn = (question: string): boolean => redirects.questions.get(question) === null;

/** The current id of an option of the question that was saved as `name`. */
export const currentOption = (name: string, option: string): string =>
  redirects.options.get(`${name}/${option}`) ?? option;
