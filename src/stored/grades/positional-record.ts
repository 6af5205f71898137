/** Interprets the records of 4cb0802 and 11bb933, which refer to stops, questions and options by position. */
import type { PositionalLesson } from '../ids/positional-ids.ts';
import { UNVERSIONED } from '../editions/releases.ts';
import type { SavedAnswer } from '../progress/saved-answers.ts';
import { plainId } from '../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import { gradedQuestionsOf, inFileOrder, optionIds, questionsOf } from '../../course/lesson/questions.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { hasEdition, releasedCourse } from '../editions/editions.ts';
import type { Grade } from './grade.ts';
import type { LessonRecord } from './lesson-record.ts';
import { chooseEdition } from '../editions/choose-edition.ts';

const keysOf = ({ firsts, stage }: LessonRecord): readonly string[] =>
  Object.keys({ ...stage.picks, ...firsts });

const creditOf = ({ firsts }: LessonRecord, questions: number): number =>
  Math.min(1, Object.values(firsts).filter(Boolean).length / (questions || 1));

/** The record as `released` meant it, and how well it fits; undefined if that release cannot have written it. */
function interpret(
  record: LessonRecord,
  released: PositionalLesson,
): (Grade & { readonly at: string; readonly fit: number }) | undefined {
  const [, lesson = '', part] = record.place.split('/');
  const [from = 0, to = Infinity] = part?.split('..').map((name) => stepCalled(released, name)) ?? [];
  const steps = released.steps.slice(Math.max(from, 0), to + 1);
  const questions = new Map(
    steps.flatMap((step, i) => step.questions.map((one) => [`${i}.${one.block}`, one])),
  );
  const { cue, whatIf, index, picks } = record.stage;
  const stop = steps.flatMap((step) =>
    step.stops.map(({ moment }, stopNumber) => ({ step: step.id, stopNumber, moment })),
  )[cue];
  if (!stop || keysOf(record).some((key) => !questions.has(key))) return undefined;

  let fit = stop.moment === (whatIf?.from ?? index) ? 1 : 0;
  const answers: Record<string, SavedAnswer> = {};
  for (const key of keysOf(record)) {
    const { id, options, correct } = questions.get(key)!;
    const picked = picks[key] ?? [];
    const right = record.firsts[key];
    if (right === (picked.toSorted((a, b) => a - b).join() === correct.join())) fit++;
    answers[`${released.id}/${id}`] = { options: picked.flatMap((i) => options[i] ?? []), right };
  }
  const at = writeRoute({
    page: 'lesson',
    lesson,
    step: stop.step,
    stopNumber: stop.stopNumber,
    rev: `1.${released.script}`,
    ...(whatIf && { from: whatIf.from, userActions: whatIf.deeds, at: index }),
  });
  return { fit, at, answers, earned: creditOf(record, questions.size) };
}

/**
 * Adds ids to a record of a bundled lesson. The record does not name its release, so the release that fits its keys,
 * verdicts and moment best is used. In a tie 11bb933 gives the position, and the student gets the higher credit.
 */
export async function withReleasedIds(
  record: LessonRecord,
  lesson: Lesson,
): Promise<LessonRecord | undefined> {
  const id = plainId(record.place.split('/')[1] ?? '');
  const releases = UNVERSIONED.filter((release) => hasEdition(id, release));
  // A lesson that the owner of this site added to the course.
  if (releases.length === 0) return { ...record, grade: gradeByPosition(record, lesson) };
  const readings = (await Promise.all(releases.map(releasedCourse))).flatMap(
    ({ positions }) =>
      interpret(
        record,
        positions.find((one) => one.id === id)!,
      ) ?? [],
  );
  const placed = await chooseEdition(readings, ({ fit }) => [fit]);
  const credited = await chooseEdition(readings, ({ fit, earned }) => [fit, earned]);
  return placed && { ...record, at: placed.at, grade: { answers: placed.answers, earned: credited!.earned } };
}

/**
 * The grade in a record of a user's lesson, of which there is no edition. If a step's block numbers no longer fit, its
 * answers are matched with its questions in order. Undefined if a step has more answers than questions.
 */
export function gradeByPosition(record: LessonRecord, lesson: Lesson): Grade | undefined {
  const keys = keysOf(record).toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const answers: Record<string, SavedAnswer> = {};
  for (const step of new Set(keys.map((key) => Number.parseInt(key, 10)))) {
    const asked = questionsOf(lesson).filter((question) => question.step === step);
    const answered = keys.filter((key) => key.startsWith(`${step}.`));
    const exact = answered.map((key) => asked.find(({ block }) => key === `${step}.${block}`));
    for (const [i, key] of answered.entries()) {
      const question = (exact.includes(undefined) ? asked : exact)[i];
      if (!question) return undefined;
      const options = optionIds(inFileOrder(question.prediction), record.stage.picks[key] ?? []);
      answers[question.name] = { options, right: record.firsts[key], step: lesson.steps[step]!.id };
    }
  }
  return { answers, earned: creditOf(record, gradedQuestionsOf(lesson).length) };
}
