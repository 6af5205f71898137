/**
 * Converts a DOM subtree to SVG in paint order, with clipping, transforms and opacity. It does not modify the
 * page.
 */
import { copyDrawing } from './copy-svg.ts';
import { decorate, ellipsed, textLinesOf, appendText } from './text.ts';
import { bordersOf, cornersOf, paintBox } from './paint.ts';
import {
  boxesOf,
  inner,
  magnificationOf,
  rotationOf,
  toFrame,
  turnAbout,
  type DrawContext,
} from './geometry.ts';
import {
  type SideWidths,
  expandedBox,
  expandedCorners,
  outline,
  type PaintedBox,
  type Definitions,
  px,
  svg,
} from './svg.ts';

/** Controls which elements are drawn. */
export interface WalkOptions {
  /** Elements that match are left out. */
  readonly without?: string | undefined;
}

/** Draws `root` and its descendants into `target`, at the origin. */
export function walk(
  root: Element,
  target: SVGElement,
  definitions: Definitions,
  { without }: WalkOptions = {},
): void {
  const { x, y } = root.getBoundingClientRect();
  const frame = new DOMMatrix().translate(x, y).scale(magnificationOf(root));
  context(root, getComputedStyle(root), { target, layers: [], clips: [], frame, back: frame.inverse() });

  /** Draws an element that forms a stacking context. */
  function context(element: Element, style: CSSStyleDeclaration, place: DrawContext): void {
    const group = svg('g');
    // The first frame already accounts for the root's own scale.
    const turn = element === root ? undefined : rotationOf(element, style, place);
    if (turn) group.setAttribute('transform', turn.attribute);
    const opacity = Number(style.opacity);
    if (opacity <= 0.001) return;
    if (opacity < 1) group.setAttribute('opacity', style.opacity);
    if (style.filter.includes('grayscale'))
      group.setAttribute('filter', `url(#${grey(style.filter, definitions)})`);
    place.target.append(group);
    const frameHere = turn?.frame ?? place.frame;
    const inside: DrawContext = {
      target: group,
      layers: [],
      clips: [],
      frame: frameHere,
      back: turn ? frameHere.inverse() : place.back,
    };
    contents(element, style, inside);
    const below = inside.layers.filter(({ z }) => z < 0).sort((a, b) => a.z - b.z);
    const above = inside.layers.filter(({ z }) => z >= 0).sort((a, b) => a.z - b.z);
    group.prepend(...below.map((layer) => layer.group));
    for (const layer of above) group.append(layer.group);
  }

  /** What an element paints itself, and its children. */
  function contents(element: Element, style: CSSStyleDeclaration, place: DrawContext): void {
    const boxes = boxesOf(element, style, place);
    const [box] = boxes;
    const isSeen = style.visibility === 'visible';
    let { target: here } = place;
    const shape = box && clipShape(style.clipPath, box);
    if (shape !== undefined) {
      const clipped = svg('g', { 'clip-path': `url(#${clip(shape)})` });
      here.append(clipped);
      here = clipped;
    }
    if (isSeen) for (const each of boxes) paintBox(here, style, each, definitions);
    if (element instanceof SVGSVGElement) {
      if (box && isSeen) here.append(copyDrawing(element, inner(box, style), definitions));
      return;
    }
    if (element instanceof HTMLSelectElement) {
      // A select's label has no text node to measure.
      const text = element.selectedOptions[0]?.text ?? '';
      const inside = box && inner(box, style);
      const height = px(style.fontSize) * 1.21;
      if (inside && isSeen)
        appendText(
          here,
          { text, box: { ...inside, y: inside.y + (inside.height - height) / 2, height } },
          style,
        );
      return;
    }
    let { clips } = place;
    if (box && isClipping(style)) {
      const cut = bordersOf(style).map((width) => -width) as unknown as SideWidths;
      const id = clip(outline(expandedBox(box, cut), expandedCorners(cornersOf(style, box), cut)));
      const clipped = svg('g', { 'clip-path': `url(#${id})` });
      here.append(clipped);
      here = clipped;
      clips = [...clips, id];
    }
    const inside: DrawContext = { ...place, target: here, clips };
    if (isSeen && box) pseudo(element, '::before', box, style, inside);
    for (const child of element.childNodes) {
      if (child instanceof Text) {
        if (isSeen) words(child, element, style, inside);
      } else if (child instanceof Element) visit(child, inside);
    }
    if (isSeen && box) pseudo(element, '::after', box, style, inside);
  }

  function visit(element: Element, place: DrawContext): void {
    if (without !== undefined && element.matches(without)) return;
    const style = getComputedStyle(element);
    if (style.display === 'none' || isUnseen(style)) return;
    const isLifted = style.position !== 'static';
    const z = Number.parseInt(style.zIndex, 10);
    if (makesContext(style)) {
      if (!isLifted && style.zIndex === 'auto') {
        // Painted like a positioned element, above its siblings.
        context(element, style, { ...place, target: lifted(place, 0) });
      } else context(element, style, { ...place, target: lifted(place, Number.isNaN(z) ? 0 : z) });
    } else if (isLifted) contents(element, style, { ...place, target: lifted(place, 0) });
    else contents(element, style, place);
  }

  /** Creates a layer in the stacking context, with the current clips applied. */
  function lifted(place: DrawContext, z: number): SVGGElement {
    const group = svg('g');
    let top = group;
    for (const id of [...place.clips].reverse()) {
      const outer = svg('g', { 'clip-path': `url(#${id})` });
      outer.append(top);
      top = outer;
    }
    place.layers.push({ z, group: top });
    return group;
  }

  function words(node: Text, element: Element, style: CSSStyleDeclaration, place: DrawContext): void {
    for (const line of textLinesOf(node, style)) {
      const box = toFrame(line.box, place);
      let placed = { ...line, box };
      const block = ellipsisOf(element);
      if (block)
        placed = ellipsed(placed, style, toFrame(block.getBoundingClientRect(), place).x + block.clientWidth);
      appendText(place.target, placed, style);
      decorate(place.target, element, placed, style);
    }
  }

  /** Draws simple pseudo-elements: a small box, the text of an empty element, or words before its first line. */
  function pseudo(
    element: Element,
    which: '::before' | '::after',
    box: PaintedBox,
    of: CSSStyleDeclaration,
    place: DrawContext,
  ): void {
    const style = getComputedStyle(element, which);
    if (style.content === 'none' || style.content === 'normal' || style.display === 'none') return;
    if (style.visibility !== 'visible') return;
    // Alternative text may follow a slash.
    const text = /^"(.*?)"(?: \/ .*)?$/.exec(style.content)?.[1] ?? '';
    const around = expandedBox(
      box,
      bordersOf(of).map((width) => -width) as unknown as readonly [number, number, number, number],
    );
    const size = { width: px(style.width), height: px(style.height) };
    const extra = style.boxSizing === 'border-box' ? [0, 0, 0, 0] : bordersOf(style);
    const width = size.width + extra[1] + extra[3];
    const height = size.height + extra[0] + extra[2];
    if (style.position === 'absolute') {
      const own = { x: around.x + px(style.left), y: around.y + px(style.top), width, height };
      const shape = clipShape(style.clipPath, own);
      const group = svg('g', {
        transform: turnAbout(own, style),
        'clip-path': shape && `url(#${clip(shape)})`,
      });
      const z = Number.parseInt(style.zIndex, 10);
      (Number.isNaN(z) ? place.target : lifted(place, z)).append(group);
      paintBox(group, style, own, definitions);
      if (text !== '') appendText(group, { text, box: own }, style);
    } else if (text !== '' && px(of.fontSize) === 0 && box.height === 0) {
      // An abbreviation stands on the baseline of the text that it replaces.
      appendText(place.target, { text, box: { ...box, y: box.y - px(style.fontSize), width: 0 } }, style);
    } else if (text !== '' && element.textContent.trim() === '') {
      const size2 = px(style.fontSize);
      const x = box.x + (of.textAlign === 'center' ? box.width / 2 - size2 * 0.3 : px(of.paddingLeft));
      appendText(
        place.target,
        { text, box: { x, y: box.y + (box.height - size2 * 1.2) / 2, width: 0, height: 0 } },
        style,
      );
    } else if (text !== '' && which === '::before') {
      const first = document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode() as Text | null;
      const [line] = first ? textLinesOf(first, of) : [];
      const x = around.x + px(of.paddingLeft);
      if (line) appendText(place.target, { text, box: { ...toFrame(line.box, place), x } }, style);
    }
  }

  function clip(d: string): string {
    const id = definitions.name();
    const path = svg('clipPath', { id });
    path.append(svg('path', { d }));
    definitions.defs.append(path);
    return id;
  }
}

/** Whether an element forms a stacking context. */
const makesContext = (style: CSSStyleDeclaration): boolean =>
  (style.position !== 'static' && style.zIndex !== 'auto') ||
  style.position === 'fixed' ||
  style.position === 'sticky' ||
  Number(style.opacity) < 1 ||
  style.transform !== 'none' ||
  style.translate !== 'none' ||
  style.rotate !== 'none' ||
  style.scale !== 'none' ||
  style.filter !== 'none' ||
  style.clipPath !== 'none' ||
  style.isolation === 'isolate' ||
  /transform|opacity/.test(style.willChange) ||
  /paint|layout|strict|content/.test(style.contain);

const isClipping = (style: CSSStyleDeclaration): boolean =>
  style.overflowX !== 'visible' ||
  style.overflowY !== 'visible' ||
  /paint|strict|content/.test(style.contain);

/** Whether an element is visually hidden. */
const isUnseen = (style: CSSStyleDeclaration): boolean =>
  style.clipPath === 'inset(50%)' ||
  (style.position === 'absolute' && style.width === '1px' && style.height === '1px');

/** The nearby ancestor with `text-overflow: ellipsis`, if any. */
function ellipsisOf(element: Element): Element | undefined {
  for (let at: Element | null = element, n = 0; at && n < 3; at = at.parentElement, n++)
    if (getComputedStyle(at).textOverflow === 'ellipsis' && at.scrollWidth > at.clientWidth) return at;
  return undefined;
}

/** A polygon clip-path as path data; undefined for anything else. */
function clipShape(text: string, box: PaintedBox): string | undefined {
  const points = /^polygon\((.*)\)$/.exec(text)?.[1]?.split(',');
  if (!points) return undefined;
  const read = (word: string, whole: number): number =>
    word.endsWith('%') ? (px(word) / 100) * whole : px(word);
  const corners = points.map((point) => {
    const [x = '0', y = '0'] = point.trim().split(' ');
    return `${box.x + read(x, box.width)},${box.y + read(y, box.height)}`;
  });
  return `M${corners.join('L')}Z`;
}

/** Creates a grayscale filter. */
function grey(text: string, definitions: Definitions): string {
  const amount = Number(/grayscale\(([\d.]+)\)/.exec(text)?.[1] ?? 1);
  const id = definitions.name();
  const filter = svg('filter', { id, 'color-interpolation-filters': 'sRGB' });
  filter.append(svg('feColorMatrix', { type: 'saturate', values: String(1 - amount) }));
  definitions.defs.append(filter);
  return id;
}
