import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Rule } from '../../engine/rule.ts';
import { executeThrough } from '../kit/service.ts';
import type { ServerState } from './state.ts';
import { tangaroa } from './tangaroa.ts';

function violatedByReplay(protocol: Protocol): readonly string[] {
  const run = startRun(protocol, setupOf(protocol, { nodes: { server: 4, client: 1 }, held: true }));
  playLines(run, [
    'timeout S1',
    'settle',
    'fire election of S2',
    'fire election of S3',
    'settle',
    'S1 turns traitor and says nothing',
    'submit inc to C1',
    'forge AppendEntries inc, inc with (Vote for S1 from S1 S2 S3) by S1 to S2 S3 S4',
    'settle',
    '? executed of S2 is 2',
  ]);
  return latest(run).broken.map(({ property }) => property);
}

it('violates ONCE when a leader replays a request, but only if servers do not detect duplicates', () => {
  const server = tangaroa.kinds.server!;
  const careless: Rule = {
    ...server.rules['CM.1']!,
    then(c) {
      const self = c.self as ServerState;
      return executeThrough(self, self.log, self.log.length, () => [], false);
    },
  };
  const kinds = { ...tangaroa.kinds, server: { ...server, rules: { ...server.rules, 'CM.1': careless } } };
  expect(violatedByReplay(tangaroa)).toEqual([]);
  expect(violatedByReplay({ ...tangaroa, kinds })).toEqual(['ONCE']);
});
