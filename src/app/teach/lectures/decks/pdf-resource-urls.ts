/** The addresses of pdf.js's character maps and fonts on this site, by their file names. */
import { baseName } from '../../../../course/lecture/deck-files.ts';

const urls = import.meta.glob<string>(
  [
    '/node_modules/pdfjs-dist/cmaps/*.bcmap',
    '/node_modules/pdfjs-dist/standard_fonts/{Liberation*.ttf,FoxitSerif*.pfb,FoxitFixed*.pfb}',
  ],
  { query: '?url', import: 'default', eager: true, exhaustive: true },
);

export const RESOURCE_URLS: ReadonlyMap<string, string> = new Map(
  Object.entries(urls).map(([path, url]) => [baseName(path), url]),
);
