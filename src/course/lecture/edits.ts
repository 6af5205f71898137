/** Changes to the list of items. */
import { derivedId, freeId, type Lecture, type LectureItem, lessonsUsedBy } from './lecture.ts';

/** Inserts items at an index, each with an id that is not yet taken. */
export function withItemsAt(lecture: Lecture, index: number, added: readonly LectureItem[]): Lecture {
  const taken = new Set(lecture.items.map(({ id }) => id));
  const named = added.map((item) => {
    const id = freeId(item.id || derivedId(item), taken);
    taken.add(id);
    return { ...item, id };
  });
  return { ...lecture, items: lecture.items.toSpliced(index, 0, ...named) };
}

export function withItemMoved(lecture: Lecture, id: string, to: number): Lecture {
  const { items } = lecture;
  const from = items.findIndex((item) => item.id === id);
  if (from < 0 || from === to || !items[to]) return lecture;
  return { ...lecture, items: items.toSpliced(from, 1).toSpliced(to, 0, items[from]!) };
}

export const withItemChanged = (lecture: Lecture, id: string, change: Partial<LectureItem>): Lecture => ({
  ...lecture,
  items: lecture.items.map((item) => (item.id === id ? { ...item, ...change } : item)),
});

export const withoutItem = (lecture: Lecture, id: string): Lecture => ({
  ...lecture,
  items: lecture.items.filter((item) => item.id !== id),
});

/** Adds copies of own lessons. A lesson that items already play stays as it is. */
export function withLessons(lecture: Lecture, lessons: Lecture['lessons'] = {}): Lecture {
  const played = lessonsUsedBy(lecture).filter((id) => Object.hasOwn(lecture.lessons, id));
  const added = Object.entries(lessons).filter(([id]) => !played.includes(id));
  return added.length === 0
    ? lecture
    : { ...lecture, lessons: { ...lecture.lessons, ...Object.fromEntries(added) } };
}
