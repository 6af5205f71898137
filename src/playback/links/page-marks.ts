/**
 * What identifies a built HTML page. A hash of the whole would not, because hosts inject scripts into pages. The build
 * lists a page's marks, and the service worker looks for them in what it downloads.
 */

const headOf = (html: string): string => html.split('</head>', 1)[0]!;

/** The scripts and style sheets that the page starts with. Their names hold a hash of their content. */
const assetsOfPage = (html: string): readonly string[] =>
  headOf(html).match(/(?<=["'=]\.\/)assets\/[\w.~-]+\.(?:js|css)/g) ?? [];

/** The names and values of the tags that give a site its project, its settings and its class server. */
const settingsOf = (html: string): readonly string[] =>
  [...headOf(html).matchAll(/<(?:meta name|link id)="(parley-[\w-]+)"(?: content="([^"]+)")?/g)].flatMap(
    (match) => match.slice(1).filter(Boolean),
  );

export function marksOfPage(html: string): readonly string[] {
  // The single file has no assets, but its policy names its scripts by hash.
  const hashes = headOf(html).match(/sha256-[\w+/]+/g) ?? [];
  // These show that the upload was complete. The single file's script may contain the closing tag too.
  const ends = html.slice(-200).match(/.{40}<\/script>|<\/html>/g) ?? [];
  return [...assetsOfPage(html), ...settingsOf(html), ...hashes, ...ends];
}

export const hasMarks = (html: string, marks: readonly string[]): boolean =>
  marks.every((mark) => html.includes(mark)) && settingsOf(html).every((setting) => marks.includes(setting));

/** Whether this is a page of any version, as opposed to a login or an error page. */
export const isParleyPage = (html: string): boolean => /data-offers-updates|<!--lesson-->/.test(html);
