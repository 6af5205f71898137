/** Stores the user's lectures in IndexedDB. One that the browser refuses stays in memory until the page closes. */
import { del, get, update, values } from 'idb-keyval';
import * as v from 'valibot';
import { type Lecture, lectureSchema, lessonsUsedBy } from '../../../../course/lecture/lecture.ts';
import { type MergeConflict, mergeLectures } from '../../../../course/lecture/merge.ts';
import { isOwn } from '../../../../course/lesson/ids/id.ts';
import { newId, ownLessons } from '../../../../app/own-lessons/own-lessons.ts';
import { openDatabase } from '../../../../app/shell/database.ts';
import { requestPersistence } from '../../../../app/shell/persistence.ts';
import { restoreLecture, withPlayedLessons } from '../../../../stored/lectures/restore-lecture.ts';

const schema = v.object({
  key: v.pipe(v.string(), v.regex(/^own-[a-z\d]+$/)),
  lecture: v.pipe(lectureSchema, v.readonly()),
  /** In ms since 1970. */
  changed: v.number(),
  /** A record without it needs `withPlayedLessons`. */
  playsItsCopies: v.optional(v.boolean()),
});
export type SavedLecture = Readonly<v.InferOutput<typeof schema>>;

export const isSavedLecture = (value: unknown): value is SavedLecture => v.is(schema, value);

/** `base` is the version that the database last accepted. */
const unsaved = new Map<string, { readonly record: SavedLecture; readonly base: Lecture }>();

export const isUnsavedLecture = (key: string): boolean => unsaved.has(key);

const database = openDatabase('parley-lectures', 'lectures');

/** The result is stored, so that no later change to an own lesson reaches the lecture. */
async function migrated(saved: SavedLecture): Promise<SavedLecture> {
  if (saved.playsItsCopies || !lessonsUsedBy(saved.lecture).some(isOwn)) return saved;
  const own = await ownLessons();
  await update<unknown>(
    saved.key,
    (now) => (isSavedLecture(now) ? withPlayedLessons(now, own) : now),
    database,
  ).catch(() => undefined);
  return withPlayedLessons(saved, own);
}

export async function savedLecture(key: string): Promise<Lecture | undefined> {
  const found = unsaved.get(key)?.record ?? (await get<unknown>(key, database).catch(() => undefined));
  return isSavedLecture(found) ? (await migrated(found)).lecture : undefined;
}

/** Newest first. */
export async function savedLectures(): Promise<readonly SavedLecture[]> {
  const records = await values<unknown>(database).catch((): unknown[] => []);
  const stored = await Promise.all(records.filter(isSavedLecture).map(migrated));
  return [
    ...stored.filter(({ key }) => !unsaved.has(key)),
    ...[...unsaved.values()].map(({ record }) => record),
  ].sort((a, b) => b.changed - a.changed);
}

/** The items of every record, also of those in an unknown format, to search for the names of decks. Rejects if they cannot be read. */
export const storedLecturesText = async (): Promise<string> =>
  JSON.stringify([await values<unknown>(database), [...unsaved.values()]], (key, value: unknown) =>
    key === 'definitions' ? undefined : value,
  );

/** Saves the changes since `since`, merged in one transaction with those of other tabs. Returns the result. */
export async function saveLecture(
  key: string,
  lecture: Lecture,
  since: Lecture = lecture,
  onConflict?: (conflict: MergeConflict) => void,
): Promise<Lecture> {
  const base = unsaved.get(key)?.base ?? since;
  const record = { key, lecture, changed: Date.now(), playsItsCopies: true };
  let merged = lecture;
  requestPersistence();
  try {
    await update<unknown>(
      key,
      (old) => {
        if (isSavedLecture(old)) merged = mergeLectures(base, lecture, old.lecture, onConflict);
        else if (old !== undefined) throw new Error('a record in an unknown format is never overwritten');
        return { ...record, lecture: merged };
      },
      database,
    );
    unsaved.delete(key);
    return merged;
  } catch {
    unsaved.set(key, { record, base });
    return lecture;
  }
}

export async function deleteLecture(key: string): Promise<void> {
  unsaved.delete(key);
  await del(key, database).catch(() => undefined);
}

const canonicalTexts = new WeakMap<Lecture, string>();

/** Equal for equal lectures. The builder saves the releases that it has inferred. */
async function canonical(lecture: Lecture): Promise<string> {
  if (!canonicalTexts.has(lecture))
    canonicalTexts.set(lecture, JSON.stringify(v.parse(lectureSchema, await restoreLecture(lecture))));
  return canonicalTexts.get(lecture)!;
}

/** Adds a lecture unless an equal one is here already, and returns its key. It never replaces another. A backup gives its `storedKey`, and the lectures that are `here`. */
export async function addLecture(
  lecture: Lecture,
  storedKey?: string,
  here?: readonly SavedLecture[],
): Promise<string> {
  const all = here ?? (await savedLectures());
  for (const other of all.filter((one) => one.lecture.id === lecture.id))
    if ((await canonical(other.lecture)) === (await canonical(lecture))) return other.key;
  const key = storedKey === undefined || all.some((other) => other.key === storedKey) ? newId() : storedKey;
  await saveLecture(key, storedKey === undefined ? await restoreLecture(lecture) : lecture);
  return key;
}
