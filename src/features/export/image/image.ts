/** Exports a DOM element as a standalone SVG or PNG. */
import { CREDIT } from '../credit.ts';
import { facesFor } from './fonts.ts';
import { colorOf, filled, svg } from './svg.ts';
import { walk, type WalkOptions } from './walk.ts';
import { magnificationOf } from './geometry.ts';

/** The height of the credit's line, in px. */
const CREDIT_LINE = 16;

let pictures = 0;

export interface PictureOptions extends WalkOptions {
  /** The accessible title. */
  readonly title?: string | undefined;
  /** Whether to draw the background (the default). Handouts omit it. */
  readonly hasBackground?: boolean | undefined;
  /** Where the credit stands, if there is one: with the title in the element's own lower margin, or in a strip below it. */
  readonly credit?: 'inside' | 'below';
}

/** Converts an element to a detached SVG. */
export function pictureOf(
  element: Element,
  { title, hasBackground = true, credit, ...options }: PictureOptions = {},
): SVGSVGElement {
  const shown = element.getBoundingClientRect();
  const factor = magnificationOf(element);
  const strip = credit === 'below' ? CREDIT_LINE : 0;
  const [width, height] = [shown.width / factor, shown.height / factor + strip];
  const picture = svg('svg', {
    xmlns: 'http://www.w3.org/2000/svg',
    width: shown.width,
    height: height * factor,
    viewBox: `0 0 ${width} ${height}`,
    role: 'img',
  });
  if (title !== undefined) {
    const words = svg('title');
    words.textContent = title;
    picture.append(words);
  }
  const defs = svg('defs');
  picture.append(defs);
  const color = hasBackground ? backgroundOf(element) : undefined;
  if (color) picture.append(svg('rect', { width, height, ...filled(color) }));
  const prefix = `p${(pictures += 1)}`;
  let names = 0;
  walk(element, picture, { defs, name: () => `${prefix}-${(names += 1)}` }, options);
  if (credit) picture.append(footnote(element, CREDIT, width - CREDIT_LINE, height, 'end'));
  if (credit === 'inside' && title)
    picture.append(footnote(element, title, 2 * CREDIT_LINE, height, 'start'));
  return picture;
}

function footnote(element: Element, text: string, x: number, height: number, anchor: string): SVGTextElement {
  const style = getComputedStyle(element);
  const line = svg('text', {
    x,
    y: height - 5,
    'text-anchor': anchor,
    'font-family': style.getPropertyValue('--sans').replaceAll('"', "'"),
    'font-size': 12,
    fill: colorOf(style.color)?.hex,
    'fill-opacity': 0.7,
  });
  line.textContent = text;
  return line;
}

/** The nearest background color behind an element. */
function backgroundOf(element: Element): ReturnType<typeof colorOf> {
  for (let at: Element | null = element; at; at = at.parentElement) {
    const color = colorOf(getComputedStyle(at).backgroundColor);
    if (color && color.alpha > 0.99) return color;
  }
  return undefined;
}

/** Serializes an image with its fonts embedded. */
export async function fileOf(picture: SVGSVGElement): Promise<string> {
  const copy = picture.cloneNode(true) as SVGSVGElement;
  const faces = await facesFor(picture);
  if (faces !== '') {
    const style = svg('style');
    style.textContent = faces;
    copy.querySelector('defs')?.prepend(style);
  }
  return new XMLSerializer().serializeToString(copy);
}

/** Draws serialized SVG on a canvas. */
export async function painted(file: string, canvas: HTMLCanvasElement | OffscreenCanvas): Promise<void> {
  const image = new Image();
  const address = URL.createObjectURL(new Blob([file], { type: 'image/svg+xml' }));
  try {
    image.src = address;
    await image.decode();
    const context = canvas.getContext('2d') as CanvasRenderingContext2D | null;
    context?.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(address);
  }
}

/** Rasterizes an image at `scale` pixels per CSS pixel. */
export async function pngOf(picture: SVGSVGElement, scale: number): Promise<Blob> {
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(Number(picture.getAttribute('width')) * scale);
  canvas.height = Math.round(Number(picture.getAttribute('height')) * scale);
  await painted(await fileOf(picture), canvas);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => {
      if (blob) resolve(blob);
      else reject(new Error('the image is too large for this browser'));
    }, 'image/png');
  });
}
