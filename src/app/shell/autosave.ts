/**
 * Decides when an editor saves: after a pause in typing, when the page is hidden or closed, and when the editor is
 * left. Saves never overlap, and an edit made during one is saved by the next. What a save writes, and how it treats
 * another tab's changes, is up to the editor.
 */

export type SaveStatus = 'saved' | 'saving' | 'refused';

export const SAVE_STATUS_TEXT: Readonly<Record<SaveStatus, string>> = {
  saved: 'Saved in this browser',
  saving: 'Saving…',
  refused: 'Not saved',
};

export interface AutosaveOptions {
  /** How long typing must pause before a save, in ms. With 0, every edit starts one. */
  readonly pause: number;
  /** Writes the current content. It returns no promise if the storage is synchronous. */
  readonly save: (trigger: 'automatic' | 'requested') => Promise<void> | undefined;
  /** Whether the browser has refused some of the content, which then exists only in memory. */
  readonly isRefused?: () => boolean;
  /** Stores a copy synchronously, because a closing page may not live to finish `save`. Returns whether it could. */
  readonly saveCopy?: () => boolean;
  readonly onStatus?: (status: SaveStatus) => void;
}

export interface Autosave {
  status(this: void): SaveStatus;
  /** Call it after each edit. */
  edited(this: void): void;
  /** Saves without waiting for a pause, also if nothing was edited. */
  saveNow(this: void): Promise<void>;
  /** Saves when the page is hidden or closed. Returns a function that saves once more, and stops that. */
  watchPage(this: void): () => void;
}

export function createAutosave({ pause, save, isRefused, saveCopy, onStatus }: AutosaveOptions): Autosave {
  let edits = 0;
  let savedEdits = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let running: Promise<void> | undefined;
  let queued: Promise<void> | undefined;

  const status = (): SaveStatus => (isRefused?.() ? 'refused' : savedEdits === edits ? 'saved' : 'saving');

  function start(trigger: 'automatic' | 'requested'): Promise<void> {
    clearTimeout(timer);
    if (running) {
      const next = (): Promise<void> => {
        queued = undefined;
        return start(trigger);
      };
      return (queued ??= running.then(next, next));
    }
    const included = edits;
    const finish = (): void => {
      savedEdits = included;
      onStatus?.(status());
    };
    running = save(trigger)
      ?.then(finish)
      .finally(() => (running = undefined));
    if (!running) finish();
    return running ?? Promise.resolve();
  }

  function onLeaving(event: Event): void {
    if (status() === 'saved') return;
    const hasCopy = saveCopy?.() ?? false;
    void start('automatic');
    if (event.type === 'beforeunload' && !hasCopy && status() !== 'saved') event.preventDefault();
  }

  return {
    status,
    edited() {
      edits += 1;
      onStatus?.(status());
      clearTimeout(timer);
      if (pause === 0) void start('automatic');
      else timer = setTimeout(() => void start('automatic'), pause);
    },
    saveNow: () => start('requested'),
    watchPage() {
      // No one event is reliable: a phone may discard a hidden page without any further event.
      const events = [
        [window, 'beforeunload'],
        [window, 'pagehide'],
        [document, 'visibilitychange'],
      ] as const;
      for (const [target, type] of events) target.addEventListener(type, onLeaving);
      return () => {
        for (const [target, type] of events) target.removeEventListener(type, onLeaving);
        // The page stays open, so no copy is needed.
        if (status() !== 'saved') void start('automatic');
      };
    },
  };
}
