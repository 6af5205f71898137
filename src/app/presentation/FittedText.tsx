/** Fits a stop's text to its place on the projector. */
import { type ReactElement, type ReactNode, useLayoutEffect, useRef } from 'react';

/** Font sizes to try, as multiples of the minimum. */
const SCALES = [1.3, 1.15, 1];

interface FittedTextProps {
  readonly lang: string;
  readonly children: ReactNode;
  /** Shown at the bottom if the text leaves room for it. */
  readonly footer: ReactNode;
  /** The footer changes with every event of an animation, and the text must not resize with it. */
  readonly isMoving: boolean;
}

export function FittedText({ lang, children, footer, isMoving }: FittedTextProps): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = root.current!;
    const [text, foot] = box.querySelectorAll<HTMLElement>(':scope > div');
    if (!text || !foot) return;
    const reserved = (): number => (isMoving ? 0 : foot.offsetHeight);
    const sizes = (): string => [box.clientWidth, box.clientHeight, text.offsetHeight, reserved()].join();
    let fitted = '';
    let frame = 0;
    // The observer runs between layout and paint, so its first measurement costs no extra layout.
    const observer = new ResizeObserver(() => {
      if (fitted !== sizes()) {
        // Resizing an observed element from the callback would be reported as an error.
        observer.disconnect();
        frame = requestAnimationFrame(observe);
        fit(box, text, reserved());
        fitted = sizes();
      }
      foot.style.visibility = text.offsetHeight + foot.offsetHeight > box.clientHeight + 1 ? 'hidden' : '';
    });
    const observe = (): void => [box, text, foot].forEach((element) => observer.observe(element));
    observe();
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
    };
  }, [isMoving]);
  return (
    <div ref={root} className="presentation-words" lang={lang}>
      <div>{children}</div>
      <div className="presentation-footer" lang="en">
        {footer}
      </div>
    </div>
  );
}

/**
 * Picks the largest font size that fits, if possible above `reserved` px. If none does, hides the earliest
 * passages, because the question depends on the latest.
 */
function fit(box: HTMLElement, text: HTMLElement, reserved: number): void {
  const spare = (): number => box.clientHeight + 1 - text.offsetHeight;
  const scaleTo = (scale: number): void => text.style.setProperty('font-size', `${scale}em`);
  const passages = [...text.querySelectorAll<HTMLElement>('p, li')];
  for (const passage of passages) passage.hidden = false;
  box.style.removeProperty('--needed');
  box.style.removeProperty('--image-height');
  box.removeAttribute('tabindex');
  let withoutFooter: number | undefined;
  for (const scale of SCALES) {
    scaleTo(scale);
    if (spare() >= reserved) return;
    if (spare() >= 0) withoutFooter ??= scale;
  }
  if (withoutFooter) return scaleTo(withoutFooter);
  // First ask the layout for more height.
  box.style.setProperty('--needed', `${text.offsetHeight}px`);
  // A table, formula or image is never hidden. Images shrink, and what still does not fit scrolls.
  if (text.querySelector('.rich-block, .rich-image, [aria-busy]')) {
    for (let em = 18; em >= 6 && spare() < 0; em -= 2) box.style.setProperty('--image-height', `${em}em`);
    if (spare() < 0) box.tabIndex = 0;
    return;
  }
  for (const passage of passages) passage.hidden = spare() < 0;
}
