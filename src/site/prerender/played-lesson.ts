/** Plays a lesson, and loads beforehand all that a browser would load while showing it. */
import { lessons } from 'virtual:lessons';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { playLesson } from '../../course/lesson/playback/playback.ts';
import type { LessonStop } from '../../course/lesson/stops.ts';
import { hideMarks } from '../../playback/player/hide-marks.ts';
import { preloadLazyParts } from '../../views/ui/lazy.tsx';
import { completeViewModel } from '../../views/shared/drawing/complete-view-model.ts';
import { withRuns } from '../../app/course/loaded-lesson.ts';
import type { PlayedScript } from '../../app/stop/still-views.ts';
import { Formula } from '../../app/stop/RichText.tsx';
import { lessonProtocol } from '../../course/lesson/playback/lesson-protocol.ts';

export interface PlayedLesson extends PlayedScript {
  /** The last stop of the cover step, or else of the first step that makes a key point, or else of the lesson. */
  readonly keyStop: LessonStop;
}

export const playedLesson = async (id: string): Promise<PlayedLesson> =>
  playForRendering((await lessons[id]!.load()).lesson);

export async function playForRendering(lesson: Lesson): Promise<PlayedLesson> {
  const { protocol, beside } = (await withRuns(lesson))!;
  const played = playLesson(lesson, protocol, beside?.protocol);
  const runs = [
    { protocol: lessonProtocol(protocol, lesson), branch: played.branch },
    ...(played.beside ? [played.beside] : []),
  ];
  await Promise.all([
    preloadLazyParts(),
    Formula.fetch(),
    // A task hides nothing.
    ...runs.map((run) => completeViewModel(run.protocol.viewModel)),
    ...runs.flatMap((run) =>
      lesson.steps.map(({ hidden }) => completeViewModel(hideMarks(run.protocol, hidden).viewModel)),
    ),
  ]);
  const key =
    lesson.steps.find(({ isCover }) => isCover) ??
    lesson.steps.find(({ blocks }) => blocks.some((block) => block.kind === 'note' && block.note === 'key'));
  const { stops } = played;
  return {
    lesson,
    stops,
    runs,
    keyStop: stops.findLast(({ step }) => lesson.steps[step] === key) ?? stops.at(-1)!,
  };
}
