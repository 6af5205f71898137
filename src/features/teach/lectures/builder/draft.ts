/** The lecture being edited, with undo, autosave and the changes of other tabs. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { type MergeConflict, mergeLectures } from '../../../../course/lecture/merge.ts';
import { createAutosave, type SaveStatus } from '../../../../app/shell/autosave.ts';
import { backUpSoon } from '../backup/backup-file.ts';
import { findLecture } from '../storage/find-lecture.ts';
import { savedLecture, saveLecture } from '../storage/saved-lectures.ts';
import { hasUnsavedParts } from '../storage/unsaved-work.ts';

interface Edit {
  readonly before: Lecture;
  readonly after: Lecture;
  readonly field?: string | undefined;
  readonly when: number;
}

interface DraftState {
  readonly lecture: Lecture;
  readonly status: SaveStatus;
  readonly undo: readonly Edit[];
  readonly redo: readonly Edit[];
  /** What two tabs changed at once, until the user dismisses the notice. */
  readonly conflicts: readonly MergeConflict[];
}

export interface LectureDraft {
  readonly key: string;
  readonly store: StoreApi<DraftState>;
  /** Edits to the same `field` are undone together, unless `pause` ms lie between them. */
  readonly edit: (change: (lecture: Lecture) => Lecture, field?: string, pause?: number) => void;
  /** Resolves once the edits are stored, and those of other tabs are here. */
  readonly saveNow: () => Promise<void>;
  readonly revert: (direction: 'undo' | 'redo') => void;
  /** Follows other tabs, and warns before unsaved work is closed. Returns a function that stops it. */
  readonly watch: () => () => void;
}

const MAX_UNDO = 200;
const TYPING_PAUSE_MS = 1500;

const channelOf = (key: string): BroadcastChannel => new BroadcastChannel(`parley lecture ${key}`);

/** Tells the builders in other tabs that the stored lecture has changed. */
export function announceChange(key: string): void {
  const channel = channelOf(key);
  channel.postMessage([]);
  channel.close();
}

/** `stored` is the version in the database, which `opened` may already differ from. */
export function createDraft(key: string, stored: Lecture, opened: Lecture): LectureDraft {
  const store = createStore<DraftState>(() => ({
    lecture: opened,
    status: hasUnsavedParts(key, opened) ? 'refused' : 'saved',
    undo: [],
    redo: [],
    conflicts: [],
  }));
  let base = stored;
  let channel: BroadcastChannel | undefined;

  function report(found: readonly MergeConflict[]): void {
    if (found.length > 0) store.setState(({ conflicts }) => ({ conflicts: [...conflicts, ...found] }));
  }

  async function saveAndMerge(): Promise<void> {
    const sent = store.getState().lecture;
    const hasChanges = sent !== base;
    const found: MergeConflict[] = [];
    const onConflict = (conflict: MergeConflict): void => void found.push(conflict);
    const received = hasChanges
      ? await saveLecture(key, sent, base, onConflict)
      : ((await savedLecture(key)) ?? sent);
    // The user may have typed on in the meantime.
    const now = store.getState().lecture;
    const lecture = mergeLectures(sent, now, received, onConflict);
    if (channel && (hasChanges || found.length > 0)) channel.postMessage(found);
    else if (hasChanges) announceChange(key);
    if (hasChanges) backUpSoon(key);
    report(found);
    base = now === sent ? lecture : received;
    store.setState({ lecture });
  }

  const autosave = createAutosave({
    pause: 0,
    save: saveAndMerge,
    isRefused: () => hasUnsavedParts(key, store.getState().lecture),
    onStatus: (status) => store.setState({ status }),
  });
  const synchronize = (): void => void autosave.saveNow();

  function commit(change: Partial<DraftState> & Pick<DraftState, 'lecture'>): void {
    store.setState(change);
    autosave.edited();
  }

  return {
    key,
    store,
    saveNow: autosave.saveNow,
    edit(change, field, pause = TYPING_PAUSE_MS) {
      const { lecture, undo } = store.getState();
      const [after, last, when] = [change(lecture), undo.at(-1), Date.now()];
      // A missing PDF may have arrived, and been refused.
      if (after === lecture) {
        backUpSoon(key);
        return synchronize();
      }
      const continues = field !== undefined && last?.field === field && when - last.when < pause;
      const before = continues ? mergeLectures(last.after, last.before, lecture) : lecture;
      commit({
        lecture: after,
        redo: [],
        undo: [...undo.slice(-MAX_UNDO, continues ? -1 : undefined), { before, after, field, when }],
      });
    },
    revert(direction) {
      const state = store.getState();
      const last = state[direction].at(-1);
      if (!last) return;
      const opposite = direction === 'undo' ? 'redo' : 'undo';
      const lecture = mergeLectures(last.after, last.before, state.lecture, (found) => report([found]));
      commit({
        lecture,
        [direction]: state[direction].slice(0, -1),
        [opposite]: [...state[opposite], { before: state.lecture, after: lecture, when: 0 }],
      });
    },
    watch() {
      channel = channelOf(key);
      channel.onmessage = ({ data }: MessageEvent<unknown>) => {
        if (Array.isArray(data)) report(data as MergeConflict[]);
        synchronize();
      };
      const stopWatching = autosave.watchPage();
      synchronize();
      return () => {
        stopWatching();
        channel?.close();
        channel = undefined;
      };
    },
  };
}

let lastOpened: LectureDraft | undefined;

/** The builder, the editor and the projector share one draft, so that Undo covers them all. Rejects with a message for the user. */
export async function openDraft(key: string): Promise<LectureDraft> {
  const [stored, opened] = await Promise.all([savedLecture(key), findLecture(key)]);
  if (lastOpened?.key !== key || lastOpened.store.getState().lecture.id !== opened.id)
    return (lastOpened = createDraft(key, stored ?? opened, opened));
  const draft = lastOpened;
  await draft.saveNow();
  return draft;
}
