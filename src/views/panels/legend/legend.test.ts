import { expect, it } from 'vitest';
import { marks } from './marks.tsx';
import { legendOf, type Parts } from './display.ts';

const explained = (parts?: Parts): readonly string[] =>
  legendOf('term', parts).flatMap(({ meanings }) => meanings.map(({ mark }) => mark));

it('explains every mark once', () => {
  expect(explained().toSorted()).toEqual(Object.keys(marks).sort());
});

it('uses the protocol’s term for an epoch', () => {
  expect(JSON.stringify(legendOf('ballot'))).toContain('the ballot in which it was created');
  expect(JSON.stringify(legendOf('ballot'))).not.toContain('term');
});

it('adds to the marks of every protocol only those that this one has', () => {
  const common = explained({ logs: false, ledger: false });
  const added = (parts: Parts): readonly string[] =>
    explained(parts).filter((mark) => !common.includes(mark));
  expect(common).toHaveLength(10);
  expect(added({ logs: false, ledger: true })).toEqual(['promise', 'vote', 'chosen', 'adoption']);
  expect(added({ logs: true, ledger: false })).toEqual(['entry', 'committed', 'known', 'broken']);
});
