/** The addresses of pdf.js's fonts and character maps on this site, by their file names. */
import { archives } from 'virtual:character-maps';
import { baseName } from '../../../../course/lecture/deck-files.ts';

const fonts = import.meta.glob<string>(
  '/node_modules/pdfjs-dist/standard_fonts/{Liberation*.ttf,FoxitSerif*.pfb,FoxitFixed*.pfb}',
  { query: '?url', import: 'default', eager: true, exhaustive: true },
);

export const FONT_URLS: ReadonlyMap<string, string> = new Map(
  Object.entries(fonts).map(([path, url]) => [baseName(path), url]),
);

/** The zip file that holds each character map. */
export const ARCHIVE_URLS: ReadonlyMap<string, string> = new Map(
  archives.flatMap(({ maps, url }) => maps.map((name) => [name, url])),
);
