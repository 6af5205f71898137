import { afterEach, expect, it, vi } from 'vitest';
import { createClock } from './clock.ts';

afterEach(() => vi.unstubAllGlobals());

it('asks for no frames while another clock drives it', () => {
  const request = vi.fn<() => number>(() => 1);
  vi.stubGlobal('requestAnimationFrame', request);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
  let isDriven = true;
  const clock = createClock(
    1,
    () => Infinity,
    () => isDriven,
  );
  clock.play();
  clock.seek(10);
  expect(request).not.toHaveBeenCalled();
  isDriven = false;
  clock.setRate(2);
  expect(request).toHaveBeenCalledTimes(1);
});
