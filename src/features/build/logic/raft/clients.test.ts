import { expect, it } from 'vitest';
import type { World } from '../../../../engine/world.ts';
import { maySend, newCommand, requestsOf, sessionCommands } from './clients.ts';
import { readCommand } from './state.ts';

const worldWith = ($commands: readonly string[], answered: readonly string[] = []) =>
  ({
    nodes: [{ state: { $commands, $replies: answered.map((text) => ({ command: readCommand(text) })) } }],
  }) as unknown as World;

it('names a new client, also after Z', () => {
  const alphabet = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].map((letter) => `${letter}1`);
  expect([[], ['A2', 'C1'], alphabet].map((sent) => newCommand(worldWith(sent)))).toEqual([
    'A1',
    'B1',
    'AA1',
  ]);
});

it('lets a client repeat any command, but go on only after a reply to its last', () => {
  const allowed = (world: World) => ['A1', 'A2', 'A3', 'A4'].filter((text) => maySend(world, text));
  expect(allowed(worldWith(['B5']))).toEqual(['A1']);
  expect(allowed(worldWith(['A1', 'A2'], ['A1']))).toEqual(['A1', 'A2']);
  expect(allowed(worldWith(['A1', 'A2'], ['A2']))).toEqual(['A1', 'A2', 'A3']);
  expect(sessionCommands(worldWith(['A1', 'A2'], ['A2']))).toEqual(['A3', 'B1', 'A2', 'A1']);
});

it('sends requests only to running leaders', () => {
  const nodes = [
    [true, 'follower'],
    [false, 'leader'],
    [true, 'leader'],
  ].map(([up, role], i) => ({ id: `S${i + 1}`, up, state: { role } }));
  expect(requestsOf({ nodes } as unknown as World, ['A1'])).toEqual([
    { kind: 'command', node: 'S3', command: 'A1' },
  ]);
});
