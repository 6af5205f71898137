/** A result says what was explored, and its counterexample replays. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { withGoals } from '../../../playback/lab/goal.ts';
import { openRun } from '../../../playback/lab/open-run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { propertyOf } from '../../../protocols/kit/judging.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { type Bounds, DEFAULT_BOUNDS } from './exhaustive/bounds.ts';
import { writeModel } from './models.ts';
import { scopeOf } from './report.ts';
import type { OpenStart, Search, SearchOutcome } from './search.ts';
import { outcomeOf } from '../../../../tools/testing/models/harness.ts';

const protocols = await allProtocols();
const [pbft, raft] = [protocols.pbft!, protocols.raft!];

const openIn =
  (protocol: Protocol): OpenStart =>
  (start) => {
    const { run, warnings } = openRun(protocol, { protocol: protocol.id, ...start });
    expect(warnings).toEqual([]);
    return run;
  };

const check = (protocol: Protocol, search: Partial<Search>, bounds: Partial<Bounds> = {}): SearchOutcome =>
  outcomeOf(protocol, openIn(protocol), { ...search, bounds: { ...DEFAULT_BOUNDS, ...bounds } });

describe('exhaustive search of PBFT without its phases', () => {
  const off = ['BSW-PHASES'];
  const bounds = { epoch: 0, crashes: 0, depth: 8, flights: 40, requests: 1 };

  it('finds the equivocating primary', { tags: 'slow' }, () => {
    const { found, progress } = check(pbft, { off }, { ...bounds, lies: 15 });
    expect(found).toMatchObject({ property: 'AGREE', by: 'exhaustive', cluster: '4 servers and 2 clients' });
    expect(progress.explored.exhaustive!.faults).toContain('byzantine');
  });

  it('tries Byzantine actions without reductions too', () => {
    const { progress } = check(pbft, { off, unreduced: true }, { ...bounds, depth: 2 });
    expect(progress.explored.exhaustive).toMatchObject({ model: 'per-message' });
    expect(progress.states).toBeGreaterThan(
      2 * check(pbft, { off, unreduced: true }, { ...bounds, depth: 2, lies: 0 }).progress.states,
    );
  });

  it('explains a bound on steps that is one less than the length of the run found', () => {
    const { progress } = check(pbft, { off, unreduced: true }, { ...bounds, depth: 2, lies: 0 });
    const goalAfter = (best: number | undefined): string | undefined =>
      Object.fromEntries(scopeOf(pbft, { ...progress, best })[0]!.rows).Goal;
    expect([undefined, 2, 3].map(goalAfter)).toEqual([
      undefined,
      undefined,
      'a violation in fewer than the 3 steps already found',
    ]);
  });

  it('says so when no node was Byzantine', () => {
    const { ending, progress, warnings } = check(pbft, { off }, { ...bounds, lies: 0 });
    expect([ending, warnings]).toEqual(['exhausted', ['No node was Byzantine in the exhaustive search.']]);
    expect(Object.fromEntries(scopeOf(pbft, progress)[0]!.rows)).toMatchObject({
      Cluster: '4 servers and 2 clients',
      Start: 'after 1 step, with C1 already waiting for a result',
      Bounds: 'steps ≤ 8, view ≤ 0, crashes ≤ 0, new requests ≤ 1, Byzantine actions ≤ 0',
      'Not explored': 'crashes, restarts, Byzantine behavior',
      'Runs cut off by': 'view, steps',
    });
  });
});

describe('the warning that no request completed', () => {
  const warning = /No request completed/;

  it('appears when the bounds are too tight', () => {
    const warnings = check(pbft, {}, { depth: 3, lies: 0 }).warnings.join();
    expect(warnings).toMatch(warning);
    expect(warnings).toContain('cut off by the bound on steps');
    expect(warnings).not.toContain('has a client');
  });

  it('names the depth at which an unfinished search stopped', () => {
    const { warnings, progress } = check(pbft, { states: 20 }, { lies: 0 });
    expect(warnings.join()).toContain(`It stopped after depth ${progress.depth}.`);
    expect(warnings.join()).not.toContain('has a client');
  });

  it('appears when the protocol has no workload', { tags: 'slow' }, () => {
    const search = { search: 'random', seconds: 5, seek: ['I5'] } as const;
    expect(check({ ...raft, requests: () => [] }, search).warnings.join()).toMatch(
      /No request completed.+has a client/,
    );
    expect(check(raft, search).warnings).toEqual([]);
  });
});

it('crashes no node when the protocol forbids it', () => {
  const { random, exhaustive } = check(
    { ...raft, mayCrash: () => false },
    { search: 'both', seconds: 5 },
    { depth: 2 },
  ).progress.explored;
  expect([...random!.faults, ...exhaustive!.faults]).not.toContain('crash');
});

/** The protocol with a property that fails at any step after the given time. */
const failingAfter = (protocol: Protocol, time: number): Protocol => ({
  ...protocol,
  properties: {
    IDLE: propertyOf('IDLE', { name: 'Idle', cite: '', says: '' }, ({ after }) =>
      after.now > time ? { says: 'Time has passed.', nodes: [] } : undefined,
    ),
  },
});

describe('a counterexample replays from every scenario', () => {
  it.each(Object.values(protocols).map((protocol) => [protocol.id, protocol] as const))(
    'of %s',
    { tags: 'slow' },
    (_, protocol) => {
      for (const scenario of protocol.scenarios) {
        const start = writeModel(protocol, scenario.nodes, {}, scenario);
        const scriptEnd = latest(openIn(protocol)(start));
        const failing = failingAfter(protocol, scriptEnd.world.now + 2.5);
        const { found } = check(failing, { start, search: 'random', seconds: 2 });
        const { index, broken } = latest(openIn(failing)(found!.start));
        expect([index - scriptEnd.index, broken.length], scenario.id).toEqual([3, 1]);
      }
    },
  );

  it.each(['random', 'exhaustive'] as const)('of a double vote after a split vote, by %s', (search) => {
    const scenario = raft.scenarios.find(({ id }) => id === 'split-vote')!;
    const { found } = check(
      raft,
      { start: writeModel(raft, scenario.nodes, {}, scenario), off: ['SW-VOTE1'], search },
      { flights: 40 },
    );
    expect(latest(openIn(raft)(found!.start)).broken.map(({ says }) => says)).toContain(found!.says);
  });
});

describe('random search without guides', () => {
  it.each([
    ['pbft', 'BSW-REPLIES'],
    ['pbft', 'BSW-ONE'],
    ['tangaroa', 'TSW-SIGNED'],
    ['tangaroa', 'TSW-QUORUM'],
  ])('finds a violation in %s that needs %s off', { tags: 'slow' }, (id, off) => {
    expect(check(protocols[id]!, { off: [off], search: 'random', elsewhere: true }).found).toMatchObject({
      independent: false,
    });
  });

  it('finds the flaw of Tangaroa with all rules on', { tags: 'slow' }, () => {
    expect(check(protocols.tangaroa!, { search: 'random', seek: ['AGREE'] }).found?.property).toBe('AGREE');
  });

  it('does not blame a switch for a violation that happens anyway', () => {
    expect(
      check(withGoals(raft, ['sometimes:LED']), {
        off: ['SW-MIN'],
        seek: ['sometimes:LED'],
        search: 'random',
      }).found?.independent,
    ).toBe(true);
  });
});
