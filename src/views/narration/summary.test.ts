import { expect, it } from 'vitest';
import type { Protocol } from '../../engine/protocol.ts';
import type { Node, World } from '../../engine/world.ts';
import { nodeInWords } from './summary.ts';

/** Each entry's term is its index. */
function described(first: number, last: number, leads = true, up = true): string {
  const viewModel = {
    nodeDisplay: () => ({ role: 'boss', epoch: { word: 'term', number: 2 }, badge: 'busy' }),
    log: () => ({ first, last, commit: 1, cell: (epoch: number) => ({ epoch }) }),
  };
  return nodeInWords(
    { facts: { node: () => ({ leads }) }, viewModel } as unknown as Protocol,
    { id: 'S1', up } as Node,
    {} as World,
  );
}
it('describes a node’s role, and at most the last twelve entries of its log', () => {
  expect(described(1, 1)).toBe('S1, boss of term 2, log 1 entry: term 1, committed 1, busy');
  expect(described(1, 0, false, false)).toBe('S1, crashed in term 2, log empty');
  expect(described(1, 12)).toContain('12 entries: terms 1 2 3');
  expect(described(1, 13)).toContain('13 entries: terms … 2 3');
  expect(described(4, 5)).toContain('terms … 4 5,');
});
