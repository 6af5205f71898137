/**
 * Plays one item. Its lesson has a step for every item of the lecture, but stops for this item only. Step numbers,
 * votes and the clock therefore cover the whole lecture, while only one run is open.
 */
import { isFromLesson } from '../../../../course/lecture/lecture.ts';
import type { Lesson, Step } from '../../../../course/lesson/lesson.ts';
import type { LessonStop } from '../../../../course/lesson/stops.ts';
import { type LessonPlayer, playRecording } from '../../../../playback/player/lesson-player.ts';
import type { LoadedItem } from './load-items.ts';
import { shiftedStop } from './load-target.ts';
import type { LessonSurroundings } from '../../../../playback/player/lesson-player-types.ts';

/** Moves the target's stops behind the lecturer's blocks. An introduction or a problem statement gets a stop of its own. */
function stopsOf(
  { item, step, target, prose, error }: LoadedItem,
  stops: readonly LessonStop[],
): readonly LessonStop[] {
  const added = step.blocks.length - target.step.blocks.length;
  const [first, ...rest] = stops.map((stop) => shiftedStop(stop, added));
  const { from, beside, blocks } = first!;
  if (!target.problem && (!isFromLesson(item.kind) || prose.length === 0 || error !== undefined))
    return [{ ...first!, blocks: [0, blocks[1]] }, ...rest];
  const opening: LessonStop = {
    step: 0,
    stopNumber: 0,
    blocks: [0, added],
    after: added,
    answers: [],
    from,
    to: from,
    ...(beside && { beside: { ...beside, to: beside.from } }),
  };
  return [opening, first!, ...rest];
}

/** A step that a lecturer has chosen is not optional. */
function asMainStep(step: Step): Step {
  const { isOptional, ...main } = step;
  return isOptional ? main : step;
}

export function itemPlayer(
  items: readonly LoadedItem[],
  index: number,
  about: Pick<Lesson, 'id' | 'title' | 'lang'>,
  surroundings?: LessonSurroundings,
): LessonPlayer {
  const loaded = items[index]!;
  const { lesson, protocol } = loaded.target;
  const playback = loaded.target.playback();
  const { id, title } = about;
  const lang = isFromLesson(loaded.item.kind) ? lesson.lang : about.lang;
  return playRecording(
    { ...lesson, id, identity: id, title, lang, steps: items.map(({ step }) => asMainStep(step)) },
    {
      ...playback,
      stops: stopsOf(loaded, playback.stops).map((stop, stopNumber) => ({
        ...stop,
        step: index,
        stopNumber,
      })),
    },
    protocol,
    surroundings,
  );
}

/** The lesson player under the ids of the step's own lesson, so that an answer counts in both places. */
export function inSourceLesson(lessonPlayer: LessonPlayer, { target }: LoadedItem): LessonPlayer {
  const { step } = lessonPlayer.currentStop();
  const steps = lessonPlayer.lesson.steps.map((one, i) =>
    i === step ? { ...one, id: target.step.id } : { ...one, blocks: [] },
  );
  return { ...lessonPlayer, lesson: { ...target.lesson, steps } };
}
