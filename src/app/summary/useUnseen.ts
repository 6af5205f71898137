/** Tracks which parts of a lesson's ending have not been on screen, so that the main button can lead to them first. */
import { type RefObject, useCallback, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { boxOf } from '../stop/text-window.ts';

/** Scrolling may stop a fraction of a px short. */
const SLACK = 2;

/** Takes the reader there, with the keyboard and a screen reader too. */
export function goTo(part: HTMLElement): void {
  part.scrollIntoView();
  part.tabIndex = -1;
  part.focus({ preventScroll: true });
}

const partsOf = (page: HTMLElement): readonly HTMLElement[] => [
  ...page.querySelectorAll<HTMLElement>('[data-must-see]'),
];

/** `unbegun`: at most one part has been seen, which is usually the heading alone. */
type Reading = 'unbegun' | 'begun' | 'complete';

interface Unseen {
  readonly reading: Reading;
  /** Goes to the start, and later to the first unseen part. That then counts as seen, even if it is taller than the window. */
  readonly readOn: () => void;
}

/** The parts are marked `data-must-see` within `page`. `buttons` covers the bottom of the window. */
export function useUnseen(
  page: RefObject<HTMLElement | null>,
  buttons: RefObject<HTMLElement | null>,
): Unseen {
  const [{ seen, store }] = useState(() => ({
    seen: new Set<HTMLElement>(),
    store: createStore<Reading>(() => 'unbegun'),
  }));
  const reading = useStore(store);
  const look = useCallback((): void => {
    const [parts, end] = [partsOf(page.current!), boxOf(buttons.current!).top];
    for (const part of parts)
      if (boxOf(part).top >= -SLACK && boxOf(part).bottom <= end + SLACK) seen.add(part);
    if (seen.size === parts.length) store.setState('complete');
    else if (seen.size > 1) store.setState('begun');
  }, [page, buttons, seen, store]);
  useLayoutEffect(() => {
    look();
    const listening = new AbortController();
    for (const change of ['scroll', 'resize'])
      window.addEventListener(change, look, { signal: listening.signal });
    return () => listening.abort();
  }, [look]);
  const readOn = (): void => {
    const part = partsOf(page.current!).find((one) => reading === 'unbegun' || !seen.has(one))!;
    goTo(part);
    seen.add(part);
    store.setState('begun');
    look();
  };
  return { reading, readOn };
}
