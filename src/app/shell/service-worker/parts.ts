/** The parts in which the site is stored for offline use, and the messages about them between a page and the service worker. */

/** A first visit stores only the course, which includes the lab. */
export const PARTS = ['course', 'teaching', 'editor', 'build', 'export'] as const;

export type OfflinePart = (typeof PARTS)[number];

/** `everything` includes the parts that later versions add. */
export type OfflineSelection = OfflinePart | 'everything';

/** An entry of the list that the build puts at the head of the service worker. */
export interface SiteFile {
  readonly url: string;
  /** Null if the name holds a hash of the content. */
  readonly revision: string | null;
  /** The start of its SHA-256, in hexadecimal. */
  readonly hash?: string;
  /** For an HTML page, the pieces of text that identify it. */
  readonly marks?: readonly string[];
  /** The parts that need it. Absent for a file of the course. */
  readonly parts?: readonly OfflinePart[];
}

/** Adds to what this browser keeps. The answer is a `StoreReport` on the message's port. */
export interface StoreRequest {
  readonly store: readonly OfflineSelection[];
}

export interface StoreReport {
  /** The page asks again while it is `downloading`, which also keeps the browser from stopping the worker. */
  readonly state: 'done' | 'downloading' | 'failed';
  /** The parts that lack a file. */
  readonly missing: readonly OfflinePart[];
}
