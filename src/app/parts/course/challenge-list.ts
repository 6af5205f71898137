/** Remembers the list from which the reader has opened a challenge, so that the challenge can lead back there. */

let opened: { readonly lesson: string; readonly list: string } | undefined;
let isReturning = false;

/** The reader leaves the current page for a challenge of this lesson. */
export function noteList(lesson: string): void {
  opened = { lesson, list: location.hash || '#/' };
}

/** The address of that page. */
export const listOf = (lesson: string): string | undefined =>
  opened?.lesson === lesson ? opened.list : undefined;

export function returnToList(): void {
  isReturning = true;
}

/** The reader has asked for the list again, so it should be open and in sight. */
export const isBackAtList = (): boolean => isReturning;

export function noteListShown(): void {
  isReturning = false;
}
