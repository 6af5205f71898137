import { expect, it, vi } from 'vitest';
import type { Protocol } from '../../engine/protocol.ts';
import { withStrictRules } from './strict-rules.ts';

const context = () => ({
  self: { count: 0 },
  message: { type: 'Ping' },
  options: {},
  idsOf: (_kind: string) => ['A', 'B'],
});
type Context = ReturnType<typeof context>;
function strictKind(changes: object, onFire = (_rule: string): void => undefined) {
  const kind = {
    rules: {},
    initial: () => ({ count: 0 }),
    timers: () => ({ retry: 5 }),
    durable: () => ['count'],
    ...changes,
  };
  return withStrictRules({ kinds: { node: kind } } as unknown as Protocol, onFire).kinds.node!;
}
const fire = (effects: (c: Context) => unknown, onFire?: (rule: string) => void) =>
  strictKind({ rules: { R: { then: effects } } }, onFire).rules.R!.then(context() as never);

it('passes valid effects through, and reports the rule', () => {
  const effects = [
    { do: 'send', to: ['A', 'B'], body: { type: 'Ack' } },
    { do: 'start', timer: 'retry' },
    { do: 'set' },
  ];
  const onFire = vi.fn();
  expect(fire(() => effects, onFire)).toBe(effects);
  expect(onFire.mock.calls).toEqual([['R']]);
});

it.each<[string, (c: Context) => unknown]>([
  ['must return an array', () => ({})],
  ['returned a nested array', () => [[]]],
  ['returned undefined', () => [undefined]],
  ['sends to C', () => [{ do: 'send', to: ['A', 'C'] }]],
  ['sends a message without a type', () => [{ do: 'send', to: 'A', body: {} }]],
  ['uses the timer "x"', () => [{ do: 'stop', timer: 'x' }]],
  ['changed a state', ({ self }) => [self.count++]],
  ['asks for the kind "x"', ({ idsOf }) => idsOf('x')],
])('says that a rule %s', (mistake, effects) => {
  expect(() => fire(effects)).toThrow(`rule R ${mistake}`);
});

it.each([
  ['initial', null],
  ['timers', undefined],
  ['durable', 'count'],
  ['durable', ['gone']],
])('names a kind whose %s returns %j', (key, result) => {
  const start = (changes: object) => strictKind(changes).initial('A', [], {});
  expect(start({})).toEqual({ count: 0 });
  expect(() => start({ [key]: () => result })).toThrow(`kinds.node.${key}`);
});
