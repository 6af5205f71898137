/** Converts a box's computed shadows, background and borders to SVG. */
import { paintBorders } from './borders.ts';
import { gradient } from './gradient.ts';
import {
  colorOf,
  type Corners,
  filled,
  type SideWidths,
  expandedBox,
  expandedCorners,
  outline,
  type PaintedBox,
  splitList,
  type Definitions,
  px,
  svg,
} from './svg.ts';

/** The widths of a box's borders. */
export const bordersOf = (style: CSSStyleDeclaration): SideWidths => [
  px(style.borderTopWidth),
  px(style.borderRightWidth),
  px(style.borderBottomWidth),
  px(style.borderLeftWidth),
];

/** The corners of a box of that size. */
export function cornersOf(style: CSSStyleDeclaration, { width, height }: PaintedBox): Corners {
  return [
    style.borderTopLeftRadius,
    style.borderTopRightRadius,
    style.borderBottomRightRadius,
    style.borderBottomLeftRadius,
  ].map((text) => {
    const [x = '0', y = x] = text.split(' ');
    const read = (word: string, whole: number): number =>
      word.endsWith('%') ? (px(word) / 100) * whole : px(word);
    return [read(x, width), read(y, height)];
  });
}

/** A computed length: px, a percentage of `whole`, or a `calc()` that adds the two. */
const lengthOf = (text: string, whole: number): number =>
  [...text.replace(/([-+]) /g, '$1').matchAll(/([-+]?[\d.]+)(px|%)/g)].reduce(
    (sum, [, amount, unit]) => sum + Number(amount) * (unit === '%' ? whole / 100 : 1),
    0,
  );

/** Where a background image lies that has a size of its own and is not repeated. */
function singleTile(style: CSSStyleDeclaration, layer: number, area: PaintedBox): PaintedBox | undefined {
  const [repeat, size, position] = [
    style.backgroundRepeat,
    style.backgroundSize,
    style.backgroundPosition,
  ].map((list): readonly string[] => splitList(list)[layer]?.match(/calc\(.*?\)|\S+/g) ?? []);
  if (repeat![0] !== 'no-repeat' || size!.length < 2 || size!.includes('auto')) return undefined;
  const [width, height] = [lengthOf(size![0]!, area.width), lengthOf(size![1]!, area.height)];
  return {
    x: area.x + lengthOf(position![0]!, area.width - width),
    y: area.y + lengthOf(position![1]!, area.height - height),
    width,
    height,
  };
}

/** Paints a box: its shadows, its background, its borders. */
export function paintBox(
  target: SVGElement,
  style: CSSStyleDeclaration,
  box: PaintedBox,
  definitions: Definitions,
): void {
  const corners = cornersOf(style, box);
  const shadows = [...splitList(style.boxShadow === 'none' ? '' : style.boxShadow)].reverse();
  for (const shadow of shadows)
    if (!shadow.includes('inset')) castShadow(target, shadow, box, corners, definitions);
  const color = colorOf(style.backgroundColor);
  if (color) target.append(svg('path', { d: outline(box, corners), ...filled(color) }));
  const images = style.backgroundImage === 'none' ? [] : splitList(style.backgroundImage);
  const borders = bordersOf(style);
  for (const [layer, image] of [...images.entries()].reverse()) {
    const inside = expandedBox(box, borders.map((width) => -width) as unknown as SideWidths);
    const tile = singleTile(style, layer, inside);
    const fill = gradient(image, tile ?? inside, definitions);
    const d = tile
      ? outline(
          tile,
          corners.map(() => [0, 0]),
        )
      : outline(box, corners);
    if (fill !== undefined) target.append(svg('path', { d, fill }));
  }
  for (const shadow of shadows)
    if (shadow.includes('inset')) insetShadow(target, shadow, box, corners, borders);
  paintBorders(target, style, box, corners, borders, definitions);
}

/** Parses a shadow's offsets, blur, spread and color. */
function shadowOf(text: string) {
  const color = colorOf(/(?:rgba?|color)\([^)]*\)/.exec(text)?.[0] ?? '');
  const lengths = text.replace(/(?:rgba?|color)\([^)]*\)/, '').match(/-?[\d.]+px/g) ?? [];
  const [x = 0, y = 0, blur = 0, spread = 0] = lengths.map(px);
  return { color, x, y, blur, spread };
}

function castShadow(
  target: SVGElement,
  text: string,
  box: PaintedBox,
  corners: Corners,
  definitions: Definitions,
): void {
  const { color, x, y, blur, spread } = shadowOf(text);
  if (!color) return;
  const by: SideWidths = [spread, spread, spread, spread];
  const wide = expandedBox({ ...box, x: box.x + x, y: box.y + y }, by);
  // A shadow must not show through its own box.
  const d = `${outline(wide, expandedCorners(corners, by))}${blur > 0 ? '' : outline(box, corners)}`;
  const path = svg('path', { d, 'fill-rule': 'evenodd', ...filled(color) });
  if (blur > 0) {
    const id = definitions.name();
    const filter = svg('filter', { id, x: '-50%', y: '-50%', width: '200%', height: '200%' });
    filter.append(svg('feGaussianBlur', { stdDeviation: blur / 2 }));
    definitions.defs.append(filter);
    path.setAttribute('filter', `url(#${id})`);
  }
  target.append(path);
}

function insetShadow(
  target: SVGElement,
  text: string,
  box: PaintedBox,
  corners: Corners,
  borders: SideWidths,
): void {
  const { color, x, y, spread } = shadowOf(text);
  if (!color) return;
  const inwards = borders.map((width) => -width) as unknown as SideWidths;
  const inside = expandedBox(box, inwards);
  const round = expandedCorners(corners, inwards);
  const by: SideWidths = [
    -spread - Math.max(y, 0),
    -spread + Math.min(x, 0),
    -spread + Math.min(y, 0),
    -spread - Math.max(x, 0),
  ];
  const d = `${outline(inside, round)}${outline(expandedBox(inside, by), expandedCorners(round, by))}`;
  target.append(svg('path', { d, 'fill-rule': 'evenodd', ...filled(color) }));
}
