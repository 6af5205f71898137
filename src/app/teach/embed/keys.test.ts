import { expect, it, onTestFinished, vi } from 'vitest';
import { isWanted } from './keys.ts';

class FocusedElement {
  selector = '';
  closest(selectors: string): object | null {
    return selectors.split(', ').includes(this.selector) ? this : null;
  }
}
it.each([
  ['input', 'n', false, true],
  ['[role=slider]', 'ArrowLeft', false, true],
  ['[role=slider]', 'PageDown', false, false],
  ['button', ' ', false, true],
  ['button', 'Enter', false, true],
  ['button', 'ArrowRight', false, false],
  ['div', 'Enter', false, false],
  ['div', 'n', true, true],
])(
  'with the focus on %s, the key “%s” and a dialog open (%s), the frame keeps the key: %s',
  (selector, key, hasDialog, expected) => {
    onTestFinished(() => void vi.unstubAllGlobals());
    vi.stubGlobal('Element', FocusedElement);
    vi.stubGlobal('document', { querySelector: () => (hasDialog ? {} : null) });
    expect(
      isWanted({
        key,
        target: Object.assign(new FocusedElement(), { selector }),
      } as unknown as KeyboardEvent),
    ).toBe(expected);
  },
);
