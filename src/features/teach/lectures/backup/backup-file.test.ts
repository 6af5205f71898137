import { beforeEach, expect, it, vi } from 'vitest';
import {
  backupOf,
  editPassage,
  importItems,
  withEmptyBrowser,
} from '../../../../../tools/testing/own-lectures.ts';
import { archivePieces, unpackLectureFile } from '../../../../course/lecture/archive.ts';
import { newItem } from '../../../../course/lecture/lecture.ts';
import { addItem } from '../add-item.ts';
import { openDraft } from '../builder/draft.ts';
import {
  backUpNow,
  backupStates,
  type ChosenFile,
  chooseBackupFile,
  resumeBackup,
  stopBackup,
} from './backup-file.ts';

withEmptyBrowser();

/** A file on disk, with what the browser allows. */
let disk: { file?: File; permission: PermissionState; isFull?: boolean; onReplaced?: () => void };

const handle = {
  name: 'week.zip',
  queryPermission: () => Promise.resolve(disk.permission),
  requestPermission: () => Promise.resolve((disk.permission = 'granted')),
  getFile: () =>
    disk.file ? Promise.resolve(disk.file) : Promise.reject(new DOMException('', 'NotFoundError')),
  createWritable() {
    const pieces: BlobPart[] = [];
    return Promise.resolve({
      write: (piece: BlobPart) =>
        disk.isFull ? Promise.reject(new Error('The disk is full.')) : pieces.push(piece),
      abort: () => Promise.resolve(),
      close() {
        disk.file = new File(pieces, 'week.zip');
        disk.onReplaced?.();
      },
    } as never);
  },
} satisfies ChosenFile;

beforeEach(() => {
  disk = { permission: 'granted' };
  const clone = structuredClone;
  vi.stubGlobal('structuredClone', (value?: object) =>
    value && 'handle' in value ? { ...value } : clone(value),
  );
  vi.stubGlobal('document', Object.assign(new EventTarget(), { querySelector: () => null }));
  vi.stubGlobal('navigator', { locks: { request: (_: string, work: () => unknown) => work() } });
  vi.stubGlobal('showSaveFilePicker', () => {
    disk.file = new File([], 'week.zip');
    return Promise.resolve(handle);
  });
});

const SLIDE = '## Welcome {#w}\n\n> [!speaker]\n> PRIVATE';
const stateOf = (key: string) => backupStates.getState()[key];
const textOnDisk = async () =>
  new TextDecoder().decode(await (await unpackLectureFile(disk.file!))![0]!.arrayBuffer());

async function backedUp(items = SLIDE): Promise<string> {
  const key = await importItems(items);
  await chooseBackupFile(key);
  expect(stateOf(key)).toEqual({ name: 'week.zip', isBehind: false });
  return key;
}

async function retitle(key: string, title = 'Edited'): Promise<void> {
  const draft = await openDraft(key);
  draft.edit((old) => ({ ...old, title }));
  await draft.saveNow();
}

it.each([
  ['the builder or the projector', retitle],
  ['the editor', (key: string) => editPassage(key, 'a', (text) => `${text}\n`)],
  ['the lab', (key: string) => addItem({ ...newItem('slide'), id: 'added', title: 'Added' }, { key })],
])('follows an edit in %s by itself, and is behind until then', async (_, edit) => {
  const key = await backedUp(`${SLIDE}\n\n## {#a step=raft-one-leader/majority}`);
  const before = await textOnDisk();
  expect(before).toContain('PRIVATE');
  await edit(key);
  expect(stateOf(key)).toMatchObject({ isBehind: true });
  // Leaving the page cuts the pause short.
  document.dispatchEvent(new Event('visibilitychange'));
  await vi.waitFor(() => expect(stateOf(key)).toMatchObject({ isBehind: false }), 20_000);
  expect(await textOnDisk()).toBe(await backupOf(key));
  expect(await textOnDisk()).not.toBe(before);
});

it('without permission, is behind only after an edit, and catches up once it is allowed', async () => {
  const key = await backedUp();
  disk.permission = 'prompt';
  await backUpNow(key);
  expect(stateOf(key)).toMatchObject({ isBehind: false, obstacle: 'permission' });
  await retitle(key);
  await backUpNow(key);
  expect(stateOf(key)).toMatchObject({ isBehind: true, obstacle: 'permission' });
  await resumeBackup(key);
  expect([stateOf(key), await textOnDisk()]).toEqual([
    { name: 'week.zip', isBehind: false },
    await backupOf(key),
  ]);
});

const addMissingPage = (key: string) =>
  addItem({ ...newItem('page', 'lost-1234.pdf#1'), id: 'page' }, { key });

it.each([
  ['moved', () => delete disk.file],
  ['changed', () => (disk.file = new File(['from another computer'], 'week.zip'))],
  [{ error: 'The disk is full.' }, () => (disk.isFull = true)],
  [{ error: expect.stringContaining('does not have') as string }, addMissingPage],
])('reports %j, and leaves the file as it is', async (obstacle, spoil) => {
  const key = await backedUp();
  await spoil(key);
  const { file } = disk;
  await retitle(key);
  await backUpNow(key);
  expect(stateOf(key)).toMatchObject({ isBehind: true, obstacle });
  expect(disk.file).toBe(file);
});

it('knows its own file although it never heard that the write had ended', async () => {
  const key = await backedUp();
  await retitle(key);
  disk.onReplaced = () => {
    throw new Error('The page has closed.');
  };
  await backUpNow(key);
  await backUpNow(key);
  expect(stateOf(key)).toEqual({ name: 'week.zip', isBehind: false });
});

it('does not let an earlier backup be chosen, which empties it, while the lecture lacks a PDF', async () => {
  const key = await importItems(SLIDE);
  await addMissingPage(key);
  await expect(chooseBackupFile(key)).rejects.toThrow('does not have');
  expect(disk.file).toBeUndefined();
  await backUpNow(key);
});

it('goes on when the browser’s storage is full, and stops when asked', async () => {
  const key = await backedUp();
  Object.assign(indexedDB, { isFull: true });
  for (const title of ['First', 'Second']) {
    await retitle(key, title);
    await backUpNow(key);
    expect(await textOnDisk()).toContain(title);
  }
  await stopBackup(key);
  await retitle(key, 'Third');
  await backUpNow(key);
  expect([stateOf(key), await textOnDisk()]).toEqual([null, expect.stringContaining('Second')]);
});

it.each([0, 1 << 20, (1 << 20) + 1])('packs a PDF of %i bytes', async (length) => {
  const pdf = Buffer.alloc(length, 'slides');
  const pieces = [];
  for await (const piece of archivePieces(new Map([['a.pdf', new Blob([pdf])]]))) pieces.push(piece);
  const [unpacked] = (await unpackLectureFile(new File(pieces, 'a.zip')))!;
  expect(pdf.equals(Buffer.from(await unpacked!.arrayBuffer()))).toBe(true);
});
