/** The text in the lesson editor, which saves itself. After a conflict with another window it continues in a copy. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { writeRoute } from '../../playback/links/route.ts';
import {
  discardDraft,
  isUnsaved,
  newId,
  type OwnLesson,
  saveDraft,
  saveLesson,
} from '../../app/own-lessons/own-lessons.ts';
import { type Autosave, createAutosave, type SaveStatus } from '../../app/shell/autosave.ts';

/** How long typing must pause before a save, in ms. */
const PAUSE = 700;

export interface EditedLesson extends Pick<Autosave, 'saveNow' | 'watchPage'> {
  /** `id` changes after a conflict. */
  readonly store: StoreApi<{ readonly id: string; readonly text: string; readonly status: SaveStatus }>;
  /** The editor's undo history when it was last closed. */
  readonly undo?: unknown;
  /** `undoHistory` is called at the next save, which stores its result with the text. */
  edit(this: void, text: string, undoHistory: () => unknown): void;
}

export function createEditedLesson(own: OwnLesson): EditedLesson {
  const store: EditedLesson['store'] = createStore(() => ({
    id: own.id,
    text: own.markdown,
    status: isUnsaved(own.id) ? 'refused' : 'saved',
  }));
  /** The versions that this window has seen, and so may overwrite. */
  const versions = [own.version];
  let savedText = own.markdown;
  let undoHistory = (): unknown => own.undo;
  /** The last draft that this window wrote to localStorage. */
  let draft: OwnLesson | undefined;

  function nextVersion(): OwnLesson {
    const { id, text } = store.getState();
    const version = newId();
    versions.push(version);
    return { id, markdown: text, changed: Date.now(), undo: undoHistory(), version };
  }

  async function save(): Promise<void> {
    const { id, text } = store.getState();
    const earlierDraft = draft;
    if (text !== savedText || isUnsaved(id)) {
      const lesson = nextVersion();
      let result = await saveLesson(lesson, versions);
      if (result === 'conflict') {
        const copy = { ...lesson, id: newId() };
        result = await saveLesson(copy);
        store.setState({ id: copy.id });
        history.replaceState(null, '', writeRoute({ page: 'write', own: copy.id }));
      }
      if (result !== 'saved') return;
      savedText = text;
    }
    // A draft that was written during this save may be newer than the saved text.
    if (draft && draft === earlierDraft) {
      discardDraft(draft.id);
      draft = undefined;
    }
  }

  const { edited, saveNow, watchPage } = createAutosave({
    pause: PAUSE,
    save,
    isRefused: () => isUnsaved(store.getState().id),
    saveCopy: () => saveDraft((draft = nextVersion()), versions),
    onStatus: (status) => store.setState({ status }),
  });

  return {
    store,
    undo: own.undo,
    saveNow,
    watchPage,
    edit(text, currentHistory) {
      undoHistory = currentHistory;
      store.setState({ text });
      edited();
    },
  };
}
