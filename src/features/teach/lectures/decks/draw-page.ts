/** Draws the pages of decks, one at a time. Only the latest are kept, so memory does not grow with the pages shown. */
import { isPdfName } from '../../../../course/lecture/pages.ts';
import { OPPOSITE } from '../../../../course/lecture/second-screen.ts';
import type { Size } from '../../../../views/shared/drawing/size.ts';
import { blobOf, type Deck } from './deck.ts';
import type { OpenPdf } from './pdf.ts';
import { loadResource, MissingResource } from './pdf-resources.ts';
import { drawPicture, imageOf } from './picture.ts';
import { spareCanvas } from './spare-canvas.ts';

/** A page of a deck. Numbers start at 1. */
export interface ShownPage {
  readonly deck: Deck;
  readonly number: number;
  /** Shows the half with the speaker notes instead of the slide. */
  readonly showsNotes?: boolean;
}

/** Four pages at 4K. */
const KEPT_PIXELS = 4 * 3840 * 2160;
const KEPT_PAGES = 40;
/** Safari refuses a larger canvas. */
const MAX_PIXELS = 4096 * 4096;
const OPEN_PDFS = 2;

/** The largest size of the page, in whole pixels, that fits a box. */
export function fittedSize({ deck, number }: ShownPage, box: Size): Size {
  const { aspect } = deck.pages[number - 1]!;
  const width = Math.min(box.width, box.height * aspect, Math.sqrt(MAX_PIXELS * aspect));
  return { width: Math.max(1, Math.round(width)), height: Math.max(1, Math.round(width / aspect)) };
}

const pdfs = new Map<string, OpenPdf>();

function keepOpen(name: string, pdf: OpenPdf): void {
  if (pdfs.get(name) !== pdf) pdfs.get(name)?.close();
  pdfs.delete(name);
  pdfs.set(name, pdf);
  for (const [other, old] of [...pdfs].slice(0, -OPEN_PDFS)) {
    old.close();
    pdfs.delete(other);
  }
}

async function pdfOf({ name, file }: Deck): Promise<OpenPdf> {
  const pdf =
    pdfs.get(name) ??
    (await (
      await import('./pdf.ts')
    ).openPdf(new Uint8Array(await file.arrayBuffer()), { load: loadResource }));
  keepOpen(name, pdf);
  return pdf;
}

const kept = new Map<string, HTMLCanvasElement>();
const spare = spareCanvas();
/** An SVG can make a canvas unreadable for good, so these are not used again. */
const withImage = new WeakSet<HTMLCanvasElement>();

const keyOf = (page: ShownPage, box: Size): string =>
  `${page.deck.name} ${page.number} ${fittedSize(page, box).width} ${page.showsNotes ? 'notes' : 'slide'}`;

function keep(key: string, canvas: HTMLCanvasElement): void {
  kept.delete(key);
  kept.set(key, canvas);
  let pixels = 0;
  for (const [i, [other, old]] of [...kept].reverse().entries()) {
    const { width, height } = old;
    pixels += width * height;
    // A full-screen page counts as at least a sixth, so that a small screen does not keep many more of them than a large one.
    if (width > 1000) pixels += Math.max(0, KEPT_PIXELS / 6 - width * height);
    if (i === 0 || (pixels <= KEPT_PIXELS && i < KEPT_PAGES)) continue;
    if (!withImage.has(old)) spare.give(old);
    kept.delete(other);
  }
}

/** The page, if it has been drawn for such a box lately. */
export function drawnPage(page: ShownPage, box: Size): HTMLCanvasElement | undefined {
  const canvas = kept.get(keyOf(page, box));
  if (canvas) keep(keyOf(page, box), canvas);
  return canvas;
}

async function drawPdfPage(
  { deck, number, showsNotes }: ShownPage,
  canvas: HTMLCanvasElement,
): Promise<void> {
  const side = deck.pages[number - 1]!.notes?.side;
  try {
    await (await pdfOf(deck)).draw(number, canvas, side && (showsNotes ? side : OPPOSITE[side]));
  } catch (error) {
    // It has closed itself. The next page opens it again, when the network may be back.
    if (error instanceof MissingResource) pdfs.delete(deck.name);
    throw error;
  }
}

async function draw(page: ShownPage, box: Size): Promise<HTMLCanvasElement> {
  const canvas = spare.take(fittedSize(page, box));
  if (isPdfName(page.deck.name)) await drawPdfPage(page, canvas);
  else {
    drawPicture(await imageOf(await blobOf(page.deck.file)), canvas);
    withImage.add(canvas);
  }
  keep(keyOf(page, box), canvas);
  return canvas;
}

interface Job {
  readonly priority: number;
  readonly run: () => Promise<void> | void;
}

const jobs: Job[] = [];
let isWorking = false;

async function work(): Promise<void> {
  if (isWorking) return;
  isWorking = true;
  while (jobs.length > 0)
    await jobs
      .sort((a, b) => b.priority - a.priority)
      .shift()!
      .run();
  isWorking = false;
}

/** Takes over the open PDF of the deck `name`, to draw its pages and to close it in time. */
export function adoptPdf(name: string, pdf: OpenPdf): void {
  // As a job, so that it cannot close a PDF in the middle of a page.
  jobs.push({ priority: Number.MAX_VALUE, run: () => keepOpen(name, pdf) });
  void work();
}

interface DrawOptions {
  /** Withdraws the request, unless drawing has begun. */
  readonly signal?: AbortSignal;
  /** Nobody is waiting for it yet. */
  readonly isAhead?: boolean;
}

/** Draws a page as large as fits a box of pixels. Large pages go before thumbnails. The canvas is shared: copy it at once, and do not change it. */
export const drawPage = (
  page: ShownPage,
  box: Size,
  { signal, isAhead }: DrawOptions = {},
): Promise<HTMLCanvasElement> =>
  new Promise((resolve, reject) => {
    const attempt = async (): Promise<HTMLCanvasElement> => {
      signal?.throwIfAborted();
      return drawnPage(page, box) ?? (await draw(page, box));
    };
    jobs.push({ priority: isAhead ? 0 : box.width, run: () => attempt().then(resolve, reject) });
    void work();
  });
