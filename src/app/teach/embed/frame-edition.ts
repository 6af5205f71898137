/** Chooses the edition with which a frame opens. docs/reference/embedding.md gives the rule. */
import { isCurrent } from '../../../stored/links/revision.ts';
import { editionIn } from '../../../course/lesson/ids/id.ts';
import { currentLesson } from '../../parts/course/load-lesson.ts';
import type { LessonRoute } from '../../../stored/links/open-lesson.ts';
import type { EmbedParams } from './address.ts';
import { embedFrame } from './frame.ts';

/** The index of editions is fetched only if the address leaves a doubt. */
export async function withFrameEdition(
  route: LessonRoute,
  params: EmbedParams = embedFrame(),
): Promise<LessonRoute> {
  if (editionIn(route.lesson)) return route;
  const current = await currentLesson(route.lesson);
  if (current && isCurrent(route.rev, current)) return route;
  return (await import('../../../stored/links/frame-edition.ts')).withImpliedEdition(route, params, current);
}
