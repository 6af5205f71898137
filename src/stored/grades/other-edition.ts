/** Finds the edition that a host's message refers to, if that is not the one in the frame. */
import { areRelated } from '../ids/redirects.ts';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { editionId, editionIn, isOwn, plainId } from '../../course/lesson/ids/id.ts';
import { type Lesson, stepCalled } from '../../course/lesson/lesson.ts';
import { readRoute } from '../../playback/links/route.ts';
import type { StepRange } from '../../playback/player/lesson-player.ts';
import { editionOfLink } from '../editions/editions.ts';
import { editionsInOrder, hasStop } from '../links/frame-edition.ts';
import { type LessonRecord, versionOf } from './lesson-record.ts';
import { withReleasedIds } from './positional-record.ts';
import { type FrameRange, stepRange } from '../links/step-range.ts';
import { currentLesson, lessonCalled } from '../editions/lesson-called.ts';
import { chooseEdition } from '../editions/choose-edition.ts';

export interface FramedSteps {
  readonly lesson: Lesson;
  readonly range?: StepRange | undefined;
  /** How the record names the range. */
  readonly part?: string;
}

/** The frame's steps in an edition that has this stop. The edition with which it opened comes first. */
export async function stepsWithStop(
  framed: Lesson,
  params: FrameRange,
  step: string,
  stop: string | number,
): Promise<FramedSteps | undefined> {
  const edition = await chooseEdition(
    editionsInOrder(framed.id, await currentLesson(framed.id)),
    (one) =>
      one.steps.some(({ id }) => id === step) &&
      hasStop(one, params, step, stop) && [one.release === (editionIn(framed.id) ?? CURRENT_RELEASE)],
  );
  const lesson = edition && (await lessonCalled(editionId(framed.id, edition.release)));
  const { from, to } = params;
  return (
    lesson && {
      lesson,
      ...(to !== undefined && { range: stepRange(lesson, from, to), part: `/${from}..${to}` }),
    }
  );
}

const partOf = (lesson: Lesson, [from, to]: StepRange = [0, Infinity]): Lesson => ({
  ...lesson,
  steps: lesson.steps.slice(from, to + 1),
});

/** The steps on which a student has begun to answer. Undefined if they are in `framed`, or if nothing was answered there. */
export async function stepsOfRecord(saved: LessonRecord, framed: Lesson): Promise<FramedSteps | undefined> {
  const [, id = '', part] = saved.place.split('/');
  if (isOwn(id) || !areRelated(plainId(id), plainId(framed.id)) || Object.keys(saved.firsts).length === 0)
    return undefined;
  const record = saved.grade ? saved : await withReleasedIds(saved, framed);
  const at = readRoute(record?.at ?? '');
  if (at.page !== 'lesson') return undefined;
  const release = saved.release ?? (await editionOfLink(at))?.release;
  const lesson = release === undefined ? undefined : await lessonCalled(editionId(plainId(id), release));
  if (!lesson || lesson.id === framed.id) return undefined;
  if (part === undefined) return { lesson };

  // Releases up to 1.0.0 followed a range into a merged lesson, and kept its old name. Its questions identify it.
  const [from = '', to = ''] = part.split('..');
  const [named, here] = [stepRange(lesson, from, to), stepCalled(lesson, at.step ?? '')];
  const around = lesson.steps.flatMap((_, first) =>
    lesson.steps
      .flatMap((_step, last): StepRange[] => (first <= here && here <= last ? [[first, last]] : []))
      .reverse(),
  );
  const engine = Number.parseInt(at.rev ?? '', 10);
  const range =
    [named, ...around].find((one) => one && versionOf(partOf(lesson, one), engine) === saved.version) ??
    named;
  return { lesson, range, part: `/${part}` };
}
