import { expect, it } from 'vitest';
import { easingOf, heldKeyframes } from './motion.ts';

it('shows the true remaining time of a paused timer under reduced motion', () => {
  expect(easingOf(true, true, false)).toBe('linear');
});

it('plays in steps only under reduced motion', () => {
  expect(easingOf(true, true, true)).toMatch(/^steps/);
  expect(easingOf(false, true, true)).toBe('linear');
});

it('holds the last value of every property once the motion is over', () => {
  const keyframes = [
    { transform: 'scale(0)', offset: 0 },
    { opacity: 1, offset: 0.8 },
    { transform: 'scale(1)', offset: 1 },
    { opacity: 0.4, offset: 1 },
  ];
  const held = heldKeyframes(keyframes, 4);
  expect(held.map(({ offset }) => offset)).toEqual([0, 0.2, 0.25, 0.25, 1]);
  expect(held.at(-1)).toEqual({ transform: 'scale(1)', opacity: 0.4, offset: 1 });
});

it('spaces keyframes without offsets evenly over the motion', () => {
  const keyframes = [{ opacity: 0 }, { opacity: 1 }, { opacity: 0 }];
  expect(heldKeyframes(keyframes, 2).map(({ offset }) => offset)).toEqual([0, 0.25, 0.5, 1]);
  expect(heldKeyframes(keyframes, 1).map(({ offset }) => offset)).toEqual([0, 0.5, 1]);
});
