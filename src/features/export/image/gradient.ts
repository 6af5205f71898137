/** CSS gradients as SVG gradients. */
import { type Color, colorOf, type PaintedBox, splitList, type Definitions, px, svg } from './svg.ts';

/** A gradient as a fill; undefined if unsupported. */
export function gradient(text: string, box: PaintedBox, definitions: Definitions): string | undefined {
  const match = /^(repeating-)?(linear|radial)-gradient\((.*)\)$/s.exec(text);
  if (!match) return undefined;
  const [, repeating, shape, inside = ''] = match;
  const parts = [...splitList(inside)];
  const isStop = (part: string): boolean => /^(rgba?|color)\(/.test(part);
  const head = parts[0] !== undefined && !isStop(parts[0]) ? parts.shift()! : '';
  const radius = Math.min(box.width, box.height) / 2;
  const center = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const angle = ((head.endsWith('deg') ? px(head) : (TO[head] ?? 180)) * Math.PI) / 180;
  const solution = { x: Math.sin(angle), y: -Math.cos(angle) };
  const length =
    shape === 'radial' ? radius : Math.abs(box.width * solution.x) + Math.abs(box.height * solution.y);
  if (length <= 0) return undefined;
  const stops = stopsOf(parts, length);
  const first = repeating === undefined ? 0 : stops[0]!.at;
  const last = repeating === undefined ? length : stops[stops.length - 1]!.at;
  const id = definitions.name();
  const common = {
    id,
    gradientUnits: 'userSpaceOnUse',
    spreadMethod: repeating === undefined ? undefined : 'repeat',
  };
  const start = { x: center.x - (solution.x * length) / 2, y: center.y - (solution.y * length) / 2 };
  const element =
    shape === 'radial'
      ? svg('radialGradient', { ...common, cx: center.x, cy: center.y, r: radius })
      : svg('linearGradient', {
          ...common,
          x1: start.x + solution.x * first,
          y1: start.y + solution.y * first,
          x2: start.x + solution.x * last,
          y2: start.y + solution.y * last,
        });
  for (const { color, at } of stops) {
    const offset = (at - first) / (last - first || 1);
    element.append(
      svg('stop', {
        offset: String(Math.round(offset * 1e4) / 1e4),
        'stop-color': color.hex,
        'stop-opacity': color.alpha < 1 ? color.alpha : undefined,
      }),
    );
  }
  definitions.defs.append(element);
  return `url(#${id})`;
}

const TO: Readonly<Record<string, number>> = {
  'to top': 0,
  'to right': 90,
  'to bottom': 180,
  'to left': 270,
};

/** A color stop as written. No color means transparent, and no position (px) means automatic. */
interface RawColorStop {
  readonly color: Color | undefined;
  readonly at: number | undefined;
}

interface ColorStop {
  readonly color: Color;
  readonly at: number;
}

/** Resolves color stops. Missing positions are spaced evenly, and transparent stops take a neighbor's hue. */
function stopsOf(parts: readonly string[], length: number): readonly ColorStop[] {
  const raw = parts.flatMap((part): readonly RawColorStop[] => {
    const paint = /^(?:rgba?|color)\([^)]*\)/.exec(part)?.[0] ?? '';
    const places = part.slice(paint.length).trim().split(' ').filter(Boolean);
    const color = colorOf(paint);
    const read = (word: string): number => (word.endsWith('%') ? (px(word) / 100) * length : px(word));
    return places.length === 0
      ? [{ color, at: undefined }]
      : places.map((word) => ({ color, at: read(word) }));
  });
  return raw.map(({ color, at }, i) => {
    const near = raw[i - 1]?.color ?? raw[i + 1]?.color;
    return {
      color: color ?? { hex: near?.hex ?? '#000000', alpha: 0 },
      at: at ?? (i / Math.max(raw.length - 1, 1)) * length,
    };
  });
}
