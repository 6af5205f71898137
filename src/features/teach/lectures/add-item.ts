/** Saves an item in one of the user's lectures, from outside the builder. */
import { withItemChanged, withItemsAt } from '../../../course/lecture/edits.ts';
import { emptyLecture, type LectureItem, MAX_ITEMS } from '../../../course/lecture/lecture.ts';
import type { MomentRequest } from '../../../app/lab/moment-request.ts';
import { newId } from '../../../app/own-lessons/own-lessons.ts';
import { lectureAddress } from './address.ts';
import { backUpSoon } from './backup/backup-file.ts';
import { announceChange } from './builder/draft.ts';
import { isUnsavedLecture, savedLecture, saveLecture } from './storage/saved-lectures.ts';

export interface AddedItem {
  readonly message: string;
  /** The item in the builder. */
  readonly address: string;
}

/** Without a key, it starts a lecture. Without an item to follow, it goes last. Rejects with a message for the user. */
export async function addItem(
  added: LectureItem,
  { key: wanted, item, replaces }: Partial<MomentRequest>,
): Promise<AddedItem> {
  const key = wanted ?? newId();
  const before = wanted === undefined ? emptyLecture(key.replace('own', 'lecture')) : await savedLecture(key);
  if (!before) throw new Error('That lecture has been deleted. Choose another one with “Add to a lecture”.');
  const found = before.items.findIndex(({ id }) => id === item);
  const isReplacing = replaces === true && before.items[found]?.kind === added.kind;
  if (!isReplacing && before.items.length >= MAX_ITEMS)
    throw new Error(`A lecture has at most ${MAX_ITEMS} items. Add this one to another lecture.`);
  const index = isReplacing ? found : found < 0 ? before.items.length : found + 1;
  const after = isReplacing
    ? withItemChanged(before, item!, { target: added.target })
    : withItemsAt(before, index, [added]);
  await saveLecture(key, after, before);
  announceChange(key);
  backUpSoon(key);
  const warning = isUnsavedLecture(key)
    ? ' The browser refused to save it, so open the lecture and export it.'
    : '';
  return {
    message: `Added to “${after.title}” as item ${index + 1}.${warning}`,
    address: lectureAddress(key, 'edit', after.items[index]!.id),
  };
}
