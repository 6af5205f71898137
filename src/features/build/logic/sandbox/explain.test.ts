import { expect, it } from 'vitest';
import { explain } from './explain.ts';
import { GuestError } from './interpreter.ts';

const SOURCE = 'a;\nnode.sned(x.y());\nc;';

it.each([
  ['InternalError', 'interrupted', /^onVote did not finish/],
  ['InternalError', 'string too long', /^onVote ran out of memory/],
  ['InternalError', 'stack overflow', /^onVote nests/],
  ['TypeError', 'circular reference', /contains itself/],
  ['Error', '', /without a message/],
  ['Error', 'Why?', /^Why\?$/],
  ['TypeError', 'bad', /^TypeError: bad\.$/],
  ['ReferenceError', "'fetch' is not defined", /only through its first parameter/],
  ['TypeError', 'not a function', /node\.sned or x\.y is not/],
])('explains %s: %s', (type, message, says) => {
  const mistake = explain(new GuestError(type, message, 'at onVote (code.js:2:5)'), SOURCE);
  expect(mistake.says).toMatch(says);
  expect(mistake.line).toBe(2);
});

it('names only lines that the source has', () => {
  expect(
    ['at code.js:9', ''].map((trace) => explain(new GuestError('Error', 'x', trace), SOURCE).line),
  ).toEqual([3, undefined]);
  expect(explain(new RangeError('stack'), SOURCE).says).toMatch(/^The code nests/);
});

it.each([
  ['a', 'No.'],
  ['a <anonymous> b b b', 'No. This happened in a, called from b (line 2).'],
  [
    'a b c d e f g',
    'No. This happened in a, called from b (line 2), from c (line 2), from d (line 2), from …, from g (line 2).',
  ],
])('names the callers in %s', (names, says) => {
  const trace = names.replace(/\S+/g, 'at $& (code.js:2:1)\n');
  expect(explain(new GuestError('Error', 'No', `${trace}at call (parley:1:1)`), SOURCE).says).toBe(says);
});
