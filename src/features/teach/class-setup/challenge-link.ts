/** The address at which a student's phone opens the challenge on the projector, on a site without a class server. */
import { editionId, editionIn } from '../../../course/lesson/ids/id.ts';
import { challengeAt, stopOutlinesOf } from '../../../course/lesson/stops.ts';
import { sameContent } from '../../../engine/fingerprint.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { stepHref } from '../../../app/course/step-link.ts';
import { sequenceOf } from '../../../app/presentation/sequence.ts';
import type { LecturePlayer } from '../lectures/play/lecture-player.ts';
import { lessonCalled } from '../../../stored/editions/lesson-called.ts';

/** A lecture may exist only in the lecturer's browser, and a demonstration opens ready to present. So phones get the lesson. */
function sourceOf(lessonPlayer: LessonPlayer): string {
  const lecture = sequenceOf(lessonPlayer) as LecturePlayer | undefined;
  const { lesson, demo } = lecture?.store.getState().current.target ?? { lesson: lessonPlayer.lesson };
  const edition = editionIn(lesson.id);
  return demo ? (edition ? editionId(demo.source, edition) : demo.source) : lesson.id;
}

/** Undefined if the site does not have the challenge, as for a lesson of the lecturer's own. */
export async function challengeLink(lessonPlayer: LessonPlayer): Promise<string | undefined> {
  const task = lessonPlayer.player.task()?.challenge.weak.task;
  const lesson = task && (await lessonCalled(sourceOf(lessonPlayer)));
  if (!lesson) return undefined;
  for (const step of lesson.steps) {
    const stop = stopOutlinesOf(step, 0).find((one) =>
      sameContent(challengeAt(step, one)?.solution, task.solution),
    );
    if (stop) return new URL(stepHref(lesson, step, stop.stopNumber), location.href).href;
  }
  return undefined;
}
