// @vitest-environment dom
import { act, cleanup, render } from '@testing-library/react';
import * as m from 'framer-motion/m';
import type { ReactElement } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { MotionRoot } from './MotionRoot.tsx';
import { Settled, SETTLING_MS } from './Settled.tsx';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

it('does not rerender an animated element when its neighbor changes', () => {
  const Cell = vi.fn<() => null>(() => null);
  const Animated = m.create(Cell);
  const cell = <Animated />;
  const panel = (text: string): ReactElement => (
    <MotionRoot>
      {cell}
      {text}
    </MotionRoot>
  );
  const { container, rerender } = render(panel('before'));
  Cell.mockClear();
  rerender(panel('after'));
  expect(container.textContent).toBe('after');
  expect(Cell).not.toHaveBeenCalled();
});

it('skips the states that a drag passes through', () => {
  vi.useFakeTimers();
  const { container, rerender } = render(<Settled>first</Settled>);
  const after = (ms: number): string => {
    act(() => void vi.advanceTimersByTime(ms));
    return container.textContent;
  };
  for (const text of ['second', 'last']) {
    rerender(<Settled>{text}</Settled>);
    expect(after(SETTLING_MS - 1)).toBe('first');
  }
  expect(after(1)).toBe('last');
});
