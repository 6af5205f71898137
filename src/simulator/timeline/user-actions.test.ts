import { describe, expect, it } from 'vitest';
import type { Action } from '../../engine/action.ts';
import { roll } from '../../engine/random.ts';
import { createCluster, messageId } from '../../engine/world.ts';
import { readUserActions, writeUserActions } from './user-actions.ts';

const cluster = createCluster([
  ['S1', 'server'],
  ['S2', 'server'],
  ['C1', 'client'],
]);

const actions: readonly Action[] = [
  { kind: 'deliver', message: messageId(0, 1, 3) },
  { kind: 'lose', message: messageId(1, 0, 0) },
  { kind: 'drop', message: messageId(1, 0, 12) },
  { kind: 'duplicate', message: messageId(2, 0, 1) },
  { kind: 'delay', message: messageId(2, 1, 1), by: 12.5 },
  { kind: 'fire', node: 'S1', timer: 'election' },
  { kind: 'command', node: 'C1', command: 'X=3.5 ~ & # % ü', to: 'S2' },
  { kind: 'command', node: 'S1', command: 'x' },
  { kind: 'crash', node: 'S2' },
  { kind: 'restart', node: 'S2' },
  {
    kind: 'cut',
    links: [
      ['S1', 'S2'],
      ['C1', 'S1'],
    ],
  },
  { kind: 'heal' },
  { kind: 'heal', links: [['S1', 'S2']] },
  { kind: 'switch', rule: 'SW-MIN', on: false },
  { kind: 'hold', held: true },
  { kind: 'network', loss: 0.25, latencyMin: 4 },
  { kind: 'wait', until: 400 },
  { kind: 'turn', node: 'S1', way: 'tells S2 EAT, C1 nothing about S1.S2' },
  { kind: 'turn', node: 'S1', way: '' },
  { kind: 'again' },
  { kind: 'tamper', message: messageId(0, 1, 3), text: 'NAP' },
  { kind: 'forge', node: 'S1', to: 'C1', text: 'EAT as S2' },
];

describe('user actions in a link', () => {
  it('round-trip with arbitrary text', () => {
    const userActions = actions.map((action, after) => ({ after, at: after * 1.37, action }));
    const text = writeUserActions(cluster, userActions);
    expect(text).toMatch(/^[\w.~%>@*-]*$/);
    expect(readUserActions(cluster, text)).toEqual(userActions);
  });

  it('report which action is invalid', () => {
    expect(() => readUserActions(cluster, '1.2.crash.S1~1.2.crash.S9')).toThrow(
      'action 2 cannot be read: there is no node "S9"',
    );
    expect(() => readUserActions(cluster, '1.x.crash.S1')).toThrow('"x" is not a time');
    expect(() => readUserActions(cluster, '1.2.explode')).toThrow('"explode" is not an action');
    expect(() => readUserActions(cluster, '1.2.network....7')).toThrow('duplication must be between 0 and 1');
  });

  it('parse or fail cleanly in 3,000 corrupted links', () => {
    const text = writeUserActions(
      cluster,
      actions.map((action, after) => ({ after, at: 1, action })),
    );
    const signs = '.~%>#0129eSC-<>"\'/\\ü';
    for (let n = 0; n < 3000; n++) {
      const at = Math.floor(roll(n, 1) * text.length);
      const length = Math.floor(roll(n, 2) * 6);
      const sign = signs.charAt(Math.floor(roll(n, 3) * signs.length));
      const mangled =
        roll(n, 4) < 0.3 ? text.slice(0, at) : text.slice(0, at) + sign + text.slice(at + length);
      try {
        for (const { after, at: time } of readUserActions(cluster, mangled)) {
          expect(Number.isInteger(after) && after >= 0 && Number.isFinite(time) && time >= 0).toBe(true);
        }
      } catch (error) {
        expect((error as Error).message).toMatch(/^action \d+ cannot be read|^it asks for/);
      }
    }
  });
});
