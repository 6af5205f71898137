/** Carries a presentation's clock, settings and vote counts across a reload that also updated Parley or the lesson. */
import * as v from 'valibot';
import { optionIn } from '../../../stored/progress/saved-answers.ts';
import { currentQuestion } from '../../../stored/ids/redirects.ts';
import { plainId } from '../../../course/lesson/ids/id.ts';
import type { Lesson } from '../../../course/lesson/lesson.ts';
import { type Question, questionsOf } from '../../../course/lesson/questions.ts';
import { between, readAs, short } from '../../../playback/player/validation.ts';
import { pickKey } from '../../../playback/player/lesson-player.ts';
import {
  type PresentationState,
  type SharedPresentation,
  sharedPresentation,
  type Votes,
} from './presentation.ts';
import { LECTURE_PREFIX, wholeItemId } from './sequence.ts';

/** For each key of `votes`, the name of the question followed by the ids of its options. */
export const ballotsSchema = v.record(v.string(), v.array(short(300)));
type Ballots = v.InferOutput<typeof ballotsSchema>;

/** The questions of a lecture come from several lessons, so their ids are unique only within an item. */
const ballotName = ({ id, steps }: Lesson, { name, step, prediction }: Question): string =>
  id.startsWith(LECTURE_PREFIX) ? `${prediction.id!}/${wholeItemId(steps[step]!.id)}` : name;

/** Up to 1.3.0, such a name began with the lecture's address, and ended with the item's part. */
const currentBallotName = (name: string): string =>
  name.startsWith(LECTURE_PREFIX)
    ? name.replace(/^[^/]*\/([^/]*)\/([^.]*).*/, '$1/$2')
    : currentQuestion(name);

export const ballotsOf = (lesson: Lesson): Ballots =>
  Object.fromEntries(
    questionsOf(lesson).map((one) => [
      pickKey(one, one.block),
      [ballotName(lesson, one), ...one.prediction.options.map(({ id }) => id!)],
    ]),
  );

const schema = v.object({
  /** 1 in 4cb0802, which called the blackout `cloth`. */
  v: v.picklist([1, 3]),
  lesson: short(200),
  /** Its `presentedId`. Absent up to 1.3.0. */
  presented: v.optional(short(200)),
  ballots: v.optional(ballotsSchema),
  /** The planned seconds up to the end of the current step. */
  planned: v.optional(between(0, 1e9), 0),
  hall: v.pipe(
    v.looseObject({}),
    v.transform((hall): unknown => ({
      shows: 'page',
      ended: false,
      goTo: null,
      blackout: hall.cloth,
      ...hall,
    })),
    sharedPresentation,
  ),
});
type SavedSession = v.InferOutput<typeof schema>;

export const readSavedSession = (data: unknown): SavedSession | undefined => readAs(schema, data);

/** What continues in another lesson. The plan carries over with the timer, but a lecture has its own plan and starts at zero. */
export function carriedOver({ hall, planned, lesson }: SavedSession, next: string): SharedPresentation {
  const timer = next.startsWith(LECTURE_PREFIX) ? { startedAt: null, spent: 0 } : hall.timer;
  const continues = timer.startedAt !== null || timer.spent > 0;
  return {
    ...hall,
    timer: { ...timer, plannedBefore: continues ? (timer.plannedBefore ?? 0) + planned : 0 },
    shows: lesson.startsWith(LECTURE_PREFIX) ? 'page' : hall.shows,
    votes: {},
    ended: false,
    goTo: null,
  };
}

async function releasedBallots({ v: version, lesson }: SavedSession): Promise<Ballots | undefined> {
  const { editionsOf, loadEdition } = await import('../../../stored/editions/editions.ts');
  const release = version === 1 ? '0.6.0' : '0.7.0';
  if (!editionsOf(lesson).some((edition) => edition.release === release)) return undefined;
  return ballotsOf(await loadEdition(plainId(lesson), release));
}

/** The saved vote counts, at the positions that their questions and options have in `lesson`. */
export async function migratedVotes(
  saved: SavedSession,
  lesson: Lesson,
): Promise<PresentationState['votes']> {
  const before = saved.ballots ?? (await releasedBallots(saved)) ?? ballotsOf(lesson);
  const votes: Record<string, Votes> = {};
  for (const [key, { rounds, round }] of Object.entries(saved.hall.votes)) {
    const [name = '', ...oldIds] = before[key] ?? [];
    const question = questionsOf(lesson).find((one) =>
      [name, currentBallotName(name)].includes(ballotName(lesson, one)),
    );
    if (!question) continue;
    const ids = oldIds.map((id) => optionIn(question.prediction, name, id));
    const reordered = (counts: readonly number[]): readonly number[] =>
      question.prediction.options.map(({ id }) => counts[ids.indexOf(id!)] ?? 0);
    votes[pickKey(question, question.block)] = {
      round,
      rounds: [reordered(rounds[0]), reordered(rounds[1])],
    };
  }
  return votes;
}
