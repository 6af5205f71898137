/** Converts CSS borders to SVG. */
import {
  colorOf,
  type Corners,
  filled,
  type SideWidths,
  expandedBox,
  expandedCorners,
  outline,
  type PaintedBox,
  type Definitions,
  short,
  svg,
} from './svg.ts';

const SIDES = ['top', 'right', 'bottom', 'left'] as const;

/** Paints the borders of a box, `widths` px wide. */
export function paintBorders(
  target: SVGElement,
  style: CSSStyleDeclaration,
  box: PaintedBox,
  corners: Corners,
  widths: SideWidths,
  definitions: Definitions,
): void {
  const sides = SIDES.map((side, i) => ({
    width: widths[i]!,
    kind: style.getPropertyValue(`border-${side}-style`),
    paint: style.getPropertyValue(`border-${side}-color`),
  }));
  const seen = sides.filter(({ width, kind }) => width > 0 && kind !== 'none' && kind !== 'hidden');
  const [first] = seen;
  if (!first) return;
  const isEven = seen.every(({ kind, paint }) => kind === first.kind && paint === first.paint);
  if (isEven && (first.kind === 'solid' || first.kind === 'double')) {
    const color = colorOf(first.paint);
    if (!color) return;
    const ring = (from: number, to: number): void => {
      const outer = widths.map((width) => -width * from) as unknown as SideWidths;
      const inner = widths.map((width) => -width * to) as unknown as SideWidths;
      const d = [outer, inner]
        .map((by) => outline(expandedBox(box, by), expandedCorners(corners, by)))
        .join('');
      target.append(svg('path', { d, 'fill-rule': 'evenodd', ...filled(color) }));
    };
    if (first.kind === 'solid') ring(0, 1);
    else {
      ring(0, 1 / 3);
      ring(2 / 3, 1);
    }
    return;
  }
  if (isEven && seen.length === 4 && new Set(widths).size === 1) {
    strokeAlong(target, first, box, corners);
    return;
  }
  const isRound = corners.some(([x]) => x > 0) && seen.every(({ kind }) => kind === 'solid');
  if (isRound) ringBySide(target, sides, box, corners, definitions);
  else
    sides.forEach((side, i) => {
      if (seen.includes(side)) strokeSide(target, side, box, i);
    });
}

/** A rounded border with differing sides: draws the ring once per color, clipped at the joins. */
function ringBySide(
  target: SVGElement,
  sides: readonly Side[],
  box: PaintedBox,
  corners: Corners,
  definitions: Definitions,
): void {
  const widths = sides.map(({ width }) => -width) as unknown as SideWidths;
  const inside = expandedBox(box, widths);
  const d = `${outline(box, corners)}${outline(inside, expandedCorners(corners, widths))}`;
  const around = rim(box);
  // Extend the clip inward to include the whole curve.
  const reach = Math.min(box.width, box.height) / 2;
  const within = around.map(([x, y], i): readonly [number, number] => {
    const [ix, iy] = rim(inside)[i]!;
    const [dx, dy] = [ix - x, iy - y];
    const far = reach / Math.max(Math.abs(dx), Math.abs(dy), 1e-6);
    return [x + dx * Math.max(far, 1), y + dy * Math.max(far, 1)];
  });
  for (const paint of new Set(sides.map((side) => side.paint))) {
    const color = colorOf(paint);
    if (!color) continue;
    const cut = sides.flatMap((side, i) => {
      if (side.paint !== paint || side.width === 0) return [];
      const next = (i + 1) % 4;
      const points = [around[i]!, around[next]!, within[next]!, within[i]!];
      return [`M${points.map(([x, y]) => `${short(x)},${short(y)}`).join('L')}Z`];
    });
    if (cut.length === 0) continue;
    const id = definitions.name();
    const clip = svg('clipPath', { id });
    clip.append(svg('path', { d: cut.join('') }));
    definitions.defs.append(clip);
    target.append(svg('path', { d, 'fill-rule': 'evenodd', 'clip-path': `url(#${id})`, ...filled(color) }));
  }
}

/** The corners of a box, clockwise from the top left. */
const rim = ({ x, y, width, height }: PaintedBox): readonly (readonly [number, number])[] => [
  [x, y],
  [x + width, y],
  [x + width, y + height],
  [x, y + height],
];

interface Side {
  readonly width: number;
  readonly kind: string;
  readonly paint: string;
}

/** A dash pattern that fills the length with whole dashes, as browsers do. */
function dashes({ width, kind }: Side, length: number): Readonly<Record<string, string | undefined>> {
  if (kind === 'solid') return {};
  if (kind === 'dotted') {
    const count = Math.max(Math.floor(length / (2 * width)), 1);
    return width >= 3
      ? { 'stroke-dasharray': `0 ${short(length / count)}`, 'stroke-linecap': 'round' }
      : { 'stroke-dasharray': `${short(width)} ${short(length / count - width)}` };
  }
  const dash = width * (width >= 3 ? 2 : 3);
  const gaps = Math.max(Math.floor((length / dash - 1) / 2), 1);
  return {
    'stroke-dasharray': `${short(dash)} ${short(Math.max((length - dash * (gaps + 1)) / gaps, 0.5))}`,
  };
}

/** A dashed or dotted line all round. */
function strokeAlong(target: SVGElement, side: Side, box: PaintedBox, corners: Corners): void {
  const color = colorOf(side.paint);
  if (!color) return;
  const half = -side.width / 2;
  const by: SideWidths = [half, half, half, half];
  if (corners.every(([x]) => x <= 0)) {
    [0, 1, 2, 3].forEach((i) => strokeSide(target, side, box, i));
    return;
  }
  const d = outline(expandedBox(box, by), expandedCorners(corners, by));
  const path = svg('path', { d, fill: 'none', stroke: color.hex, 'stroke-width': side.width });
  if (color.alpha < 1) path.setAttribute('stroke-opacity', short(color.alpha));
  const length = path.getTotalLength();
  for (const [name, value] of Object.entries(dashes(side, length + side.width)))
    if (value !== undefined) path.setAttribute(name, value);
  target.append(path);
}

/** One side of a box whose sides differ: 0 top, 1 right, 2 bottom, 3 left. */
function strokeSide(target: SVGElement, side: Side, { x, y, width, height }: PaintedBox, i: number): void {
  const color = colorOf(side.paint);
  if (!color) return;
  const half = side.width / 2;
  const isFlat = i % 2 === 0;
  const at = [y + half, x + width - half, y + height - half, x + half][i]!;
  const ends = isFlat ? { x1: x, x2: x + width, y1: at, y2: at } : { x1: at, x2: at, y1: y, y2: y + height };
  target.append(
    svg('line', {
      ...ends,
      stroke: color.hex,
      'stroke-width': side.width,
      'stroke-opacity': color.alpha < 1 ? color.alpha : undefined,
      ...dashes(side, isFlat ? width : height),
    }),
  );
}
