/** Remembers the list from which the reader has opened a challenge, so that the challenge can lead back there, even after a reload. */

const KEY = 'parley.challenge-list';

/** The lesson's id, followed by the address of the list. */
let opened: string | null | undefined;
let isReturning = false;

/** The reader leaves the current page for a challenge of this lesson. */
export function noteList(lesson: string): void {
  opened = lesson + (location.hash || '#/');
  try {
    sessionStorage.setItem(KEY, opened);
  } catch {
    // The way back then lasts until a reload.
  }
}

/** The address of that page. */
export function listOf(lesson: string): string | undefined {
  try {
    opened ??= sessionStorage.getItem(KEY);
  } catch {
    return undefined;
  }
  return opened?.startsWith(`${lesson}#/`) ? opened.slice(lesson.length) : undefined;
}

export function returnToList(): void {
  isReturning = true;
}

/** The reader has asked for the list again, so it should be open and in sight. */
export const isBackAtList = (): boolean => isReturning;

export function noteListShown(): void {
  isReturning = false;
}
