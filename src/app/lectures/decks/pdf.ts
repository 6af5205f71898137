/**
 * Reads and draws PDFs with pdf.js. Its sandbox, which would run a file's scripts, is never loaded, and the legacy build is
 * used because the other one needs this year's browsers.
 */
import {
  AnnotationMode,
  getDocument,
  type PDFDocumentProxy,
  PDFWorker,
  VerbosityLevel,
} from 'pdfjs-dist/legacy/build/pdf.mjs';
import dingbats from 'pdfjs-dist/standard_fonts/FoxitDingbats.pfb?url&inline';
import symbols from 'pdfjs-dist/standard_fonts/FoxitSymbol.pfb?url&inline';
import { fromBase64 } from '../../../lecture/encoded-deck.ts';
import { pageText } from '../../../lecture/page-text.ts';
import type { DeckPage } from '../../../lecture/pages.ts';
import PdfWorker from './pdf.worker.ts?worker';

export interface OpenPdf {
  readonly pageCount: number;
  readonly readPage: (number: number) => Promise<DeckPage>;
  /** Fills the canvas, which must have the shape of the page. */
  readonly draw: (number: number, canvas: HTMLCanvasElement) => Promise<void>;
  /** Whether a page that was read has text that cannot be drawn, because the file lacks its font. */
  readonly lacksFonts: () => boolean;
  readonly close: () => void;
}

/** The system's fonts stand in for others that a PDF does not embed, but not for these two. */
const FONTS: Readonly<Record<string, string>> = { 'FoxitDingbats.pfb': dingbats, 'FoxitSymbol.pfb': symbols };

/** After this many pages, the fonts and images that pdf.js keeps are released. */
const PAGES_PER_CLEANUP = 25;

async function readPage(pdf: PDFDocumentProxy, number: number): Promise<DeckPage> {
  const page = await pdf.getPage(number);
  const viewport = page.getViewport({ scale: 1 });
  // Read as a stream, because `getTextContent` iterates over it in a way that Safari lacks.
  const reader = (
    page.streamTextContent() as ReadableStream<Awaited<ReturnType<typeof page.getTextContent>>>
  ).getReader();
  const items = [];
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read())
    items.push(...chunk.value.items);
  const pieces = items.flatMap((item) => {
    if (!('str' in item)) return [];
    const [, , c = 0, d = 0, x = 0, y = 0] = item.transform as number[];
    const [, top = 0] = viewport.convertToViewportPoint(x, y) as number[];
    return {
      text: item.str,
      y: top / viewport.height,
      size: Math.hypot(c, d) / viewport.height,
      endsLine: item.hasEOL,
    };
  });
  // Beamer moves the hidden parts of an overlay off the page.
  return {
    ...pageText(pieces.filter(({ y }) => y >= 0 && y <= 1.02)),
    aspect: viewport.width / viewport.height,
  };
}

/** Takes over the bytes. Rejects with pdf.js's error, whose `name` says why, or with the signal's reason. */
export async function openPdf(bytes: Uint8Array, signal?: AbortSignal): Promise<OpenPdf> {
  const port = new PdfWorker();
  const worker = PDFWorker.create({ port, verbosity: VerbosityLevel.ERRORS });
  let lacksFonts = false;
  /** Answers in place of a download. The character maps for Chinese, Japanese and Korean are too large to ship. */
  class BinaryDataFactory {
    fetch({ kind, filename }: { readonly kind: string; readonly filename: string }): Promise<Uint8Array> {
      const url = FONTS[filename];
      lacksFonts ||= kind === 'cMapUrl';
      return url === undefined
        ? Promise.reject(new Error(`${filename} is not included`))
        : Promise.resolve(fromBase64(url.slice(url.indexOf(',') + 1)));
    }
  }
  const task = getDocument({
    BinaryDataFactory,
    data: bytes,
    worker,
    verbosity: VerbosityLevel.ERRORS,
    // The content security policy allows neither.
    isEvalSupported: false,
    useWasm: false,
  });
  let reject: (reason: unknown) => void;
  const ended = new Promise<never>((_, onError) => (reject = onError));
  ended.catch(() => undefined);
  const end = (reason: unknown): void => {
    reject(reason);
    // A worker that a damaged file keeps busy would never answer, so it is not waited for long.
    void Promise.race([task.destroy(), new Promise((resolve) => setTimeout(resolve, 500))]).finally(() =>
      port.terminate(),
    );
  };
  port.addEventListener('error', () => end(new Error('the PDF reader could not be loaded')));
  signal?.addEventListener('abort', () => end(signal.reason), { once: true });
  const unlessEnded = <T>(work: Promise<T>): Promise<T> => Promise.race([work, ended]);
  const pdf = await unlessEnded(task.promise).catch((error: unknown) => {
    end(error);
    throw error;
  });
  let drawn = 0;
  return {
    pageCount: pdf.numPages,
    readPage: (number) => unlessEnded(readPage(pdf, number)),
    async draw(number, canvas) {
      const page = await pdf.getPage(number);
      const viewport = page.getViewport({ scale: canvas.width / page.getViewport({ scale: 1 }).width });
      const rendering = page.render({ canvas, viewport, annotationMode: AnnotationMode.ENABLE });
      // By default it continues in animation frames, which a covered window does not get.
      rendering.onContinue = (proceed: () => void) => proceed();
      await rendering.promise.finally(() => page.cleanup());
      // A browser only records what is drawn, and would compute the pixels during the turn that shows them. Reading one makes it do so now.
      canvas.getContext('2d')!.getImageData(0, 0, 1, 1);
      if (++drawn % PAGES_PER_CLEANUP === 0) await pdf.cleanup(true);
    },
    lacksFonts: () => lacksFonts,
    close: () => end(new Error('the PDF was closed')),
  };
}
