/** A site and its class server are updated separately, so a page names the version of the requests that it sends. */

/**
 * Raise it when a page may send what a released server refuses, or needs a reply that such a server does not give.
 * A feature that the page uses only once `status` has announced it needs no new version.
 */
export const VOTING_VERSION = 1;

/** Raise it when the server stops understanding the pages of a release. */
const OLDEST_VERSION = 1;

/** Why this server cannot serve a page, if it cannot. A page that names no version has the first. */
export function incompatibility(version: unknown = 1): string | undefined {
  if (typeof version !== 'number' || version > VOTING_VERSION)
    return 'The class server runs an older version of Parley than this site, and its administrator needs to update it.';
  return version < OLDEST_VERSION
    ? 'This page is from an older version of Parley than the class server, and the site needs to be updated.'
    : undefined;
}
