/** Removes from still pictures what only a figure that can be operated needs, because a phone has to parse it all. */

/** The inert layouts of one picture. They end where the next picture or the caption begins. */
const LAYOUTS = /<div class="static-wide [^]*?(?=<div class="static-picture"|<figcaption)/g;

/** No style depends on these. React escapes the quotation marks in text, so only attributes match. */
const UNUSED =
  / (?:(?:aria-label|aria-keyshortcuts|data-entry|scope|tabindex|title)="[^"]*"|aria-pressed="false"|type="button")/g;

export const withLeanStills = (markup: string): string =>
  markup.replace(LAYOUTS, (layouts) => layouts.replace(UNUSED, ''));
