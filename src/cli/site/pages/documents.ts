/** Wraps rendered pages in HTML documents, with the tags that search engines and link previews read. */
import { createHash } from 'node:crypto';
import { rootOf, type StaticPage } from '../../../playback/links/static-page.ts';

export const PREVIEW = 'preview.png';

const escaped = (text: string): string => text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Applies the theme that was chosen in the app. Without a choice, the style sheet follows the system. */
const THEME_SCRIPT = `try{const t=JSON.parse(localStorage.getItem("parley.theme"));if(t==="paper"||t==="night")document.documentElement.dataset.theme=t}catch{}`;

/** Lays the app's figure over a still one. The figure sizes its frame and marks it as ready. */
const PLAY_SCRIPT = `addEventListener("click",e=>{const b=e.target.closest("[data-frame]");if(!b)return;const p=b.closest("figure"),f=document.createElement("iframe");f.src=b.dataset.frame;f.title=p.querySelector("figcaption span").textContent;p.querySelector("iframe")?.remove();p.append(f)})`;

const SCRIPT = `${THEME_SCRIPT};${PLAY_SCRIPT}`;

const sourceOf = (script: string): string =>
  `'sha256-${createHash('sha256').update(script).digest('base64')}'`;

const POLICY = [
  "default-src 'none'",
  `script-src ${sourceOf(SCRIPT)}`,
  "style-src 'self'",
  "style-src-attr 'unsafe-inline'",
  "font-src 'self'",
  // Lighthouse reads robots.txt from within the page.
  "connect-src 'self'",
  "img-src 'self' data:",
  "frame-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** These tags must hold absolute addresses. */
function sharingTags(
  { path, title, description }: StaticPage,
  baseUrl: string | undefined,
): readonly string[] {
  if (baseUrl === undefined) return [];
  const url = baseUrl + path;
  const properties = {
    type: path === '' ? 'website' : 'article',
    site_name: 'Parley',
    title: title.replace(/ · Parley$/, ''),
    description,
    url,
    image: url + PREVIEW,
    'image:width': '1200',
    'image:height': '630',
    'image:alt': title,
  };
  return [
    `<link rel="canonical" href="${escaped(url)}">`,
    ...Object.entries(properties).map(
      ([name, text]) => `<meta property="og:${name}" content="${escaped(text)}">`,
    ),
    '<meta name="twitter:card" content="summary_large_image">',
  ];
}

/** Paths from the site's root. */
interface Styles {
  readonly styleSheet: string;
  /** Requested before the style sheet, because each that arrives late has the text laid out again. */
  readonly fonts: readonly string[];
}

export function documentOf(
  page: StaticPage,
  { styleSheet, fonts }: Styles,
  baseUrl: string | undefined,
): string {
  const root = rootOf(page.path);
  return [
    '<!doctype html>',
    `<html lang="${escaped(page.lang)}">`,
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${escaped(page.title)}</title>`,
    `<meta name="description" content="${escaped(page.description)}">`,
    ...sharingTags(page, baseUrl),
    `<script>${SCRIPT}</script>`,
    `<link rel="icon" type="image/svg+xml" href="${root}favicon.svg">`,
    ...fonts.map((font) => `<link rel="preload" as="font" href="${root}${font}" crossorigin>`),
    `<link rel="stylesheet" href="${root}${styleSheet}">`,
    '</head>',
    `<body>${page.body}</body>`,
    '</html>\n',
  ].join('\n');
}

/** Stands at the former address of `page`, in a sibling folder. `sections` has the new address of each of its anchors. */
export function forwardingDocument(page: StaticPage, sections: Readonly<Record<string, string>>): string {
  const address = rootOf(page.path) + page.path;
  const script = `location.replace(${JSON.stringify(sections)}[location.hash]??${JSON.stringify(address)})`;
  return [
    '<!doctype html>',
    `<html lang="${escaped(page.lang)}">`,
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${sourceOf(script)}">`,
    `<title>${escaped(page.title)}</title>`,
    `<script>${script}</script>`,
    `<noscript><meta http-equiv="refresh" content="0; url=${escaped(address)}"></noscript>`,
    '</head>',
    `<body><p>This lesson is now part of <a href="${escaped(address)}">${escaped(page.title)}</a>.</p></body>`,
    '</html>\n',
  ].join('\n');
}

const marked = (html: string): string => `<!--pages-->${html}<!--/pages-->`;

/** The app's page without what `withHomeText` added. */
export const withoutHomeText = (app: string): string => app.replace(/<!--pages-->[^]*?<!--\/pages-->/g, '');

/** The app's page with the home page's text, which a browser shows only if it cannot run the app. */
export function withHomeText(
  app: string,
  home: StaticPage,
  styleSheet: string,
  baseUrl: string | undefined,
): string {
  const head = [
    '<link id="parley-pages" rel="index" href="./learn/">',
    ...sharingTags(home, baseUrl),
    `<noscript><link rel="stylesheet" href="./${styleSheet}"></noscript>`,
  ];
  return withoutHomeText(app)
    .replace('</head>', (end) => marked(head.join('\n')) + end)
    .replace('<div id="root">', (start) => start + marked(home.body));
}

export const sitemapOf = (pages: readonly StaticPage[], baseUrl: string): string =>
  [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">',
    ...pages.map(({ path }) => `<url><loc>${escaped(baseUrl + path)}</loc></url>`),
    '</urlset>\n',
  ].join('\n');
