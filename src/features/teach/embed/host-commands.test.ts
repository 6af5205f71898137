import { expect, it } from 'vitest';
import { readHostCommand } from './host-commands.ts';

const read = (fields: object) => readHostCommand({ parley: 1, ...fields });

it('ignores messages for others', () => {
  for (const data of [null, 'next', { type: 'next' }, { parley: '1', type: 'next' }, { parley: 1 }])
    expect(readHostCommand(data)).toBeUndefined();
});

it('reads a command with its defaults, and echoes only a short or finite id', () => {
  expect(read({ type: 'goto', step: 'a', stop: 'b', id: 0 })).toEqual({
    is: 'order',
    id: 0,
    order: { type: 'goto', step: 'a', stop: 'b', beat: 0, at: 0 },
  });
  expect(read({ type: 'goto', at: 1e6, beat: 2 })).toMatchObject({ order: { at: 1e6, beat: 2 } });
  expect(read({ type: 'setState', state: [1] })).toMatchObject({ order: { state: [1] } });
  expect(
    ['x'.repeat(200), 'x'.repeat(201), NaN, {}].map((id) => read({ type: 'next', id })?.id !== undefined),
  ).toEqual([true, false, false, false]);
});

it.each([
  [{ parley: 2 }, 'version'],
  [{ type: 'jump' }, 'type'],
  [{ step: 1 }, 'step'],
  [{ beat: -1 }, 'step'],
  [{ at: 0.5 }, 'step'],
  [{ at: 1e6 + 1 }, 'step'],
])('refuses %j', (fields, code) => {
  expect(read({ type: 'goto', id: 7, ...fields })).toMatchObject({ is: 'refused', id: 7, refusal: { code } });
});
