/**
 * The files that pdf.js asks for when a PDF needs them: character maps for Chinese, Japanese and Korean, and fonts with the widths of
 * Arial, Times and Courier. The site downloads each on demand. An exported page holds those that its PDFs need.
 */
import { unzipSync } from 'fflate';
import { fromBase64, toBase64 } from '../../../../course/encoding/base64.ts';
import { PDF_RESOURCES } from '../../../../playback/links/embedded-source.ts';

/** Resolves to undefined for a name that pdf.js does not have, and rejects if the file cannot be had here. */
export type ResourceLoader = (name: string) => Promise<Uint8Array | undefined>;

/** Its message is a remedy for the user. */
export class MissingResource extends Error {}

function enclosed(name: string): Promise<Uint8Array> {
  const json = document.querySelector(`script#${PDF_RESOURCES}`)?.textContent ?? '{}';
  const base64 = (JSON.parse(json) as Readonly<Record<string, string>>)[name];
  return base64 === undefined
    ? Promise.reject(
        new MissingResource(
          'This offline page lacks a character map for its text. Import the PDF on the Parley site.',
        ),
      )
    : Promise.resolve(fromBase64(base64));
}

async function downloaded(name: string): Promise<Uint8Array | undefined> {
  try {
    const { ARCHIVE_URLS, FONT_URLS } = await import('./pdf-resource-urls.ts');
    const url = FONT_URLS.get(name) ?? ARCHIVE_URLS.get(name);
    if (url === undefined) return undefined;
    const answer = await fetch(url);
    if (!answer.ok) throw new Error(answer.statusText);
    const bytes = new Uint8Array(await answer.arrayBuffer());
    return FONT_URLS.has(name) ? bytes : unzipSync(bytes, { filter: (file) => file.name === name })[name];
  } catch (cause) {
    throw new MissingResource(
      'A character map for its text could not be downloaded. Connect to the network and reload.',
      { cause },
    );
  }
}

export const loadResource: ResourceLoader = import.meta.env.MODE === 'single' ? enclosed : downloaded;

/** The HTML of the element that holds these files in an exported page. */
export function resourcesElement(files: ReadonlyMap<string, Uint8Array>): string {
  const json = JSON.stringify(Object.fromEntries([...files].map(([name, bytes]) => [name, toBase64(bytes)])));
  return files.size === 0 ? '' : `<script type="application/json" id="${PDF_RESOURCES}">${json}</script>`;
}
