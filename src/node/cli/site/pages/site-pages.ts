/** Adds the static pages to a built site. */
import type { Files } from '../../package-files.ts';
import { revisionOf, SERVICE_WORKER, withPrecached } from '../precache.ts';
import { documentOf, PREVIEW, sitemapOf, withHomeText } from './documents.ts';
import type { FinishedPage } from './render.ts';
import type { RenderedPages } from './stored.ts';

/** The files to add to `site` or to replace in it. None is added to the offline cache. */
export function pageFiles(
  site: Files,
  { css, pages }: RenderedPages<FinishedPage>,
  baseUrl: string | undefined,
): Files {
  const styleSheet = `learn/style-${revisionOf(css)}.css`;
  const fonts = css.match(/assets\/[\w-]+-latin-wght-[\w-]+\.woff2/g) ?? [];
  const files = new Map<string, string | Buffer>([[styleSheet, css]]);
  for (const page of pages) {
    const html =
      page.path === ''
        ? withHomeText(String(site.get('index.html')), page, styleSheet, baseUrl)
        : documentOf(page, { styleSheet, fonts }, baseUrl);
    files.set(`${page.path}index.html`, html);
    files.set(page.path + PREVIEW, Buffer.from(page.png, 'base64'));
  }
  if (baseUrl !== undefined) files.set('sitemap.xml', sitemapOf(pages, baseUrl));
  const home = new Map([['index.html', files.get('index.html')!]]);
  return files.set(SERVICE_WORKER, withPrecached(String(site.get(SERVICE_WORKER)), home));
}
