import { expect, it } from 'vitest';
import type { Action } from '../../../../engine/action.ts';
import { findStep, receivedBy, receivedSinceRestart, type RunTrace, stepsOf } from './trace.ts';

const delivery = (to: string, sentAt: number) => ({
  action: { kind: 'deliver' } as Action,
  message: { to, sentAt },
});
const restart = { action: { kind: 'restart', node: 'A' } };
const steps = [delivery('A', 0), restart, restart, delivery('A', 1), delivery('B', 2), delivery('A', 2)];
const trace = steps.reduce<RunTrace | undefined>(
  (previous, step, time) => ({ ...step, time, previous }) as RunTrace,
  undefined,
);

it('lists steps from the oldest, and searches from the newest', () => {
  expect(stepsOf(trace)).toMatchObject(steps);
  expect(findStep(trace, ({ action }) => action.kind === 'restart')?.time).toBe(2);
  expect(findStep(trace, () => false)).toBeUndefined();
});

it('finds what a node received, and what of that was sent after its last restart', () => {
  expect(receivedBy(trace, 'A').map(({ sentAt }) => sentAt)).toEqual([0, 1, 2]);
  expect(receivedSinceRestart(trace, 'A')).toEqual([{ to: 'A', sentAt: 2 }]);
  expect(receivedSinceRestart(trace, 'B')).toEqual([]);
});
