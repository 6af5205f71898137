/** Keeps a file that the lecturer has chosen equal to a lecture's backup, with the File System Access API. */
import { del, get, set } from 'idb-keyval';
import { createStore } from 'zustand/vanilla';
import { archivePieces } from '../../../../course/lecture/archive.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { oversize } from '../../../../course/lecture/parse.ts';
import { writeLecture } from '../../../../course/lecture/write.ts';
import { fileStemFrom } from '../../../../course/lesson/ids/id.ts';
import { messageOf } from '../../../../engine/words.ts';
import { type Autosave, createAutosave } from '../../../../app/shell/autosave.ts';
import { openDatabase } from '../../../../app/shell/database.ts';
import { deckList } from '../decks/deck-list.ts';
import { findLecture } from '../storage/find-lecture.ts';

const READ_WRITE = { mode: 'readwrite' } as const;

/** TypeScript declares only the parts of the API that every browser has. */
export interface ChosenFile extends Pick<FileSystemFileHandle, 'name' | 'getFile' | 'createWritable'> {
  queryPermission(descriptor: typeof READ_WRITE): Promise<PermissionState>;
  requestPermission(descriptor: typeof READ_WRITE): Promise<PermissionState>;
}
declare const showSaveFilePicker: (options: object) => Promise<ChosenFile>;

export const canKeepFile = (): boolean => 'showSaveFilePicker' in globalThis;

/** A lecture's digest, and the file that was written from it. */
interface Version extends Pick<File, 'size' | 'lastModified'> {
  readonly digest: string;
}

interface BackupRecord {
  readonly handle: ChosenFile;
  /** What the file may hold: nothing at first, and either of two if the page closed while it was being replaced. */
  readonly versions: readonly Version[];
}

export interface BackupState {
  readonly name: string;
  /** The file lacks the latest edits, or may lack them. */
  readonly isBehind: boolean;
  /** Why it is not being updated. */
  readonly obstacle?: 'permission' | 'moved' | 'changed' | { readonly error: string };
}

/** By the lecture's key. Null if it has no file, and absent until that is known. */
export const backupStates = createStore<Readonly<Record<string, BackupState | null>>>(() => ({}));

const PAUSE_MS = 2000;
/** Some file systems, and programs that synchronize folders, round a file's time. */
const TIME_TOLERANCE_MS = 2000;

const database = openDatabase('parley-backup-files', 'files');
/** Full storage must not stop the backup, which is then the only lasting copy. */
const unsaved = new Map<string, BackupRecord>();

const recordOf = async (key: string): Promise<BackupRecord | undefined> =>
  unsaved.get(key) ?? (await get<BackupRecord>(key, database).catch(() => undefined));

const keepRecord = (key: string, record: BackupRecord): Promise<unknown> =>
  set(key, record, database).then(
    () => unsaved.delete(key),
    () => unsaved.set(key, record),
  );

/** A deck is named after its content, so the text stands for the decks too. */
async function digestOf(lecture: Lecture): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(writeLecture(lecture)));
  return new Uint8Array(digest).join();
}

const stemOf = ({ title, id }: Lecture): string => `${fileStemFrom(title) || id}-with-notes`;

/** Rejects if they would not restore the lecture, because an older backup that does must then stay. */
async function filesOf(lecture: Lecture): Promise<Parameters<typeof archivePieces>[0]> {
  const { lectureCopy } = await import('../share/export.ts');
  const { text, decks, missing } = await lectureCopy(lecture, 'all');
  const flaw = missing.length > 0 ? `this browser does not have ${deckList(missing)}` : oversize(text);
  if (flaw !== undefined) throw new Error(flaw);
  return new Map([
    [`${stemOf(lecture)}.md`, new Blob([text])],
    ...decks.map(({ name, file }) => [name, file] as const),
  ]);
}

/** The browser replaces the file only when the stream closes, so a failure leaves the last backup whole. */
async function write(
  handle: ChosenFile,
  lecture: Lecture,
  beforeReplacing: (size: number) => Promise<unknown>,
): Promise<void> {
  const files = await filesOf(lecture);
  const stream = await handle.createWritable();
  let size = 0;
  try {
    for await (const piece of archivePieces(files)) {
      size += piece.length;
      await stream.write(piece);
    }
  } catch (error) {
    await stream.abort().catch(() => undefined);
    throw error;
  }
  await beforeReplacing(size);
  await stream.close();
}

async function bringUpToDate(
  key: string,
  { handle, versions }: BackupRecord,
): Promise<Omit<BackupState, 'name'>> {
  const lecture = await findLecture(key);
  const digest = await digestOf(lecture);
  const mayDiffer = (some: readonly Version[]): boolean =>
    some.length === 0 || some.some((one) => one.digest !== digest);
  if ((await handle.queryPermission(READ_WRITE)) !== 'granted')
    return { isBehind: mayDiffer(versions), obstacle: 'permission' };
  const file = await handle.getFile();
  const found = versions.filter(
    ({ size, lastModified }) =>
      size === file.size && Math.abs(lastModified - file.lastModified) <= TIME_TOLERANCE_MS,
  );
  // It may hold newer work from another computer.
  if (found.length === 0 && versions.length > 0) return { isBehind: true, obstacle: 'changed' };
  if (mayDiffer(found))
    await write(handle, lecture, (size) =>
      keepRecord(key, { handle, versions: [...found, { digest, size, lastModified: Date.now() }] }),
    );
  const { size, lastModified } = await handle.getFile();
  if (mayDiffer(versions) || mayDiffer(found))
    await keepRecord(key, { handle, versions: [{ digest, size, lastModified }] });
  return { isBehind: false };
}

/** Tabs take turns, and each writes the stored lecture, so an older version never replaces a newer one. */
const inTurn = async <T>(key: string, work: () => Promise<T>): Promise<T> =>
  await navigator.locks.request(`parley backup ${key}`, work);

async function updatedState(key: string): Promise<BackupState | null> {
  const record = await recordOf(key);
  if (!record) return null;
  const state = await bringUpToDate(key, record).catch((error: unknown): Omit<BackupState, 'name'> => ({
    isBehind: true,
    obstacle:
      error instanceof DOMException && error.name === 'NotFoundError' ? 'moved' : { error: messageOf(error) },
  }));
  return { name: record.handle.name, ...state };
}

const writers = new Map<string, Autosave>();

function writerOf(key: string): Autosave {
  let state: BackupState | null | undefined;
  const writer =
    writers.get(key) ??
    createAutosave({
      pause: PAUSE_MS,
      save: async () => void (state = await inTurn(key, () => updatedState(key))),
      // The browser has the edits, and the next visit writes them.
      saveCopy: () => true,
      onStatus(status) {
        if (state !== undefined)
          backupStates.setState({
            [key]: state && { ...state, isBehind: state.isBehind || status !== 'saved' },
          });
      },
    });
  if (!writers.has(key)) writer.watchPage();
  writers.set(key, writer);
  return writer;
}

/** Call it after each change to a stored lecture. The file follows once the edits pause. */
export function backUpSoon(key: string): void {
  if (canKeepFile()) writerOf(key).edited();
}

/** Compares the file with the lecture, and writes it if it is behind. */
export const backUpNow = (key: string): Promise<void> => writerOf(key).saveNow();

/** The browser allows this only just after a click. Rejects with the reason if no backup can be made. */
export async function chooseBackupFile(key: string): Promise<void> {
  const lecture = await findLecture(key);
  // Choosing a file empties it, and it may be an earlier backup.
  await filesOf(lecture);
  const handle = await showSaveFilePicker({
    id: 'lecture-backup',
    suggestedName: `${stemOf(lecture)}.zip`,
    types: [{ description: 'Lecture backup', accept: { 'application/zip': ['.zip'] } }],
  }).catch((error: unknown) => {
    if (!(error instanceof DOMException && error.name === 'AbortError')) throw error;
  });
  if (!handle) return;
  await inTurn(key, () => keepRecord(key, { handle, versions: [] }));
  await backUpNow(key);
}

/** The browser may forget its permission when the site's last tab closes, and asks again only just after a click. */
export async function resumeBackup(key: string): Promise<void> {
  await (await recordOf(key))?.handle.requestPermission(READ_WRITE);
  await backUpNow(key);
}

/** The file stays as it is. */
export async function stopBackup(key: string): Promise<void> {
  unsaved.delete(key);
  await inTurn(key, () => del(key, database));
  await backUpNow(key);
}
