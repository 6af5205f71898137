/**
 * Stores the user's lessons in IndexedDB. If storage fails, a lesson stays in memory and the caller can offer
 * a download.
 */
import { del, get, keys, update } from 'idb-keyval';
import { digest } from '../../course/lesson/ids/digest.ts';
import { openDatabase } from '../shell/database.ts';
import { requestPersistence } from '../shell/persistence.ts';
import { EMBEDDED_LESSON_ID, enclosedLesson } from '../../playback/links/embedded-source.ts';

/** Shown for an unknown lesson id. */
export const LESSON_NOT_FOUND = 'There is no such lesson in this browser.';

export interface OwnLesson {
  /** Begins with `own-`. */
  readonly id: string;
  readonly markdown: string;
  /** When it was last written, ms since 1970. */
  readonly changed: number;
  /** The editor's serialized undo history. */
  readonly undo?: unknown;
  /** Changes with each save, to detect edits in another window. Old records have none. */
  readonly version?: string | undefined;
}

/** `conflict`: another window saved a newer version, which was not overwritten. */
export type SaveResult = 'saved' | 'refused' | 'conflict';

/** Lessons that could not be saved. */
const unsaved = new Map<string, OwnLesson>();

/** Whether a lesson exists only in this page, because the browser refused to save it. */
export const isUnsaved = (id: string): boolean => unsaved.has(id);

const database = openDatabase('parley-lessons', 'lessons');

export const isOwnLesson = (value: unknown): value is OwnLesson =>
  typeof value === 'object' &&
  value !== null &&
  typeof (value as Partial<OwnLesson>).id === 'string' &&
  typeof (value as Partial<OwnLesson>).markdown === 'string';

/** A random lesson id. */
export function newId(): string {
  const digits = crypto.getRandomValues(new Uint8Array(8));
  return `own-${[...digits].map((digit) => (digit % 36).toString(36)).join('')}`;
}

/** Loads a lesson by id. */
export async function ownLesson(id: string): Promise<OwnLesson | undefined> {
  if (id === EMBEDDED_LESSON_ID) {
    const markdown = enclosedLesson();
    return markdown === undefined ? undefined : { id, markdown, changed: 0 };
  }
  const read: unknown = unsaved.get(id) ?? (await get<unknown>(id, database).catch(() => undefined));
  const found = isOwnLesson(read) ? read : undefined;
  const draft = readDraft(id);
  if (!draft) return found;
  // Text left by a closing page is the newest, unless the database received it after all.
  if (
    !isUnsaved(id) &&
    (draft.lesson.version === found?.version || draft.lesson.markdown === found?.markdown)
  ) {
    discardDraft(id);
    return found;
  }
  if (found && isUnsaved(id) && found.changed > draft.lesson.changed) return found;
  const first = await saveLesson(draft.lesson, draft.known);
  const result =
    first === 'conflict'
      ? await saveLesson({ ...draft.lesson, id: sharedId(draft.lesson.markdown) }, [])
      : first;
  if (result === 'saved') discardDraft(id);
  return first === 'conflict' ? found : draft.lesson;
}

/** Saves a lesson. With `known`, it overwrites only one of those versions. */
export async function saveLesson(
  lesson: OwnLesson,
  known?: readonly OwnLesson['version'][],
): Promise<SaveResult> {
  let saveResult: SaveResult = 'saved';
  const isDone = await update<unknown>(
    lesson.id,
    (old) => {
      if (!known || old === undefined) return lesson;
      if (isOwnLesson(old) && (known.includes(old.version) || old.markdown === lesson.markdown))
        return lesson;
      saveResult = 'conflict';
      return old;
    },
    database,
  ).then(
    () => true,
    () => false,
  );
  requestPersistence();
  if (isDone) unsaved.delete(lesson.id);
  else unsaved.set(lesson.id, lesson);
  return isDone ? saveResult : 'refused';
}

/** A draft written to localStorage on unload, when there is no time for IndexedDB. */
interface Draft {
  readonly lesson: OwnLesson;
  readonly known: readonly OwnLesson['version'][];
}

const DRAFT_PREFIX = 'parley.left.';

/** Stores a draft synchronously. Returns whether it succeeded. */
export function saveDraft(lesson: OwnLesson, known: Draft['known']): boolean {
  try {
    // Omit the undo history to save space.
    const draft: Draft = { lesson: { ...lesson, undo: undefined }, known };
    localStorage.setItem(DRAFT_PREFIX + lesson.id, JSON.stringify(draft));
    return true;
  } catch {
    return false;
  }
}

/** Removes the text that `saveDraft` stored, once the database has it. */
export function discardDraft(id: string): void {
  try {
    localStorage.removeItem(DRAFT_PREFIX + id);
  } catch {
    // Storage is blocked, so nothing was left.
  }
}

/** The ids of the lessons for which `saveDraft` stored a text. */
function draftIds(): readonly string[] {
  try {
    return Object.keys(localStorage).flatMap((key) =>
      key.startsWith(DRAFT_PREFIX) ? [key.slice(DRAFT_PREFIX.length)] : [],
    );
  } catch {
    return [];
  }
}

function readDraft(id: string): Draft | undefined {
  try {
    const draft: unknown = JSON.parse(localStorage.getItem(DRAFT_PREFIX + id) ?? 'null');
    const { lesson, known } = (draft ?? {}) as Partial<Draft>;
    if (!isOwnLesson(lesson) || lesson.id !== id || !known) return undefined;
    // JSON turns the missing version of a lesson that was never edited into null.
    return { lesson, known: known.map((version) => version ?? undefined) };
  } catch {
    return undefined;
  }
}

/** Deletes a lesson. */
export async function deleteLesson(id: string): Promise<void> {
  unsaved.delete(id);
  discardDraft(id);
  await del(id, database).catch(() => undefined);
}

/** All of the user's lessons, newest first. */
export async function ownLessons(): Promise<readonly OwnLesson[]> {
  const stored = await keys<string>(database).catch(() => []);
  const ids = [...new Set([...stored.map(String), ...unsaved.keys(), ...draftIds()])];
  const all = await Promise.all(ids.map(ownLesson));
  return all.flatMap((lesson) => lesson ?? []).sort((a, b) => b.changed - a.changed);
}

/** The id that a text gets on every device that receives it. */
const sharedId = (markdown: string): string => `own-${digest(markdown, 10)}`;

/** Adds a lesson unless the same text is already here, and returns its id. It never replaces a different text. A caller that adds many passes those that are `here`. */
export async function importLesson(
  { id, markdown, changed }: OwnLesson,
  here?: readonly OwnLesson[],
): Promise<string> {
  const lessons = here ?? (await ownLessons());
  const same = lessons.find((lesson) => lesson.markdown === markdown);
  if (same) return same.id;
  const isFree = id !== EMBEDDED_LESSON_ID && lessons.every((lesson) => lesson.id !== id);
  if (isFree && (await saveLesson({ id, markdown, changed }, [])) !== 'conflict') return id;
  const copy = { id: newId(), markdown, changed };
  await saveLesson(copy);
  return copy.id;
}

/** Adds a lesson that came in a link, and returns its id. */
export const importSharedLesson = (markdown: string): Promise<string> =>
  importLesson({ id: sharedId(markdown), markdown, changed: Date.now() });
