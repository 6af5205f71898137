/** Helpers for building SVG: elements, colors and rounded boxes. */

const SVG = 'http://www.w3.org/2000/svg';

/** An attribute value; undefined omits the attribute. */
type Value = string | number | undefined;

/** Creates a detached SVG element. */
export function svg<K extends keyof SVGElementTagNameMap>(
  name: K,
  attributes: Readonly<Record<string, Value>> = {},
): SVGElementTagNameMap[K] {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(key, typeof value === 'number' ? short(value) : value);
  return element;
}

/** Rounds to two decimals. */
export const short = (value: number): string => String(Math.round(value * 100) / 100);

/** A hex color, for portability, with an opacity in [0, 1]. */
export interface Color {
  readonly hex: string;
  readonly alpha: number;
}

const hex = (parts: readonly number[]): string =>
  `#${parts
    .map((part) =>
      Math.round(Math.min(Math.max(part, 0), 255))
        .toString(16)
        .padStart(2, '0'),
    )
    .join('')}`;

/** Parses a computed color: `rgb(…)`, `rgba(…)` or `color(srgb …)`. Undefined if it is transparent. */
export function colorOf(text: string): Color | undefined {
  const numbers = (text.match(/-?[\d.]+(?:e-?\d+)?%?/g) ?? []).map((word) =>
    word.endsWith('%') ? Number(word.slice(0, -1)) / 100 : Number(word),
  );
  const scale = text.startsWith('color(') ? 255 : 1;
  if (!/^(rgba?|color)\(/.test(text) || numbers.length < 3) return undefined;
  const [r, g, b, alpha = 1] = numbers as [number, number, number, number?];
  return alpha <= 0 ? undefined : { hex: hex([r * scale, g * scale, b * scale]), alpha };
}

/** Attributes that fill with a color. */
export const filled = ({ hex: fill, alpha }: Color): Readonly<Record<string, Value>> => ({
  fill,
  'fill-opacity': alpha < 1 ? alpha : undefined,
});

/** A rectangle in px. */
export interface PaintedBox {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The radii of a box's corners: top left, top right, bottom right, bottom left; each across and down, px. */
export type Corners = readonly (readonly [x: number, y: number])[];

/** Expands a box by top, right, bottom and left amounts. Negative amounts shrink it. */
export const expandedBox = (box: PaintedBox, [t, r, b, l]: SideWidths): PaintedBox => ({
  x: box.x - l,
  y: box.y - t,
  width: Math.max(box.width + l + r, 0),
  height: Math.max(box.height + t + b, 0),
});

/** The radii after expanding a box. Square corners stay square, and one that loses either radius becomes so. */
export const expandedCorners = (corners: Corners, [t, r, b, l]: SideWidths): Corners => {
  const across = [l, r, r, l];
  const down = [t, t, b, b];
  return corners.map(([x, y], i) => {
    const radii = [x + across[i]!, y + down[i]!] as const;
    return Math.min(x, y, ...radii) <= 0 ? [0, 0] : radii;
  });
};

/** The outline of a box as path data. */
export function outline(box: PaintedBox, corners: Corners): string {
  const { x, y, width, height } = box;
  const right = x + width;
  const bottom = y + height;
  const [tl, tr, br, bl] = fitting(corners, width, height);
  const arc = ([rx, ry]: readonly [number, number], toX: number, toY: number): string =>
    rx > 0 && ry > 0 ? `A${short(rx)},${short(ry)} 0 0 1 ${short(toX)},${short(toY)}` : '';
  return [
    `M${short(x + tl[0])},${short(y)}`,
    `H${short(right - tr[0])}`,
    arc(tr, right, y + tr[1]),
    `V${short(bottom - br[1])}`,
    arc(br, right - br[0], bottom),
    `H${short(x + bl[0])}`,
    arc(bl, x, bottom - bl[1]),
    `V${short(y + tl[1])}`,
    arc(tl, x + tl[0], y),
    'Z',
  ].join('');
}

type Rounds = readonly [
  readonly [number, number],
  readonly [number, number],
  readonly [number, number],
  readonly [number, number],
];

/** Scales down overlapping radii, as CSS does. */
function fitting(corners: Corners, width: number, height: number): Rounds {
  const [tl, tr, br, bl] = corners as Rounds;
  const scale = Math.min(
    1,
    width / (tl[0] + tr[0] || 1e-9),
    width / (bl[0] + br[0] || 1e-9),
    height / (tl[1] + bl[1] || 1e-9),
    height / (tr[1] + br[1] || 1e-9),
  );
  const fit = ([x, y]: readonly [number, number]): readonly [number, number] => [x * scale, y * scale];
  return [fit(tl), fit(tr), fit(br), fit(bl)];
}

/** Splits a CSS list at commas outside parentheses. */
export function splitList(text: string): readonly string[] {
  const parts: string[] = [];
  let depth = 0;
  let part = '';
  for (const letter of text) {
    if (letter === '(') depth++;
    if (letter === ')') depth--;
    if (depth === 0 && letter === ',') {
      parts.push(part.trim());
      part = '';
    } else part += letter;
  }
  return [...parts, part.trim()].filter((each) => each !== '');
}

/** The image's `defs` element and a generator of unique ids. */
export interface Definitions {
  readonly defs: SVGDefsElement;
  readonly name: () => string;
}

/** A width for each side: top, right, bottom, left. */
export type SideWidths = readonly [number, number, number, number];

/** A length in px as a number; 0 for `auto`. */
export const px = (text: string): number => Number.parseFloat(text) || 0;
