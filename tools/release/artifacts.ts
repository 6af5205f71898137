/** The files of a release, and the text that introduces them. */
import { createHash } from 'node:crypto';
import { zipSync } from 'fflate';
import type { Files } from '../../src/cli/package-files.ts';
import { newestSection } from './readiness.ts';

const SINGLE_FILE = 'parley.html';
const CHECKSUMS = 'SHA256SUMS';
const siteName = (version: string): string => `parley-${version}-site.zip`;
const packageName = (version: string): string => `parley-${version}.tgz`;

/** By file name. The checksums are in the format that `sha256sum --check` reads. */
export function artifacts(
  version: string,
  site: Files,
  tarball: Uint8Array,
): ReadonlyMap<string, Uint8Array> {
  const entries = Object.fromEntries([...site].map(([name, content]) => [name, Buffer.from(content)]));
  const singleFile = entries[SINGLE_FILE];
  if (!singleFile) throw new Error(`The built site has no ${SINGLE_FILE}.`);
  const files = new Map<string, Uint8Array>([
    [SINGLE_FILE, singleFile],
    // The entries get the present time. With a fixed one, a server's Last-Modified would hide an update.
    [siteName(version), zipSync(entries)],
    [packageName(version), tarball],
  ]);
  const sums = [...files].map(
    ([name, bytes]) => `${createHash('sha256').update(bytes).digest('hex')}  ${name}\n`,
  );
  return files.set(CHECKSUMS, Buffer.from(sums.join('')));
}

/** Markdown for the release's page. That page is outside the repository, so relative links become text. */
export const releaseNotes = (version: string, changelog: string): string => `| File | Use |
|---|---|
| \`${SINGLE_FILE}\` | Download it and open it. It needs no server and no network. |
| \`${siteName(version)}\` | Unpack it into any folder of a web server. |
| \`${packageName(version)}\` | Install it with npm for the \`parley\` command. |
| \`${CHECKSUMS}\` | Check the downloads with \`sha256sum --check --ignore-missing ${CHECKSUMS}\`. |

${newestSection(changelog).text.replace(/\[([^[\]]+)\]\((?!https?:)[^)]+\)/g, '$1')}
`;
