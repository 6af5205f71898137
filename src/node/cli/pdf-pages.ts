/** Inspects a PDF with pdf.js, so that the check accepts the same files as the browser. */
import type * as PdfJs from 'pdfjs-dist/legacy/build/pdf.mjs';
import { DECK_LIMITS } from '../../course/lecture/pages.ts';
import { readPdfPage } from '../../course/lecture/pdf-page.ts';
import { notesSideOf, possibleSides } from '../../course/lecture/second-screen.ts';

/** pdf.js looks for a canvas package when it loads, and warns if there is none. Nothing is drawn here. */
async function load(): Promise<typeof PdfJs> {
  const { warn } = console;
  if (!('DOMMatrix' in globalThis)) Object.assign(globalThis, { DOMMatrix: Object });
  console.warn = () => undefined;
  try {
    // @ts-expect-error -- It has no types. Loading it lets pdf.js work without a thread.
    await import('pdfjs-dist/legacy/build/pdf.worker.mjs');
    return await import('pdfjs-dist/legacy/build/pdf.mjs');
  } finally {
    console.warn = warn;
  }
}

let loading: Promise<typeof PdfJs> | undefined;

export interface PdfFacts {
  readonly pageCount: number;
  /** Whether a half of its pages holds speaker notes. */
  readonly hasNotes: boolean;
}

export async function inspectPdf(bytes: Uint8Array): Promise<PdfFacts | 'locked' | 'damaged'> {
  const { getDocument, VerbosityLevel } = await (loading ??= load());
  // It takes over the bytes.
  const task = getDocument({ data: bytes.slice(), verbosity: VerbosityLevel.ERRORS, isEvalSupported: false });
  try {
    const pdf = await task.promise;
    const pageCount = pdf.numPages;
    if (pageCount === 0) return 'damaged';
    if (pageCount > DECK_LIMITS.pages) return { pageCount, hasNotes: false };
    const pages = await Promise.all(Array.from({ length: pageCount }, (_, i) => pdf.getPage(i + 1)));
    // Reading the text takes longer, and only pages of some shapes can have notes.
    const mayHaveNotes = pages.some((page) => possibleSides(page.getViewport({ scale: 1 })).length > 0);
    return {
      pageCount,
      hasNotes: mayHaveNotes && notesSideOf(await Promise.all(pages.map(readPdfPage))) !== undefined,
    };
  } catch (error) {
    return error instanceof Error && error.name === 'PasswordException' ? 'locked' : 'damaged';
  } finally {
    await task.destroy();
  }
}
