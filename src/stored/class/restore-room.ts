/** The door for the lecturer's room, which stays open while Parley is updated. */
import { type Lesson, plain, type Prediction } from '../../course/lesson/lesson.ts';

/** How a new room names its polls and challenges. A room keeps its format, because the server has its votes under those names. */
export const ID_FORMAT = 2;

/** Up to 1.3.0, the names came from the wording. */
const BY_WORDING = 1;

type SavedRoom = Readonly<Record<string, unknown>>;

/** A room of 0.9.0 has no time of opening, and counts from `now`. If the result is another object, store it, so that this time stays. */
export const restoreRoom = (saved: SavedRoom, now: number): SavedRoom =>
  'opened' in saved && 'idFormat' in saved ? saved : { opened: now, idFormat: BY_WORDING, ...saved };

/** What the id of a poll is made from, unless the room has today's format. `options` are as the phones get them. */
export const earlierPollName = (
  idFormat: number,
  lesson: Lesson,
  prediction: Prediction,
  options: readonly unknown[],
): readonly unknown[] | undefined =>
  idFormat === BY_WORDING ? [lesson.id, prediction.id ?? '', plain(prediction.question), options] : undefined;

/** The same for a challenge. */
export const earlierChallengeName = (
  idFormat: number,
  lesson: Lesson,
  task: unknown,
): readonly unknown[] | undefined => (idFormat === BY_WORDING ? [lesson.id, task] : undefined);
