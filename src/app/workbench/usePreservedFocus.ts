/** Keeps keyboard focus inside a panel when the focused element is removed. */
import { type RefObject, useEffect, useRef } from 'react';
import { isFocusFree } from '../shell/focus.ts';

/**
 * When `change` changes and the focused element in `root` is gone, focuses the first match of `onto`. Focus
 * outside `root` is left alone.
 */
export function usePreservedFocus(root: RefObject<HTMLElement | null>, onto: string, change: string): void {
  const isInside = useRef(false);
  useEffect(() => {
    const listener = ({ target }: FocusEvent): void => {
      isInside.current = target instanceof Node && root.current?.contains(target) === true;
    };
    document.addEventListener('focusin', listener);
    return () => document.removeEventListener('focusin', listener);
  }, [root]);
  useEffect(() => {
    if (!isInside.current || !isFocusFree()) return;
    root.current?.querySelector<HTMLElement>(onto)?.focus({ preventScroll: true });
  }, [root, onto, change]);
}
