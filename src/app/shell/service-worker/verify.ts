/** Decides whether a response is the file that the build listed. */
import { hasMarks, isParleyPage } from '../../../playback/links/page-marks.ts';
import type { SiteFile } from './parts.ts';

/** A host may answer for any file with its login or its home page, and call that a success. */
const isPageInstead = (url: string, { headers }: Response): boolean =>
  !url.endsWith('.html') && (headers.get('content-type') ?? '').startsWith('text/html');

/** Enough for a response that is used once and not stored. It may belong to another version. */
export const isPlausible = async (url: string, response: Response): Promise<boolean> =>
  response.ok &&
  (url.endsWith('.html') ? isParleyPage(await response.clone().text()) : !isPageInstead(url, response));

/** Leaves the response unread. */
export async function isIntact({ url, hash, marks }: SiteFile, response: Response): Promise<boolean> {
  if (!response.ok || isPageInstead(url, response)) return false;
  if (marks) return hasMarks(await response.clone().text(), marks);
  if (hash === undefined) return true;
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer()));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0'))
    .join('')
    .startsWith(hash);
}
