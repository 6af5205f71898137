import { describe, expect, it } from 'vitest';
import { latest } from '../../simulator/drivers/run.ts';
import { generals } from '../../protocols/generals/generals.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { openScenario, protocolOptionsOf, readProtocolOptions, writeProtocolOptions } from './scenario.ts';

const called = (id: string) => generals.scenarios.find((scenario) => scenario.id === id)!;

describe('the node count option', () => {
  it('determines the cluster and matches its size', () => {
    for (const lieutenants of [2, 5, 9]) {
      const { setup } = latest(
        openScenario(generals, called('four'), { options: { lieutenants } }).run,
      ).world;
      expect(setup.cluster.byKind.get('lieutenant')).toHaveLength(lieutenants);
      expect(setup.options.lieutenants).toBe(lieutenants);
    }
    const own = latest(openScenario(generals, called('seven')).run).world.setup;
    expect([own.cluster.ids.length, own.options.lieutenants]).toEqual([7, 6]);
  });

  it('skips script lines about absent nodes', () => {
    const { run } = openScenario(generals, called('four'), { options: { lieutenants: 2 } });
    expect(latest(run).world.setup.cluster.ids).toEqual(['C', 'L1', 'L2']);
    const broken = { ...called('four'), script: ['L9 turns traitor'] };
    expect(() => openScenario(generals, broken)).toThrow('scenario four: "L9 turns traitor"');
  });
});

describe('options in a link', () => {
  it("round-trip, omitting the scenario's defaults", () => {
    const seven = called('seven');
    expect(writeProtocolOptions(generals, seven, protocolOptionsOf(generals, seven))).toBe('');
    // This is the protocol's default but not the scenario's, so the link must include it.
    const wanted = { ...protocolOptionsOf(generals, seven), lieutenants: 3 };
    expect(readProtocolOptions(generals, writeProtocolOptions(generals, seven, wanted))).toEqual({
      lieutenants: 3,
    });
    const five = raft.scenarios[0]!;
    const changed = { ...protocolOptionsOf(raft, five), repair: 'conflict-term' };
    expect(protocolOptionsOf(raft, five).repair).not.toBe('conflict-term');
    expect(readProtocolOptions(raft, writeProtocolOptions(raft, five, changed))).toEqual({
      repair: 'conflict-term',
    });
  });

  it('are rejected for an invalid cluster size', () => {
    expect(() => readProtocolOptions(generals, 'lieutenants:1')).toThrow(
      'Lieutenants must be between 2 and 9',
    );
    expect(() => readProtocolOptions(generals, 'lieutenants:1e9')).toThrow(
      'Lieutenants must be between 2 and 9',
    );
  });
});
