/** A result names the switches and properties that were never exercised, and prints no bound that did not apply. */
import { describe, expect, it } from 'vitest';
import { command, defineProtocol, type Kind, rulesFor, set } from '../../../api/index.ts';
import { combineProgress, NOTHING } from '../search-pool.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { openRun } from '../../../playback/lab/open-run.ts';
import { vr } from '../../../protocols/vr/vr.ts';
import { type Bounds, DEFAULT_BOUNDS } from './exhaustive/bounds.ts';
import { scopeOf } from './report.ts';
import type { Search, SearchOutcome } from './search.ts';
import { outcomeOf } from '../../../../tools/testing/models/harness.ts';

type State = { readonly count: number };
const [cite, says] = ['A test', 'A test.'];

/** A node counts its commands. It consults LIMIT from the second on. */
const counter = (declarations: Partial<Kind<State>> = {}): Protocol => {
  const node: Kind<State> = {
    letter: 'N',
    initial: () => ({ count: 0 }),
    durable: (isEnabled) => (isEnabled('DISK') ? ['count'] : []),
    timers: () => ({}),
    rules: {
      'N.1': rulesFor<State, { type: string }>().onCommand({
        cite,
        says,
        when: (c) => c.self.count < 1 || !c.isEnabled('LIMIT'),
        then: (c) => [set({ count: c.self.count + 1 })],
      }),
    },
    ...declarations,
  };
  return defineProtocol({
    id: 'counter',
    title: 'Counter',
    cite,
    kinds: { node },
    switches: {
      LIMIT: { says, rules: ['N.1'], breaks: ['SIGN'] },
      DISK: { says, rules: [], breaks: ['SIGN'] },
    },
    properties: {
      SIGN: {
        name: 'Sign',
        says,
        appliesWhen: {
          says: 'a node has counted',
          test: ({ nodes }) => nodes.some(({ state }) => state.count > 0),
        },
        violation: ({ nodes }) => (nodes.some(({ state }) => state.count < 0) ? says : undefined),
      },
    },
    scenarios: [{ id: 'two', title: 'Two', says, nodes: { node: 2 } }],
    requests: ({ nodes }) => (nodes[1]!.up ? [command('N2', 'count')] : []),
  });
};

const check = (protocol: Protocol, search: Partial<Search>, bounds: Partial<Bounds> = {}): SearchOutcome =>
  outcomeOf(protocol, (start) => openRun(protocol, { protocol: protocol.id, ...start }).run, {
    ...search,
    bounds: { ...DEFAULT_BOUNDS, ...bounds },
  });

describe('what a search never exercised', () => {
  it.each<[string, string, Partial<Bounds>, string[], string[]]>([
    ['an idle system', 'LIMIT', { requests: 0 }, ['LIMIT'], ['SIGN']],
    ['a switch that no rule reaches', 'LIMIT', { requests: 1 }, ['LIMIT'], []],
    ['a switch that a guard consults', 'LIMIT', { requests: 2 }, [], []],
    ['a disk without a crash', 'DISK', { requests: 1, crashes: 0 }, ['DISK'], []],
    ['a crash with nothing to lose', 'DISK', { requests: 0, crashes: 1 }, ['DISK'], ['SIGN']],
    ['a crash that loses a field', 'DISK', { requests: 1, crashes: 1 }, [], []],
  ])('%s', (_, off, bounds, switches, properties) => {
    const { progress, warnings } = check(counter(), { off: [off] }, bounds);
    expect(progress.unexercised).toEqual({ switches, properties });
    expect(warnings.filter((one) => /never exercised|nothing to judge/.test(one))).toHaveLength(
      switches.length + properties.length,
    );
  });

  it('counts random runs, and a switch that is off at one node only', () => {
    const at = (offAt: string) =>
      check(counter(), { off: ['LIMIT', 'DISK'], offAt, search: 'random', seconds: 2 }).progress.unexercised;
    expect(at('N2')).toEqual({ switches: [], properties: [] });
    expect(at('N1')).toEqual({ switches: ['LIMIT', 'DISK'], properties: [] });
  });

  it('includes leases and reads in VR if nobody reads', () => {
    const { warnings } = check(vr, { off: ['VSW-LEASE'] }, { epoch: 1, crashes: 0, requests: 1, depth: 6 });
    expect(warnings).toContainEqual(
      expect.stringMatching(
        `“${vr.switches['VSW-LEASE']!.says.slice(0, -1)}” was never exercised.*no rule consulted it`,
      ),
    );
    expect(warnings).toContainEqual(expect.stringContaining('“No stale reads” had nothing to judge'));
  });

  it('is what no worker exercised', () => {
    const standings = [
      { ...NOTHING, unexercised: { switches: ['A', 'B'], properties: ['P'] } },
      NOTHING,
      { ...NOTHING, unexercised: { switches: ['B'], properties: [] } },
    ];
    expect(combineProgress(standings, 3, 0).unexercised).toEqual({ switches: ['B'], properties: [] });
  });
});

describe('the bound on epochs', () => {
  const scope = (protocol: Protocol, epoch: number) => {
    const { progress } = check(protocol, { off: ['LIMIT'] }, { epoch, requests: 3, crashes: 0 });
    return {
      states: progress.states,
      text: scopeOf(protocol, progress)
        .flatMap(({ rows }) => rows)
        .join('\n'),
    };
  };

  it('applies to a declared epoch', () => {
    const protocol = counter({ epoch: (state) => state.count });
    expect([1, 3].map((epoch) => scope(protocol, epoch).states)).toEqual([2, 4]);
    expect(scope(protocol, 1).text).toMatch(/round ≤ 1[^]*Runs cut off by,round/);
  });

  it('is not printed without one', () => {
    const { states, text } = scope(counter(), 1);
    expect(states).toBe(4);
    expect(text).not.toContain('round');
  });
});
