/** Maps element boxes to image coordinates, including under transforms. */
import { bordersOf } from './paint.ts';
import { expandedBox, type PaintedBox, px } from './svg.ts';

/** A group with a z-index. */
export interface Layer {
  readonly z: number;
  readonly group: SVGGElement;
}

/** The drawing context of an element. */
export interface DrawContext {
  /** Receives the element's own shapes. */
  readonly target: SVGElement;
  /** Collects the layers of the enclosing stacking context. */
  readonly layers: Layer[];
  /** Ids of the clip paths between the stacking context and this element. */
  readonly clips: readonly string[];
  /** Maps image coordinates to viewport coordinates. */
  readonly frame: DOMMatrix;
  /** Its inverse. */
  readonly back: DOMMatrix;
}

const isUpright = ({ a, b, c, d }: DOMMatrix): boolean => b === 0 && c === 0 && a > 0 && d > 0;

/**
 * How much its ancestors enlarge an element, as presentation mode does. Measured boxes include that factor, whereas
 * computed lengths such as font sizes do not.
 */
export function magnificationOf(element: Element): number {
  const factor = element.getBoundingClientRect().width / sizeOf(element, getComputedStyle(element)).width;
  return Number.isFinite(factor) && Math.abs(factor - 1) > 0.002 ? factor : 1;
}

/** Converts a viewport rectangle to the frame's coordinates. */
export function toFrame({ x, y, width, height }: PaintedBox, { back }: DrawContext): PaintedBox {
  if (isUpright(back))
    return { x: x * back.a + back.e, y: y * back.d + back.f, width: width * back.a, height: height * back.d };
  // A rotated rectangle has the same center as its bounding box.
  const middle = back.transformPoint({ x: x + width / 2, y: y + height / 2 });
  const [w, h] = [width * Math.hypot(back.a, back.b), height * Math.hypot(back.c, back.d)];
  return { x: middle.x - w / 2, y: middle.y - h / 2, width: w, height: h };
}

/** An element's size before transforms. */
function sizeOf(
  element: Element,
  style: CSSStyleDeclaration,
): { readonly width: number; readonly height: number } {
  const [t, r, b, l] = bordersOf(style);
  const isWhole = style.boxSizing === 'border-box';
  const extra = (...parts: readonly number[]): number =>
    isWhole ? 0 : parts.reduce((sum, part) => sum + part, 0);
  const width = px(style.width) + extra(l, r, px(style.paddingLeft), px(style.paddingRight));
  const height = px(style.height) + extra(t, b, px(style.paddingTop), px(style.paddingBottom));
  if (style.width !== 'auto' || !(element instanceof HTMLElement)) return { width, height };
  return { width: element.offsetWidth, height: element.offsetHeight };
}

const isTurned = (matrix: DOMMatrix): boolean =>
  Math.abs(matrix.a - 1) > 1e-6 ||
  Math.abs(matrix.b) > 1e-6 ||
  Math.abs(matrix.c) > 1e-6 ||
  Math.abs(matrix.d - 1) > 1e-6;

/** An element's transforms as one matrix. */
function matrixOf(style: CSSStyleDeclaration): DOMMatrix {
  let matrix = new DOMMatrix();
  // Translations are already included in the bounding box.
  if (style.rotate !== 'none') matrix = matrix.rotate(px(style.rotate));
  if (style.scale !== 'none') {
    const [x = 1, y = x] = style.scale.split(' ').map(Number);
    matrix = matrix.scale(x, y);
  }
  if (style.transform !== 'none') matrix = matrix.multiply(new DOMMatrix(style.transform));
  return matrix;
}

/** The rotation or scaling of a pseudo-element about its center, as an SVG attribute; undefined if it has none. */
export function turnAbout(box: PaintedBox, style: CSSStyleDeclaration): string | undefined {
  const matrix = matrixOf(style);
  if (!isTurned(matrix)) return undefined;
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  return `translate(${x} ${y}) matrix(${[matrix.a, matrix.b, matrix.c, matrix.d].join(' ')} 0 0) translate(${-x} ${-y})`;
}

/**
 * An element's rotation or scaling as an SVG attribute, with the resulting frame; undefined if it has none.
 */
export function rotationOf(
  element: Element,
  style: CSSStyleDeclaration,
  { frame, back }: DrawContext,
): { readonly attribute: string; readonly frame: DOMMatrix } | undefined {
  const matrix = matrixOf(style);
  if (!isTurned(matrix)) return undefined;
  const rect = element.getBoundingClientRect();
  const seen = back.transformPoint({ x: rect.x + rect.width / 2, y: rect.y + rect.height / 2 });
  const { width, height } = sizeOf(element, style);
  const [ox = 0, oy = 0] = style.transformOrigin.split(' ').map(Number.parseFloat);
  const linear = new DOMMatrix([matrix.a, matrix.b, matrix.c, matrix.d, 0, 0]);
  const arm = linear.transformPoint({ x: width / 2 - ox, y: height / 2 - oy });
  // The transform origin after translations.
  const pivot = { x: seen.x - arm.x, y: seen.y - arm.y };
  const turn = new DOMMatrix().translate(pivot.x, pivot.y).multiply(linear).translate(-pivot.x, -pivot.y);
  const { a, b, c, d, e, f } = turn;
  return {
    attribute: `matrix(${[a, b, c, d, e, f].map((n) => Number(n.toFixed(5))).join(' ')})`,
    frame: frame.multiply(turn),
  };
}

/** An element's boxes, one per line if it wraps, in frame coordinates. */
export function boxesOf(
  element: Element,
  style: CSSStyleDeclaration,
  place: DrawContext,
): readonly PaintedBox[] {
  if (style.display === 'contents') return [];
  const { back } = place;
  if (!isUpright(back)) {
    const rect = element.getBoundingClientRect();
    const middle = back.transformPoint({ x: rect.x + rect.width / 2, y: rect.y + rect.height / 2 });
    const { width, height } = sizeOf(element, style);
    return [{ x: middle.x - width / 2, y: middle.y - height / 2, width, height }];
  }
  const rects =
    style.display === 'inline' ? [...element.getClientRects()] : [element.getBoundingClientRect()];
  return rects.map((rect) => toFrame(rect, place));
}

/** The box of an element's content. */
export const inner = (box: PaintedBox, style: CSSStyleDeclaration): PaintedBox => {
  const [t, r, b, l] = bordersOf(style);
  return expandedBox(box, [
    -t - px(style.paddingTop),
    -r - px(style.paddingRight),
    -b - px(style.paddingBottom),
    -l - px(style.paddingLeft),
  ]);
};
