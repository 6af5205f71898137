/** Lets a clicker operate a panel that covers the lesson. */
import { useShortcuts } from '../shell/keyboard.ts';

export function usePanelKeys(onNext: () => void, onClose: () => void): void {
  useShortcuts(
    [
      { keys: ['PageDown', '→', 'Space', 'Enter', 'N'], run: onNext },
      { keys: ['PageUp', '←', 'Backspace', 'P', 'Esc'], run: onClose },
    ],
    true,
  );
}
