/** Decks as JSON, for the files that are text: an exported page and the progress file. */
import * as v from 'valibot';
import { type DeckPage, SIDES } from './pages.ts';

export const pagesSchema = v.array(
  v.object({
    title: v.string(),
    text: v.string(),
    aspect: v.number(),
    notes: v.optional(v.object({ side: v.picklist(SIDES), text: v.string() })),
  }),
);

const schema = v.object({ name: v.string(), type: v.string(), pages: pagesSchema, base64: v.string() });

export interface EncodedDeck {
  readonly name: string;
  /** Its media type. */
  readonly type: string;
  readonly pages: readonly DeckPage[];
  readonly base64: string;
}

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
