/** Converts HTML text to SVG text with the browser's line breaks. */
import { colorOf, filled, type PaintedBox, splitList, short, svg } from './svg.ts';

/** A line of text and its box in page px. */
export interface TextLine {
  readonly text: string;
  readonly box: PaintedBox;
}

let ruler: CanvasRenderingContext2D | null | undefined;
const ascents = new Map<string, number>();

/** The font's ascent in px. */
function ascentOf(style: CSSStyleDeclaration): number {
  const font = `${style.fontStyle} ${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  let ascent = ascents.get(font);
  if (ascent === undefined) {
    ruler ??= document.createElement('canvas').getContext('2d');
    if (!ruler) return Number.parseFloat(style.fontSize) * 0.95;
    ruler.font = font;
    // Browsers round the ascent to whole pixels.
    ascent = Math.round(ruler.measureText('x').fontBoundingBoxAscent);
    ascents.set(font, ascent);
  }
  return ascent;
}

const shown = (text: string, style: CSSStyleDeclaration): string => {
  const spaced = style.whiteSpace.startsWith('pre') ? text : text.replace(/\s+/g, ' ');
  switch (style.textTransform) {
    case 'uppercase':
      return spaced.toUpperCase();
    case 'lowercase':
      return spaced.toLowerCase();
    default:
      return spaced;
  }
};

/** The lines of a piece of text, as they are broken on the page. */
export function textLinesOf(node: Text, style: CSSStyleDeclaration): readonly TextLine[] {
  const { data } = node;
  if (data.trim() === '') return [];
  const range = document.createRange();
  range.selectNodeContents(node);
  const rects = [...range.getClientRects()].filter(({ width }) => width > 0);
  if (rects.length === 0) return [];
  const lines: { from: number; to: number }[] = [];
  if (rects.every(({ top }) => Math.abs(top - rects[0]!.top) < 2)) lines.push({ from: 0, to: data.length });
  else {
    let top: number | undefined;
    for (let i = 0; i < data.length; i++) {
      range.setStart(node, i);
      range.setEnd(node, i + 1);
      const rect = range.getClientRects()[0];
      if (!rect || rect.width === 0) continue;
      if (top === undefined || Math.abs(rect.top - top) > 2) lines.push({ from: i, to: i + 1 });
      else lines[lines.length - 1]!.to = i + 1;
      ({ top } = rect);
    }
  }
  return lines.flatMap(({ from, to }) => {
    range.setStart(node, from);
    range.setEnd(node, to);
    const { x, y, width, height } = range.getBoundingClientRect();
    const text = shown(data.slice(from, to), style);
    // White space collapses at line ends.
    const tidy = style.whiteSpace.startsWith('pre') ? text : tidied(text, data, from, to, range, node);
    return tidy === '' ? [] : [{ text: tidy, box: { x, y, width, height } }];
  });
}

/** Spaces at the ends stay only if they take room. */
function tidied(text: string, data: string, from: number, to: number, range: Range, node: Text): string {
  const takesRoom = (at: number): boolean => {
    range.setStart(node, at);
    range.setEnd(node, at + 1);
    return [...range.getClientRects()].some(({ width }) => width > 0);
  };
  let tidy = text;
  if (/^\s/.test(tidy) && !takesRoom(from + Math.max(data.slice(from, to).search(/\S/) - 1, 0)))
    tidy = tidy.trimStart();
  if (/\s$/.test(tidy) && !takesRoom(to - 1)) tidy = tidy.trimEnd();
  return tidy.trim() === '' ? '' : tidy;
}

/** Truncates an overflowing line with an ellipsis. */
export function ellipsed(line: TextLine, style: CSSStyleDeclaration, right: number): TextLine {
  if (line.box.x + line.box.width <= right + 0.5) return line;
  ruler ??= document.createElement('canvas').getContext('2d');
  if (!ruler) return line;
  ruler.font = `${style.fontStyle} ${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  let { text } = line;
  while (text.length > 0 && line.box.x + ruler.measureText(`${text}…`).width > right)
    text = text.slice(0, -1);
  return { text: `${text}…`, box: { ...line.box, width: right - line.box.x } };
}

/** Appends a line as an SVG text element. */
export function appendText(target: SVGElement, { text, box }: TextLine, style: CSSStyleDeclaration): void {
  const color = colorOf(style.color);
  if (!color) return;
  const baseline = box.y + ascentOf(style);
  const element = svg('text', {
    x: box.x,
    y: baseline,
    'font-family': style.fontFamily.replaceAll('"', "'"),
    'font-size': Number.parseFloat(style.fontSize),
    'font-weight': style.fontWeight === '400' ? undefined : style.fontWeight,
    'font-style': style.fontStyle === 'normal' ? undefined : style.fontStyle,
    'letter-spacing': style.letterSpacing === 'normal' ? undefined : Number.parseFloat(style.letterSpacing),
    'word-spacing': Number.parseFloat(style.wordSpacing) || undefined,
    ...filled(color),
    ...haloOf(style),
  });
  element.setAttributeNS('http://www.w3.org/XML/1998/namespace', 'xml:space', 'preserve');
  if (style.fontVariantNumeric !== 'normal') element.style.fontVariantNumeric = style.fontVariantNumeric;
  if (style.fontFeatureSettings !== 'normal') element.style.fontFeatureSettings = style.fontFeatureSettings;
  element.textContent = text;
  target.append(element);
}

/** Approximates a text-shadow halo with a stroke behind the glyphs. */
function haloOf(style: CSSStyleDeclaration): Readonly<Record<string, string | undefined>> {
  if (style.textShadow === 'none') return {};
  const first = splitList(style.textShadow)[0] ?? '';
  const color = colorOf(/(?:rgba?|color)\([^)]*\)/.exec(first)?.[0] ?? '');
  if (!color) return {};
  return {
    stroke: color.hex,
    'stroke-width': '4',
    'stroke-opacity': '0.75',
    'stroke-linejoin': 'round',
    'paint-order': 'stroke',
  };
}

/** Draws the underline or strikethrough of the element or an ancestor. */
export function decorate(
  target: SVGElement,
  element: Element,
  { box }: TextLine,
  style: CSSStyleDeclaration,
): void {
  for (let at: Element | null = element, depth = 0; at && depth < 4; at = at.parentElement, depth++) {
    const own = at === element ? style : getComputedStyle(at);
    const line = own.textDecorationLine;
    if (line !== 'none') {
      const color = colorOf(own.textDecorationColor);
      const size = Number.parseFloat(own.fontSize);
      const width = Number.parseFloat(own.textDecorationThickness) || Math.max(size / 16, 1);
      const base = box.y + ascentOf(style);
      const y = line.includes('line-through') ? base - size * 0.3 : base + width / 2 + size * 0.1;
      if (color)
        target.append(
          svg('line', {
            x1: box.x,
            x2: box.x + box.width,
            y1: y,
            y2: y,
            stroke: color.hex,
            'stroke-width': width,
            'stroke-dasharray':
              own.textDecorationStyle === 'dotted' ? `${short(width)} ${short(width)}` : undefined,
          }),
        );
      return;
    }
    if (own.display !== 'inline') return;
  }
}
