/** Tracks the reduced motion preference. */
import { useSyncExternalStore } from 'react';

let reduced: MediaQueryList | undefined;

/** The live media query, created once. */
const reducedMotion = (): MediaQueryList =>
  (reduced ??= window.matchMedia('(prefers-reduced-motion: reduce)'));

function onReducedChange(listener: () => void): () => void {
  reducedMotion().addEventListener('change', listener);
  return () => {
    reducedMotion().removeEventListener('change', listener);
  };
}

/** Whether the user prefers reduced motion, for code outside a render. */
export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Whether the user prefers reduced motion. */
export function useReducedMotion(): boolean {
  return useSyncExternalStore(
    onReducedChange,
    () => reducedMotion().matches,
    () => true,
  );
}
