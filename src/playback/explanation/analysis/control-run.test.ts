import { expect, it } from 'vitest';
import { submitSetup } from '../../../../tools/testing/random-setup.ts';
import type { Protocol, Scenario } from '../../../engine/protocol.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { stallingOptions } from './control-run.ts';

const protocols = await allProtocols();

function blamedIn(protocol: Protocol, scenario: Scenario, changes = {}) {
  const { run } = submitSetup(protocol, scenario, changes);
  return stallingOptions(protocol, run.branch.moments[0]!.world.setup);
}

it.each([
  ['raft', { heartbeat: 1000, batch: 1 }, ['heartbeat']],
  ['raft', { batch: 1 }, []],
  ['paxos', { patience: 10 }, ['patience']],
  ['two-phases', { patience: 20 }, ['patience']],
])('in %s with %o, blames %j', (id, changes, options) => {
  expect(blamedIn(protocols[id]!, protocols[id]!.scenarios[0]!, changes)).toEqual(options);
});

it('blames no option of a scenario, even where the nodes wait to be told to begin', () => {
  for (const protocol of Object.values(protocols))
    for (const scenario of protocol.scenarios)
      expect(blamedIn(protocol, scenario), `${protocol.id}/${scenario.id}`).toEqual([]);
});
