import { expect, it } from 'vitest';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { TimerLength } from '../../engine/effect.ts';
import { defineProtocol, type HandlerNode, kindFromHandlers } from '../index.ts';

/** The lengths with which three servers' timers run, if each starts its own with this one. */
function runningLengths(length?: TimerLength): readonly number[] {
  const handlers = {
    timers: { retry: 100 },
    initialState: () => ({}),
    onStart: (node: HandlerNode<object>) => node.setTimer('retry', length),
    onRetryTimeout() {},
  };
  const protocol = defineProtocol({
    id: 'timers',
    title: 'Timers',
    cite: 'A test',
    kinds: { server: kindFromHandlers(handlers) },
    properties: {},
    scenarios: [{ id: 'three', title: 'Three servers', says: '', nodes: { server: 3 } }],
  });
  const { world } = latest(startRun(protocol, setupOf(protocol, { nodes: { server: 3 } })));
  return world.nodes.map(({ timers: { retry } }) => retry!.dueAt - retry!.startedAt);
}

it('runs a timer for the length given to setTimer, or else the declared one', () => {
  expect(runningLengths()).toEqual([100, 100, 100]);
  expect(runningLengths(230)).toEqual([230, 230, 230]);
});

it('draws a length from a range given to setTimer', () => {
  const lengths = runningLengths({ min: 400, max: 500 });
  expect(new Set(lengths.filter((ms) => ms >= 400 && ms <= 500)).size).toBe(3);
});

it.each([0, -5, 60_001, Infinity, { min: 2, max: 1 }])('refuses the length %j', (length) => {
  expect(() => runningLengths(length)).toThrow('node.setTimer needs a length between 1 and 60,000 ms');
});
