/** A three-way merge of lectures. It combines the edits of two tabs, and undoes an edit without undoing later ones. */
import { frontMatterFields, itemFields } from './fields.ts';
import { freeId, type Lecture, type LectureItem } from './lecture.ts';

const FIELDS = itemFields.map(([field]) => field);

const isSameItem = (a: LectureItem, b: LectureItem): boolean =>
  FIELDS.every((field) => a[field] === b[field]);
const conflicts = <T>(base: T, mine: T, theirs: T): boolean =>
  mine !== base && theirs !== base && mine !== theirs;
const changed = <T>(base: T, mine: T, theirs: T): T => (mine === base ? theirs : mine);

/** Both versions if they conflict. An edit wins over a removal. */
function mergeItem(base?: LectureItem, mine?: LectureItem, theirs?: LectureItem): readonly LectureItem[] {
  if (!mine || !theirs) {
    const left = mine ?? theirs;
    return !left || (base && isSameItem(base, left)) ? [] : [left];
  }
  if (isSameItem(mine, theirs) || (base && isSameItem(base, theirs))) return [mine];
  if (!base || FIELDS.some((field) => conflicts(base[field], mine[field], theirs[field])))
    return [mine, theirs];
  return [
    {
      ...mine,
      ...Object.fromEntries(FIELDS.map((field) => [field, changed(base[field], mine[field], theirs[field])])),
    },
  ];
}

/** The order of the side that moved items, with each other id after its predecessor. If both did, mine wins. */
function mergeOrder(
  base: readonly string[],
  mine: readonly string[],
  theirs: readonly string[],
): readonly string[] {
  const haveMoved =
    mine.filter((id) => base.includes(id)).join() !== base.filter((id) => mine.includes(id)).join();
  const [order, other] = haveMoved ? [[...mine], theirs] : [[...theirs], mine];
  for (const [i, id] of other.entries())
    if (!order.includes(id)) order.splice(order.indexOf(other[i - 1]!) + 1, 0, id);
  return order;
}

/** Returns `mine` itself if it already has every entry, so that caches stay valid. */
function mergeTable(
  base: Lecture['lessons'],
  mine: Lecture['lessons'],
  theirs: Lecture['lessons'],
): Lecture['lessons'] {
  const added = Object.entries(theirs).filter(
    ([key, text]) => text !== mine[key] && (mine[key] ?? base[key]) === base[key],
  );
  return added.length === 0 ? mine : { ...mine, ...Object.fromEntries(added) };
}

/** What both sides changed: a field of the lecture, or an item whose second version now has the id `copy`. */
export type MergeConflict = 'title' | 'description' | { readonly copy: string };

/** Combines the changes from `base` to `mine` with those from `base` to `theirs`. No text of either is lost. */
export function mergeLectures(
  base: Lecture,
  mine: Lecture,
  theirs: Lecture,
  onConflict?: (conflict: MergeConflict) => void,
): Lecture {
  const byId = ({ items }: Lecture): Map<string, LectureItem> =>
    new Map(items.map((item) => [item.id, item]));
  const [before, my, their] = [byId(base), byId(mine), byId(theirs)];
  const order = mergeOrder([...before.keys()], [...my.keys()], [...their.keys()]);
  const taken = new Set(order);
  const renamed = (item: LectureItem): LectureItem => {
    const id = freeId(item.id, taken);
    taken.add(id);
    onConflict?.({ copy: id });
    return { ...item, id };
  };
  const text = (field: 'title' | 'description'): string => {
    if (!conflicts(base[field], mine[field], theirs[field]))
      return changed(base[field], mine[field], theirs[field]);
    onConflict?.(field);
    return `${mine[field]} / ${theirs[field]}`;
  };
  const theirChanges = frontMatterFields
    .filter(([field]) => mine[field] === base[field] && theirs[field] !== base[field])
    .map(([field]): [string, unknown] => [field, theirs[field]]);
  return {
    ...mine,
    ...Object.fromEntries(theirChanges),
    title: text('title'),
    description: text('description'),
    items: order.flatMap((id) =>
      mergeItem(before.get(id), my.get(id), their.get(id)).map((item, i) => (i === 0 ? item : renamed(item))),
    ),
    definitions: mergeTable(base.definitions, mine.definitions, theirs.definitions),
    lessons: mergeTable(base.lessons, mine.lessons, theirs.lessons),
  };
}
