/** The Markdown dialect: CommonMark without HTML, plus tables, strikethrough, bare URLs and TeX math. */
import type { Nodes, Root } from 'mdast';
import { fromMarkdown, type Options } from 'mdast-util-from-markdown';
import { gfmAutolinkLiteralFromMarkdown } from 'mdast-util-gfm-autolink-literal';
import { gfmStrikethroughFromMarkdown } from 'mdast-util-gfm-strikethrough';
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table';
import { mathFromMarkdown } from 'mdast-util-math';
import { cjkFriendlyExtension } from 'micromark-extension-cjk-friendly';
import { gfmStrikethroughCjkFriendly } from 'micromark-extension-cjk-friendly-gfm-strikethrough';
import { gfmAutolinkLiteral } from 'micromark-extension-gfm-autolink-literal';
import { gfmStrikethrough } from 'micromark-extension-gfm-strikethrough';
import { gfmTable } from 'micromark-extension-gfm-table';
import { math } from 'micromark-extension-math';

const DOLLAR = 36;
const isDigit = (code: number | null): boolean => code !== null && code >= 48 && code <= 57;

/** Keeps prices as text: `$…$` is math only without a space just inside the dollars or a digit just outside. */
function mathWithoutPrices(): ReturnType<typeof math> {
  const extension = math();
  const inline = [extension.text![DOLLAR]!].flat()[0]!;
  const guarded: typeof inline = {
    ...inline,
    tokenize(effects, ok, nok) {
      if (isDigit(this.previous)) return nok;
      const verify: typeof ok = (next) => {
        const written = this.sliceSerialize(this.events.at(-1)![1]);
        return isDigit(next) || /^\$\s|\s\$$|^\$[^$]*`/.test(written) ? nok(next) : ok(next);
      };
      return inline.tokenize.call(this, effects, verify, nok);
    },
  };
  return { ...extension, text: { [DOLLAR]: guarded } };
}

const optionsWith = (...emphasis: NonNullable<Options['extensions']>): Options => ({
  extensions: [
    { disable: { null: ['htmlFlow', 'htmlText'] } },
    gfmTable(),
    ...emphasis,
    gfmAutolinkLiteral(),
    mathWithoutPrices(),
  ],
  mdastExtensions: [
    gfmTableFromMarkdown(),
    gfmStrikethroughFromMarkdown(),
    gfmAutolinkLiteralFromMarkdown(),
    mathFromMarkdown(),
  ],
});

// CommonMark ends emphasis after punctuation only if a space follows, which Chinese and Japanese do not write.
const options = optionsWith(cjkFriendlyExtension(), gfmStrikethroughCjkFriendly({ singleTilde: false }));
const strictOptions = optionsWith(gfmStrikethrough({ singleTilde: false }));

/** Parses Markdown with CommonMark's own rules for emphasis. */
export const parseStrictMarkdown = (text: string): Root => fromMarkdown(text, strictOptions);

/** Parses Markdown. */
export const parseMarkdown = (text: string): Root => fromMarkdown(text, options);

/** The `[label]: url` definitions in a tree. */
export function definitionsIn(node: Nodes, found = new Map<string, string>()): ReadonlyMap<string, string> {
  if (node.type === 'definition' && !found.has(node.identifier)) found.set(node.identifier, node.url);
  if ('children' in node) for (const child of node.children) definitionsIn(child, found);
  return found;
}

/** Overwrites the code spans and formulas in a line with filler of equal length, so that a search skips them. */
export const maskLiterals = (line: string): string =>
  line.replace(
    /(?<![`\\])(`+)(?!`).*?(?<!`)\1(?!`)|\$\$[^$]+\$\$|(?<![\d\\])\$(?!\s)[^$]+(?<!\s)\$(?!\d)/g,
    (span) => '_'.repeat(span.length),
  );
