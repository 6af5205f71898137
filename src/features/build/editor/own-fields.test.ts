import { expect, it } from 'vitest';
import { meaningOf, messageFields, stateFields, timerNames, withoutComments } from './own-fields.ts';

const CODE = `export const timers = { election: [150, 300], beat: 50 };
export function initialState(id) { return { id, log: [{ term: 0 }], next: f(a, b), role: 'x' }; }
export function onVote(me, sender, request) {
  const s = me.state, log = me.state.log;
  me.send(sender, { type: 'Yes', term: 1 });
  me.send(sender, { type: "No", term: 1, why });
}`;

it('reads only the outermost keys of each literal', () => {
  expect(stateFields(CODE)).toEqual(['id', 'log', 'next', 'role']);
  expect(timerNames(CODE)).toEqual(['election', 'beat']);
  expect(messageFields(CODE, 'Yes')).toEqual(['type', 'term']);
  expect(messageFields(CODE)).toEqual(['type', 'term', 'why']);
});

it('tells what a variable refers to', () => {
  expect(
    ['s', 'state', 'me', 'node', 'request', 'sender', 'log'].map((name) => meaningOf(CODE, name)),
  ).toEqual(['state', 'state', 'node', 'node', 'message', undefined, undefined]);
});

it('blanks comments without moving the code', () => {
  expect(withoutComments('a//b\n/*c\n*/d/**/')).toBe('a   \n   \n  d    ');
});
