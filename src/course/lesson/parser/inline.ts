/** Converts inline Markdown to rich text. */
import type { Nodes, PhrasingContent } from 'mdast';
import temml from 'temml';
import { messageOf } from '../../../engine/words.ts';
import type { ParseContext } from './context.ts';
import { isRelativePath } from '../files/image-data.ts';
import { imageFromUrl } from '../files/image.ts';
import { parseMarkdown } from './markdown.ts';
import { type Inline, plain } from '../rich-text.ts';
import { joinLines } from './line-breaks.ts';

/** The line and column at which a node starts. */
export const startOf = ({ position }: Nodes): readonly [line: number, column: number] => [
  position?.start.line ?? 1,
  position?.start.column ?? 1,
];

const RTL_LETTER = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u;
const RTL_LANGUAGE = /^(ar|he|fa|ur|ps|sd|ug|yi|dv|ckb)\b/i;

/** The content of a paragraph, cell or option, marked as right-to-left where it is. */
export function textOf(nodes: readonly PhrasingContent[], context: ParseContext): readonly Inline[] {
  const text = inlinesOf(nodes, context);
  // The browser's dir="auto" goes by the first letter, which is often that of a node name such as S1.
  const words = plain(text).match(/[\p{L}\p{M}]{2,}/gu) ?? [];
  const rtl = words.filter((word) => RTL_LETTER.test(word)).length;
  return rtl > 0 && (RTL_LANGUAGE.test(context.lang) || rtl * 2 >= words.length)
    ? [{ kind: 'rtl', text }]
    : text;
}

function textIn(node: PhrasingContent | undefined): string {
  if (node && 'children' in node) return node.children.map(textIn).join('');
  return node && 'value' in node ? node.value : '';
}

function inlinesOf(nodes: readonly PhrasingContent[], context: ParseContext): readonly Inline[] {
  const urlOf = (node: { readonly url: string } | { readonly identifier: string }): string =>
    'url' in node ? node.url : (context.definitions.get(node.identifier) ?? '');
  return nodes.flatMap((node, i): readonly Inline[] => {
    switch (node.type) {
      case 'text':
      case 'html':
        if (/!\[[^\]]*\][([]/.test(node.value))
          context.notice(
            ...startOf(node),
            'this image is shown as text',
            'write a path that contains spaces as ![…](<my image.png>), and check that a [label] is defined',
          );
        return splitText(joinLines(node.value.split(/\s*\n\s*/), textIn(nodes[i - 1]), textIn(nodes[i + 1])));
      case 'inlineCode':
        return [{ kind: 'code', text: context.restoreImages(node.value) }];
      case 'break':
        return splitText(joinLines(['', ''], textIn(nodes[i - 1]), textIn(nodes[i + 1])));
      case 'emphasis':
      case 'strong':
      case 'delete':
        return [{ kind: node.type, text: inlinesOf(node.children, context) }];
      case 'inlineMath': {
        const [line, column] = startOf(node);
        return [formulaOf(node, context.source[line - 1]?.startsWith('$$', column - 1) ?? false, context)];
      }
      case 'link':
      case 'linkReference':
        return linkOf(node, urlOf(node), inlinesOf(node.children, context), context);
      case 'image':
      case 'imageReference':
        return imageOf(node, urlOf(node), node.alt ?? '', context);
      case 'footnoteReference':
        return [];
    }
  });
}

function linkOf(
  node: Nodes,
  href: string,
  text: readonly Inline[],
  { report }: ParseContext,
): readonly Inline[] {
  if (/^(https?:\/\/|mailto:|#)/i.test(href)) return [{ kind: 'link', href, text }];
  // Markdown reads notation such as <view:3> as a link.
  if (plain(text) === href && href.includes(':')) return [{ kind: 'text', text: `<${href}>` }];
  report(...startOf(node), `cannot link to "${href}"`, 'start the address with https://, mailto: or #');
  return [];
}

function imageOf(
  node: Nodes,
  url: string,
  alt: string,
  { definitions, restoreImages, report, notice }: ParseContext,
): readonly Inline[] {
  const data = restoreImages(definitions.get(url.toLowerCase()) ?? url);
  if (!data.startsWith('data:')) {
    if (isRelativePath(url))
      report(
        ...startOf(node),
        `the image "${url}" was not found`,
        'in the editor, add that file with Add image; on the command line, check its path relative to the lesson',
      );
    else
      report(
        ...startOf(node),
        `images are not loaded from "${url}"`,
        'save a copy next to the lesson and write its file name',
      );
    return [];
  }
  const image = imageFromUrl(data);
  if (!image.ok) {
    report(...startOf(node), `this image ${image.why}`, image.hint);
    return [];
  }
  if (alt === '')
    notice(
      ...startOf(node),
      'this image has no description for screen readers',
      'write one between ![ and ]',
    );
  return [{ kind: 'image', text: alt, src: image.src, width: image.width, height: image.height }];
}

/** A formula. Invalid TeX stays text, because two dollar signs need not have been meant as math. */
export function formulaOf(
  node: Nodes & { readonly value: string },
  display: boolean,
  { notice }: ParseContext,
): Inline {
  const text = node.value.replace(/[‘’]/g, "'").replace(/[–—]/g, '-');
  try {
    temml.renderToString(text, { displayMode: display, throwOnError: true });
    return { kind: 'math', text, display };
  } catch (error) {
    const [cause] = messageOf(error)
      .trim()
      .split(/ at (?:position|end of input)|\n/);
    notice(
      ...startOf(node),
      `this formula is shown as text: ${cause}`,
      'correct the TeX, or write \\$ for a dollar sign',
    );
    const dollars = display ? '$$' : '$';
    return { kind: 'text', text: dollars + node.value + dollars };
  }
}

/** Splits `[[term]]`, `[[term|as written]]` and `<br>` out of a text. */
function splitText(text: string): readonly Inline[] {
  return text.split(/(\[\[[^[\]]+\]\]|<br ?\/?>)/).flatMap((part, i): readonly Inline[] => {
    const [, term, written] = /^\[\[([^[\]|]+)(?:\|([^[\]]+))?\]\]$/.exec(part) ?? [];
    if (term !== undefined) return [{ kind: 'term', term: term.trim(), text: (written ?? term).trim() }];
    if (i % 2 === 1 && part.startsWith('<')) return [{ kind: 'break', text: ' ' }];
    return part === '' ? [] : [{ kind: 'text', text: part }];
  });
}

/** Parses one line of Markdown inside a fenced block, such as a question or an option. */
export function lineOfProse(
  text: string,
  line: number,
  context: ParseContext,
  parse = parseMarkdown,
): readonly Inline[] {
  if (text.trim() === '') return [];
  if (context.keepsMarkup) return [{ kind: 'text', text }];
  // A reference is only recognized if its label is defined in the same document.
  const labels = [...text.matchAll(/\[([^[\]]+)\]/g)].filter(([, label]) =>
    context.definitions.has(label!.toLowerCase()),
  );
  const [first] = parse([text, ...labels.map(([label]) => `${label}: #`)].join('\n\n')).children;
  // "1. S1" and "> 3" are text here, not a list or a quote.
  if (first?.type !== 'paragraph') return [{ kind: 'text', text }];
  return textOf(first.children, {
    ...context,
    source: [text],
    report: (_, ...rest) => context.report(line, ...rest),
    notice: (_, ...rest) => context.notice(line, ...rest),
  });
}
