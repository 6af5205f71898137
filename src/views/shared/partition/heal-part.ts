/** The room for the button that ends a partition. */
import type { MovablePart } from '../arrows/arrangement.ts';
import type { FontSizes } from '../drawing/font-sizes.ts';
import type { Size } from '../drawing/size.ts';
import { textWidth } from '../drawing/text-width.ts';

/** In px, from the figure's edges. */
const MARGIN = 8;

/** The Heal button takes a free corner, the lower right one if it can, or else the middle of a ring. */
export function healPart(text: string, frame: Size, { scale }: FontSizes): MovablePart {
  const [width, height] = [Math.ceil(textWidth(text, 'sans-measured', 13 * scale)) + 18, 15 + 17 * scale];
  const [left, top] = [MARGIN + width / 2, MARGIN + height / 2];
  const [first, ...elsewhere] = [frame.width - left, left].flatMap((x) =>
    [frame.height - top, top].map((y) => ({ x, y })),
  );
  return {
    key: 'heal',
    ...first!,
    width,
    height,
    elsewhere: [...elsewhere, { x: frame.width / 2, y: frame.height / 2 }],
    style: { paddingInline: 0, textAlign: 'center' },
  };
}
