import { expect, it } from 'vitest';
import type { Protocol } from '../../engine/protocol.ts';
import { missingDeclarations, shownIn } from './missing-declarations.ts';
import type { World } from '../../engine/world.ts';

const missing = (server: object, ...shown: readonly ('role' | 'epoch' | 'log')[]) =>
  missingDeclarations(
    { kinds: { client: {}, server }, epoch: 'term' } as unknown as Protocol,
    new Set(shown),
  ).map(({ kind, message }) => `${kind}: ${message.split(' is ')[0]}`);
it('asks for what is neither declared nor shown, and accepts null', () => {
  expect(missing({})).toEqual(['server: no role', 'server: no epoch', 'server: no decision or log']);
  expect(missing({ role: null }, 'log')).toEqual(['server: no epoch']);
  expect(missing({ decision: () => 1 }, 'role', 'epoch')).toEqual([]);
});

it('counts a role as shown only if it says more than the kind', () => {
  const shown = (node: object, log?: object) =>
    shownIn(
      { facts: { node: () => node, log: () => log } } as unknown as Protocol,
      { nodes: [{ kind: 'server' }] } as unknown as World,
    );
  expect([shown({ role: 'server' }, {}), shown({ role: 'leader', epoch: 1 })]).toEqual([
    ['log'],
    ['role', 'epoch'],
  ]);
});
