/** Adds the static pages to a built site. */
import { movedLessons } from '../../../stored/ids/moved-lessons.ts';
import { redirects } from '../../../stored/ids/redirects.ts';
import { lessonPath, rootOf } from '../../../playback/links/static-page.ts';
import type { Files } from '../../package-files.ts';
import { revisionOf, SERVICE_WORKER, withPrecached } from '../precache.ts';
import { documentOf, forwardingDocument, PREVIEW, sitemapOf, withHomeText } from './documents.ts';
import type { FinishedPage } from './render.ts';
import type { RenderedPages } from './stored.ts';

/** Where each section of a merged lesson's article is now. */
const movedSections = (lesson: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [...redirects.steps].flatMap((paths) => {
      const [[from, step], [to, current]] = paths.map((path) => path.split('/')) as [string[], string[]];
      return from === lesson
        ? [[`#step-${step}`, `${rootOf(lessonPath(lesson))}${lessonPath(to!)}#step-${current}`]]
        : [];
    }),
  );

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
  for (const [former, current] of movedLessons) {
    const page = pages.find(({ path }) => path === lessonPath(current));
    const path = `${lessonPath(former)}index.html`;
    // A project's lesson may have the former id.
    if (page && !files.has(path)) files.set(path, forwardingDocument(page, movedSections(former)));
  }
  if (baseUrl !== undefined) files.set('sitemap.xml', sitemapOf(pages, baseUrl));
  const home = new Map([['index.html', files.get('index.html')!]]);
  return files.set(SERVICE_WORKER, withPrecached(String(site.get(SERVICE_WORKER)), home));
}
