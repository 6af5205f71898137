/** Measures elements so that views can fit them. */
import { createContext, type RefObject, use, useLayoutEffect, useState } from 'react';

/** Width and height in CSS px. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The size of an element's content, in whole px. */
export const sizeOf = (element: HTMLElement): Size => ({
  width: Math.round(element.clientWidth),
  height: Math.round(element.clientHeight),
});

/** The size of the main picture, where a figure is rendered without a browser and nothing can be measured. */
export const AssumedSize = createContext<Size | undefined>(undefined);

/**
 * The size of an element's content, kept up to date; undefined until it is first laid out. `estimate` derives it from an
 * assumed size, for an element that does not fill the picture.
 */
export function useSize(
  ref: RefObject<HTMLElement | null>,
  estimate = (picture: Size): Size => picture,
): Size | undefined {
  const assumed = use(AssumedSize);
  const [size, setSize] = useState(assumed && estimate(assumed));
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = () => {
      const now = sizeOf(element);
      setSize((was) => (was?.width === now.width && was.height === now.height ? was : now));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => {
      observer.disconnect();
    };
  }, [ref]);
  return size;
}
