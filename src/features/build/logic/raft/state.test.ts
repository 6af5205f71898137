import { expect, it } from 'vitest';
import { entriesOf, isSameEntry, nameOf, readCommand, stateProblem } from './state.ts';

const entry = { term: 1, command: { client: 'A', seq: 1 } };
const valid = {
  role: 'pre-candidate',
  currentTerm: 0,
  commitIndex: 0,
  log: [{ term: 0, command: 'unused' }, entry, { term: 1 }],
};

it('accepts a placeholder, a no-op and a role of the student’s own', () => {
  expect(stateProblem(valid)).toBeUndefined();
  expect([entriesOf({ log: [{ term: 0 }, entry] }), entriesOf({ log: [entry] })]).toEqual([[entry], [entry]]);
});

it.each([
  [{ role: 'Leader' }, 'role'],
  [{ currentTerm: -1 }, 'currentTerm'],
  [{ commitIndex: 0.5 }, 'commitIndex'],
  [{ log: {} }, 'an array'],
  [{ log: [entry, null] }, 'gap: log[1]'],
  [{ log: [{}] }, 'log[0]'],
  [{ log: [{ term: 1, command: 'x' }] }, 'log[0].command'],
  [{ log: [entry, { term: 0, command: { client: 'A' } }] }, 'log[1].command'],
])('names the wrong field in %j', (change, field) => {
  expect(stateProblem({ ...valid, ...change })).toContain(field);
});

it('compares entries by term, client and number', () => {
  const others = [
    { ...entry },
    { ...entry, term: 2 },
    { term: 1, command: readCommand('B1') },
    { term: 1, command: readCommand('A2') },
    undefined,
  ];
  expect(others.map((other) => isSameEntry(entry, other))).toEqual([true, false, false, false, false]);
  expect([readCommand('B12'), readCommand('cat'), null].map(nameOf)).toEqual(['B12', 'cat1', 'a no-op']);
});
