/** The selected item, and the commands that add, move and remove items. */
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { plural } from '../../../../engine/words.ts';
import { withItemMoved, withItemsAt, withLessons, withoutItem } from '../../../../course/lecture/edits.ts';
import { type Lecture, type LectureItem, MAX_ITEMS } from '../../../../course/lecture/lecture.ts';
import { routeIn } from '../../../../stored/links/lab-moment.ts';
import { writeRoute } from '../../../../playback/links/route.ts';
import { useStableCallback } from '../../../../views/shared/drawing/memo.ts';
import { setMomentRequest } from '../../../../app/lab/moment-request.ts';
import type { LectureDraft } from './draft.ts';
import { wholeItemId } from '../../../../course/lesson/ids/id.ts';

export interface ItemActions {
  readonly selected: LectureItem | undefined;
  readonly index: number;
  /** The outcome of the last command. */
  readonly message: string;
  readonly select: (index: number) => void;
  /** Inserts after the selected item. `lessons` are the user's lessons that the items need. */
  readonly add: (items: readonly LectureItem[], lessons?: Lecture['lessons']) => void;
  /** Inserts each after the item with that id. The selection stays. */
  readonly addAfter: (added: readonly (readonly [after: string, item: LectureItem])[]) => void;
  readonly move: (id: string, to: number) => void;
  readonly remove: () => void;
  /** Goes to the lab, for a moment that follows the selected item or replaces the one that it has. */
  readonly chooseMoment: (replaces: boolean) => void;
}

export function useItemActions(
  { key, store, edit }: LectureDraft,
  initialId: string | undefined,
): ItemActions {
  const { items, title } = useStore(store).lecture;
  // The user may have come back from the lab without a moment.
  useEffect(() => setMomentRequest(undefined), []);
  const [choice, setChoice] = useState({ id: initialId && wholeItemId(initialId), index: 0 });
  const [message, setMessage] = useState('');
  const found = items.findIndex(({ id }) => id === choice.id);
  const index = found >= 0 ? found : Math.min(choice.index, items.length - 1);
  /** Renders at once, so that the caller can move the focus. */
  const select = (at: number): void => {
    const item = store.getState().lecture.items[at];
    if (item) flushSync(() => setChoice({ id: item.id, index: at }));
  };
  function hasRoomFor({ length }: readonly unknown[]): boolean {
    if (items.length + length <= MAX_ITEMS) return true;
    setMessage(`A lecture has at most ${MAX_ITEMS} items. Start another lecture for the rest.`);
    return false;
  }
  return {
    selected: items[index],
    index,
    message,
    select,
    add: useStableCallback((added: readonly LectureItem[], lessons?: Lecture['lessons']) => {
      if (!hasRoomFor(added)) return;
      edit((old) => withItemsAt(withLessons(old, lessons), index + 1, added));
      setMessage(`Added ${plural(added.length, 'item')} at position ${index + 2}.`);
      select(index + added.length);
    }),
    addAfter(added) {
      if (!hasRoomFor(added)) return;
      edit((old) =>
        added.reduceRight(
          (lecture, [after, item]) =>
            withItemsAt(lecture, lecture.items.findIndex(({ id }) => id === after) + 1, [item]),
          old,
        ),
      );
      setMessage(`Added ${plural(added.length, 'item')}.`);
    },
    move(id, to) {
      if (!items[to]) return;
      edit((old) => withItemMoved(old, id, to));
      setMessage(`Moved to position ${to + 1} of ${items.length}.`);
      select(to);
    },
    chooseMoment(replaces) {
      const item = items[index];
      const route = replaces ? routeIn(item!.target) : undefined;
      setMomentRequest({ key, title, item: item?.id, replaces });
      location.hash = route?.page === 'lab' ? writeRoute(route) : '#/lab/raft/two-clients';
    },
    remove() {
      edit((old) => withoutItem(old, items[index]!.id));
      setMessage(`Removed item ${index + 1}.`);
      select(Math.min(index, items.length - 2));
    },
  };
}
