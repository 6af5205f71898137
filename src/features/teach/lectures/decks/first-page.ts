/** Draws the first page of a PDF before the others are read. */
import { possibleSides } from '../../../../course/lecture/second-screen.ts';
import type { OpenPdf } from './pdf.ts';

/** The width of the dialog's content, in CSS px. */
const WIDTH = 512;

/** A tab in the background gets no frames to draw in, and its import must still finish. */
const HEAD_START_MS = 300;

/** Resolves when the other pages may be read. If the page cannot be drawn, the builder says so later. */
export async function showFirstPage(pdf: OpenPdf, show: (picture: HTMLCanvasElement) => void): Promise<void> {
  const page = await pdf.readPage(1);
  // Only the whole deck tells which half holds the speaker notes, and the class may be watching.
  if (possibleSides(page).length > 0) return;
  const width = Math.round(WIDTH * devicePixelRatio);
  const height = Math.round((width * page.height) / page.width);
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  await Promise.race([
    pdf.draw(1, canvas).then(
      () => show(canvas),
      () => undefined,
    ),
    new Promise((resolve) => setTimeout(resolve, HEAD_START_MS)),
  ]);
}
