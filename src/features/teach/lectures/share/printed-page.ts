/** A page of a deck as an image for a handout. */
import type { Inline, Prose } from '../../../../course/lesson/rich-text.ts';
import { drawPage, type ShownPage } from '../decks/draw-page.ts';

/** About 200 dots per inch on paper. */
const PRINTED = { width: 1200, height: 900 };

/** A white page needs a frame on white paper. */
function framed(page: HTMLCanvasElement): string {
  const { width, height } = page;
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = Object.assign(canvas.getContext('2d')!, { strokeStyle: 'gray', lineWidth: 4 });
  context.drawImage(page, 0, 0);
  context.strokeRect(0, 0, width, height);
  return canvas.toDataURL('image/jpeg', 0.85);
}

/** A page that cannot be drawn is printed as its text. */
export async function printedPage(page: ShownPage): Promise<Prose> {
  const { text } = page.deck.pages[page.number - 1]!;
  const drawn = await drawPage(page, PRINTED).catch(() => undefined);
  const piece: Inline = drawn
    ? { kind: 'image', text, src: framed(drawn), width: drawn.width, height: drawn.height }
    : { kind: 'text', text };
  return [{ kind: 'paragraph', text: [piece] }];
}
