/** Edits the list of files at the head of the built service worker. */
import { createHash } from 'node:crypto';
import { marksOfPage } from '../../playback/links/page-marks.ts';

export const SERVICE_WORKER = 'offline.js';

export const revisionOf = (content: string | Uint8Array): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 16);

/** What the service worker verifies a download by. Images and the manifest have no hash, since hosts and publishers change them. */
export function checksOf(
  url: string,
  content: string | Uint8Array,
): { readonly hash?: string; readonly marks?: readonly string[] } {
  if (url.endsWith('.html')) return { marks: marksOfPage(Buffer.from(content).toString()) };
  return /\.(png|jpe?g|webp|svg|webmanifest)$/.test(url) ? {} : { hash: revisionOf(content) };
}

/** The service worker with these files added to its list, or replaced in it. Without `parts`, a first visit stores them. */
export function withPrecached(
  script: string,
  files: ReadonlyMap<string, string | Uint8Array>,
  parts?: readonly string[],
): string {
  const [line, list] = /^self\.parleyFiles=(.*);$/m.exec(script) ?? [];
  if (line === undefined || list === undefined) throw new Error(`${SERVICE_WORKER} has no precache list`);
  const entries = [
    ...(JSON.parse(list) as readonly { readonly url: string }[]).filter(({ url }) => !files.has(url)),
    ...[...files].map(([url, content]) => ({
      url,
      revision: revisionOf(content),
      ...checksOf(url, content),
      parts,
    })),
  ];
  return script.replace(line, () => `self.parleyFiles=${JSON.stringify(entries)};`);
}
