/** Carries a presentation's clock and settings across a reload, and into the next lesson. */
import * as v from 'valibot';
import { LECTURE_PREFIX } from '../../course/lesson/ids/id.ts';
import { readAs } from '../../playback/player/validation.ts';
import { type SharedPresentation, sharedPresentation } from './presentation.ts';
import { sessionFields } from '../../stored/progress/restore-presentation.ts';

const schema = v.object({ ...sessionFields, hall: v.pipe(sessionFields.hall, sharedPresentation) });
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
