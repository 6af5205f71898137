import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/raft.ts';
import type { Action } from '../../engine/action.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { act, latest, startRun } from './run.ts';
import { setupOf } from './setup.ts';
import { momentFor, paced } from './paced.ts';

const crashes: readonly Action[] = ['S1', 'S2'].map((node) => ({ kind: 'crash', node }));
/** Its only property is violated by a crash of S2 up to the deadline. */
function runWith(deadline: number) {
  const protocol: Protocol = {
    ...raft,
    properties: {
      EARLY: {
        name: '',
        says: '',
        cite: '',
        judge: ({ after }) =>
          !after.nodes[1]!.up && after.now <= deadline
            ? { property: 'EARLY', says: '', nodes: [] }
            : undefined,
      },
    },
  };
  return startRun(
    protocol,
    setupOf(protocol, { nodes: { server: 3 }, held: true, network: { latencyMin: 10, latencyMax: 10 } }),
  );
}
it('spaces actions as far apart as the violation allows', () => {
  expect([8, 7, 1].map((deadline) => latest(paced(runWith(deadline), crashes, 'EARLY')).world.now)).toEqual([
    8, 2, 0,
  ]);
  expect(() => paced(runWith(8), crashes, 'OTHER')).toThrow('do not break OTHER');
});

it('delivers a message no earlier than it is due', () => {
  const { world } = act(runWith(0), { kind: 'fire', node: 'S1', timer: 'election' });
  const message = world.inFlight[0]!.id;
  expect([
    momentFor({ kind: 'deliver', message }, world),
    momentFor({ kind: 'drop', message }, world),
  ]).toEqual([10, 4]);
});
