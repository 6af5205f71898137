/** A key with Ctrl or ⌘ that works anywhere on an editor's page, also while typing. */
import { useEffect } from 'react';
import { useStableCallback } from '../../views/shared/drawing/memo.ts';

export function useControlKey(letter: string, run: () => void): void {
  const listener = useStableCallback((event: KeyboardEvent) => {
    const isPressed = event.key.toLowerCase() === letter && (event.ctrlKey || event.metaKey) && !event.altKey;
    if (!isPressed || event.defaultPrevented) return;
    event.preventDefault();
    run();
  });
  useEffect(() => {
    window.addEventListener('keydown', listener);
    return () => window.removeEventListener('keydown', listener);
  }, [listener]);
}
