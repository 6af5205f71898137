/** Reads and writes the lesson that a single-file export embeds in its HTML. */

/** The id of the embedded lesson. */
export const EMBEDDED_LESSON_ID = 'own-in-this-file';

/** How an assignment is handed in: through an LMS, or as a results file. */
export type AssignmentFormat = 'scorm' | 'page';

interface Enclosed {
  /** Written first, where `main.tsx` looks for it. */
  readonly assignment?: AssignmentFormat | undefined;
  /** The lesson's Markdown. */
  readonly markdown: string;
}

const isEnclosed = (value: unknown): value is Enclosed =>
  typeof value === 'object' && value !== null && typeof (value as Partial<Enclosed>).markdown === 'string';

/** The id of the JSON script element that holds the lesson. */
export const ELEMENT = 'lesson';

/** The id of the element that holds pdf.js as text. */
export const PDF_READER = 'pdf-reader';

/** The id of the element that holds the character maps and fonts that the page's PDFs need. */
export const PDF_RESOURCES = 'pdf-resources';

/** The lesson embedded in this page, if any. */
export const enclosedLesson = (): string | undefined =>
  read(document.querySelector(`script#${ELEMENT}`)?.textContent);

/** The text of the lesson in the source of an exported page; undefined if there is none. */
export function textEnclosed(page: string): string | undefined {
  const opening = `<script type="application/json" id="${ELEMENT}">`;
  const at = page.indexOf(opening);
  if (at < 0) return undefined;
  return read(page.slice(at + opening.length, page.indexOf('</script>', at)));
}

function read(json: string | null | undefined): string | undefined {
  try {
    const said: unknown = JSON.parse(json ?? 'null');
    return isEnclosed(said) ? said.markdown : undefined;
  } catch {
    return undefined;
  }
}

/** The element's HTML. `<` is escaped, so no lesson text can close it. */
export function enclosed(markdown: string, assignment?: AssignmentFormat): string {
  const json = JSON.stringify({ assignment, markdown } satisfies Enclosed).replace(
    /[<>&\u2028\u2029]/g,
    escaped,
  );
  return `<script type="application/json" id="${ELEMENT}">${json}</script>`;
}

const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
