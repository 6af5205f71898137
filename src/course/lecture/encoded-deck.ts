/** Decks as JSON, for the files that are text: an exported page and the progress file. */
import * as v from 'valibot';
import { pageSchema } from './pages.ts';

const schema = v.object({
  name: v.string(),
  /** Its media type. */
  type: v.string(),
  pages: v.pipe(v.array(pageSchema), v.readonly()),
  base64: v.string(),
});
export type EncodedDeck = Readonly<v.InferOutput<typeof schema>>;

export const isEncodedDeck = (value: unknown): value is EncodedDeck => v.is(schema, value);

/** The id of the script element that holds the decks of an exported page. */
export const DECKS_ELEMENT = 'decks';

const OPENING = `<script type="application/json" id="${DECKS_ELEMENT}">`;

/** The element's HTML. `<` is escaped, so that no page's text can close it. */
export const decksElement = (decks: readonly EncodedDeck[]): string =>
  `${OPENING}${JSON.stringify(decks).replaceAll('<', '\\u003c')}</script>`;

/** Reads the content of the element. Damaged content has no decks. */
export function decksInElement(json: string): readonly EncodedDeck[] {
  try {
    return (JSON.parse(json) as unknown[]).filter(isEncodedDeck);
  } catch {
    return [];
  }
}

/** Takes the decks out of the source of an exported page. Undefined if it never had any. */
export function splitPage(
  page: string,
): { readonly rest: string; readonly decks: readonly EncodedDeck[] } | undefined {
  // The program, which follows, may contain the tag as a string.
  const at = page.indexOf(`${OPENING}[{`);
  if (at < 0) return undefined;
  const end = page.indexOf('</script>', at);
  if (end < 0) return { rest: page.slice(0, at), decks: [] };
  return {
    rest: page.slice(0, at) + page.slice(end + '</script>'.length),
    decks: decksInElement(page.slice(at + OPENING.length, end)),
  };
}
