/** Converts a record that was saved with another version of Parley or of the lesson. */
import { areRelated, currentQuestion } from '../ids/redirects.ts';
import { hasSameVerdict, optionIn, withRewordings } from '../progress/saved-answers.ts';
import { MOST_AT_ONCE } from '../../simulator/drivers/replay.ts';
import { isOwn, plainId } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { identityOf, questionsOf } from '../../course/lesson/questions.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { SavedLessonState } from '../../playback/player/lesson-state.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { translateRoute } from '../links/older-link.ts';
import { readRoute } from '../../playback/links/route.ts';
import type { Grade } from './grade.ts';
import { type LessonRecord, withGrade } from './lesson-record.ts';
import { gradeByPosition, withReleasedIds } from './positional-record.ts';

/** A user's lesson had a random id up to 11bb933, and one without an `id` changes it with its title. Its questions identify it. */
function ownGrade(record: LessonRecord, lesson: Lesson, place: string): Grade | undefined {
  if (!record.grade) return gradeByPosition(record, lesson);
  const entries = Object.entries(record.grade.answers);
  const answers = Object.fromEntries(
    entries.map(([name, answer]) => [name.replace(/^[^/]*/, identityOf(lesson)), answer]),
  );
  const isSame =
    record.place === place || entries.length === 0 || questionsOf(lesson).some(({ name }) => name in answers);
  return isSame ? { ...record.grade, answers } : undefined;
}

function migratedGrade({ answers: saved, earned }: Grade, lesson: Lesson): Grade {
  const questions = questionsOf(lesson);
  const renamed = Object.entries(saved).map(([name, answer]) => {
    const heir =
      questions.find((one) => one.name === name) ??
      questions.find((one) => !saved[one.name] && currentQuestion(one.name) === currentQuestion(name));
    const options = answer.options.map((id) => (heir ? optionIn(heir.prediction, name, id) : id));
    return [heir?.name ?? name, { ...answer, options }] as const;
  });
  const answers = { ...withRewordings(lesson, Object.fromEntries(renamed)) };
  for (const { name, prediction } of questionsOf(lesson)) {
    const answer = answers[name];
    if (answer && !hasSameVerdict(prediction, answer)) answers[name] = { ...answer, options: [] };
  }
  return { answers, earned };
}

async function migratedPosition(
  { at, stage: saved }: LessonRecord,
  { lesson, playback }: LessonPlayer,
  whole: Lesson,
): Promise<SavedLessonState> {
  let { cue, whatIf, besideWhatIf } = saved;
  const old = readRoute(at ?? '');
  if (old.page === 'lesson') {
    const source = { lesson: () => Promise.resolve(whole), protocol: protocolCalled };
    const [, route] = await translateRoute(old, source, false);
    cue = playback.stops.findIndex(
      ({ step, stopNumber }) => lesson.steps[step]!.id === route.step && stopNumber === route.stopNumber,
    );
    if (route.from === undefined) whatIf = null;
    if (!route.beside) besideWhatIf = undefined;
  }
  const { moments } = playback.branch;
  if (!playback.stops[cue]) [cue, whatIf] = [0, null];
  const resting = { ...saved, cue, besideWhatIf, moving: false, playing: false };
  if (whatIf && saved.index < moments.length + MOST_AT_ONCE) return resting;
  const { index, world } = moments[playback.stops[cue]!.to]!;
  return { ...resting, whatIf: null, run: undefined, index, besideIndex: undefined, t: world.now };
}

/** The record in terms of the lesson on `lessonPlayer`, which may be a part of `whole`; undefined if it belongs to another lesson. */
export async function restoreGrade(
  saved: LessonRecord,
  lessonPlayer: LessonPlayer,
  whole: Lesson,
  place: string,
): Promise<LessonRecord | undefined> {
  const { lesson } = lessonPlayer;
  const [kind, savedId = '', savedPart] = saved.place.split('/');
  const [, id = '', part] = place.split('/');
  // Without ids or an edition, positions within another range of steps cannot be interpreted.
  if (kind !== 'lesson' || (savedPart !== part && !saved.grade && isOwn(savedId))) return undefined;
  let record: LessonRecord | undefined;
  if (isOwn(id) && isOwn(savedId)) record = { ...saved, grade: ownGrade(saved, lesson, place) };
  else if (areRelated(id, plainId(savedId)))
    record = saved.grade ? saved : await withReleasedIds(saved, lesson);
  if (!record?.grade) return undefined;
  const position = await migratedPosition(record, lessonPlayer, whole);
  return withGrade(lesson, { ...record, place, stage: position }, migratedGrade(record.grade, lesson));
}
