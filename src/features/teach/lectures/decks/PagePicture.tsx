/** A page of a deck, as large as its container allows and at the resolution of the screen. Its text is there for screen readers. */
import { type ReactElement, useLayoutEffect, useRef, useState } from 'react';
import { useSize } from '../../../../views/shared/drawing/size.ts';
import { drawnPage, drawPage, type ShownPage } from './draw-page.ts';
import { MissingResource } from './pdf-resources.ts';
import { spareCanvas } from './spare-canvas.ts';
import './page.css';

/** From this width in pixels, the neighboring pages are drawn in advance. */
const FULL_SCREEN = 700;

/** Each slide is mounted anew, and takes over the canvas of the one before. */
const spare = spareCanvas();

function copyInto(holder: HTMLElement, drawn: HTMLCanvasElement): HTMLCanvasElement {
  const canvas = holder.querySelector('canvas') ?? holder.appendChild(spare.take(drawn));
  const { width, height } = drawn;
  // Setting a size, even the same one, allocates the pixels again.
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  canvas.getContext('2d', { alpha: false })!.drawImage(drawn, 0, 0);
  return canvas;
}

function release(holder: HTMLElement): void {
  const canvas = holder.querySelector('canvas');
  canvas?.remove();
  if (canvas) spare.give(canvas);
}

export function PagePicture({ page }: { readonly page: ShownPage }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const holder = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const [failed, setFailed] = useState<{ readonly page: ShownPage; readonly error: unknown }>();
  const { deck, number } = page;
  useLayoutEffect(() => {
    // A thumbnail is scaled by a transform, which only the bounding box reflects.
    const { width, height } = box.current!.getBoundingClientRect();
    if (!size || width * height === 0) return;
    const pixels = { width: width * devicePixelRatio, height: height * devicePixelRatio };
    const target = holder.current!;
    const controller = new AbortController();
    const { signal } = controller;
    const show = (drawn: HTMLCanvasElement): void => {
      if (!signal.aborted) copyInto(target, drawn).dataset.page = String(page.number);
    };
    const ready = drawnPage(page, pixels);
    if (ready) show(ready);
    else
      drawPage(page, pixels, { signal }).then(
        show,
        (error: unknown) => signal.aborted || setFailed({ page, error }),
      );
    // After the next paint, which drawing would delay.
    const timer = setTimeout(() => {
      for (const next of [page.number + 1, page.number - 1])
        if (pixels.width >= FULL_SCREEN && page.deck.pages[next - 1])
          drawPage({ ...page, number: next }, pixels, { signal, isAhead: true }).catch(() => undefined);
    }, 50);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [page, size]);
  useLayoutEffect(() => {
    const target = holder.current!;
    return () => release(target);
  }, []);
  const { text, aspect } = deck.pages[number - 1]!;
  return (
    <div ref={box} className="deck-page" style={{ aspectRatio: aspect }}>
      <div ref={holder} aria-hidden="true" />
      {failed?.page === page && (
        <p role="alert">
          This page could not be drawn.{' '}
          {failed.error instanceof MissingResource
            ? failed.error.message
            : 'Export the slides again, and replace the PDF.'}
        </p>
      )}
      <div className="visually-hidden">
        {(page.showsNotes ? '' : text)
          .split('\n')
          .filter(Boolean)
          .map((line, i) => (
            <p key={i} dir="auto">
              {line}
            </p>
          ))}
      </div>
    </div>
  );
}
