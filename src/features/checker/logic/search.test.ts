/** End-to-end tests of the model checker. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { callsIn, isLinearizable } from '../../../../tools/testing/client-history.ts';
import { mayHappen } from '../../../engine/enabled.ts';
import { load } from '../../../engine/on-demand.ts';
import { openRun } from '../../../playback/lab/open-run.ts';
import type { Guide, Protocol } from '../../../engine/protocol.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { faultRatesOf, randomWalkFrom } from '../../../simulator/drivers/random-walk.ts';
import { act, latest, type Run } from '../../../simulator/drivers/run.ts';
import { DEFAULT_BOUNDS } from './exhaustive/bounds.ts';
import { type Search, searching, type SearchOutcome, type SearchProgress, type Start } from './search.ts';
import { searchClustersOf, writeModel } from './models.ts';

const protocols = await allProtocols();
const guidesOf = async (id: string) => (await load(protocols[id]!.searchGuides)) ?? [];

function openIn(protocol: Protocol): (start: Start) => Run {
  return (start) => {
    const { run, warnings } = openRun(protocol, { protocol: protocol.id, ...start });
    expect(warnings).toEqual([]);
    return run;
  };
}

/** Runs a search and collects its progress reports. A fake clock makes it independent of machine load. */
function runSearch(
  id: string,
  overrides: Partial<Search>,
  guides: readonly Guide[] = [],
): { readonly outcome: SearchOutcome; readonly standings: readonly SearchProgress[] } {
  const protocol = protocols[id]!;
  let ms = 0;
  const course = searching(
    protocol,
    {
      protocol: id,
      start: writeModel(protocol, searchClustersOf(protocol)[0]!, {}),
      off: [],
      seek: (overrides.off ?? []).flatMap((rule) => protocol.switches[rule]!.breaks),
      search: 'both',
      elsewhere: true,
      bounds: DEFAULT_BOUNDS,
      seed: 1,
      seconds: 60,
      states: 20_000,
      share: { index: 0, of: 1 },
      ...overrides,
    },
    openIn(protocol),
    guides,
    () => (ms += 2),
  );
  const standings: SearchProgress[] = [];
  for (let step = course.next(); ; step = course.next()) {
    if (step.done) return { outcome: step.value, standings };
    standings.push(step.value);
  }
}

/** One switch per protocol whose violation random search finds quickly. */
const quick = [
  ['raft', 'SW-VOTE1'],
  ['paxos', 'PSW-PHASE1'],
  ['multi-paxos', 'PSW-DISK'],
  ['two-phase-commit', 'TSW-ALL'],
  ['shuttle', 'RM-INPUTS'],
] as const;

/** These take longer, because the search must also choose a traitor's lies. */
const withTraitors = [
  ['generals', 'GSW-RELAY'],
  ['signed', 'SSW-RELAY'],
] as const;

describe('a counterexample', () => {
  it.each(quick)('in %s without %s replays from its link', expectReplayable);
  it.each(withTraitors)('in %s without %s replays from its link', { tags: 'slow' }, expectReplayable);

  function expectReplayable(id: string, off: string) {
    const { outcome } = runSearch(id, { off: [off] });
    const { found } = outcome;
    expect(protocols[id]!.switches[off]!.breaks).toContain(found?.property);
    // The link reproduces the violation, at a watchable pace.
    const run = openIn(protocols[id]!)(found!.start);
    const { broken, world } = latest(run);
    expect(broken.find(({ property }) => property === found!.property)?.says).toBe(found!.says);
    expect(world.off).toEqual([off]);
    const times = run.branch.moments.map((moment) => moment.world.now);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    for (const { action, message, world: then } of run.branch.moments)
      if (action?.kind === 'deliver') expect(then.now).toBeGreaterThanOrEqual(message!.endsAt);
    // With the rule on, the steps that remain possible violate nothing.
    const kept = openIn(protocols[id]!)({ ...found!.start, userActions: '' });
    for (const { action, world: then } of run.branch.moments.slice(latest(kept).index + 1)) {
      // The rule may send extra messages, which block the next round's timers.
      if (!mayHappen(protocols[id]!, latest(kept).world, action!)) break;
      try {
        if (action?.kind !== 'switch') act(kept, action!, 'user', then.now);
      } catch {
        break;
      }
    }
    expect(latest(kept).broken.map(({ property }) => property)).not.toContain(found!.property);
  }

  it('is marked shortest only if all shorter runs were explored', () => {
    const { outcome } = runSearch('raft', { off: ['SW-VOTE1'], seek: ['I1'], elsewhere: false });
    expect(outcome.found).toMatchObject({
      property: 'I1',
      shortest: true,
      choicesFixed: true,
      length: 6,
      guide: undefined,
    });
    const cut = runSearch('raft', { off: ['SW-VOTE1'], seek: ['I1'], elsewhere: false, states: 100 });
    expect(cut.outcome.found?.shortest).toBe(false);
  });
});

describe('a search without a violation', () => {
  it('reports its extent and the conditions it never reached', () => {
    const { outcome, standings } = runSearch('paxos', {
      search: 'exhaustive',
      bounds: { ...DEFAULT_BOUNDS, crashes: 0, requests: 1, depth: 4 },
    });
    expect(outcome).toMatchObject({ found: undefined, ending: 'exhausted', progress: { depth: 4 } });
    expect(outcome.never).toEqual(['CHOSEN', 'TWO', 'AGAIN']);
    expect(outcome.progress.states).toBeGreaterThan(5);
    expect(standings.every(({ doing }) => doing === 'exhaustive')).toBe(true);
  });

  it('continues after user actions and skips properties already violated', () => {
    const before = runSearch('raft', { off: ['SW-VOTE1'], seek: ['I6'], elsewhere: false });
    const { outcome } = runSearch('raft', {
      start: before.outcome.found!.start,
      seek: ['I1'],
      search: 'exhaustive',
      elsewhere: false,
    });
    expect(outcome.found?.property).toBe('I1');
    expect(outcome.found!.length).toBeLessThan(6);
  });
});

it('uses guides even when other clusters are excluded', { tags: 'slow' }, async () => {
  const { standings } = runSearch(
    'raft',
    // Election Safety holds without this rule, so the unguided runs cannot end the search early.
    { off: ['SW-COMMIT-TERM'], seek: ['I1'], search: 'random', elsewhere: false, seconds: 1 },
    await guidesOf('raft'),
  );
  expect(new Set(standings.map(({ where }) => where))).toEqual(new Set(['here', 'guided']));
});

it.each([
  ['raft', 'SW-READ-CONFIRM'],
  ['raft', 'SW-READ-NOOP'],
  ['raft', 'SW-RV3'],
  ['vr', 'VSW-LEASE'],
])('shows a stale read in %s without %s that the clients can observe', { tags: 'slow' }, async (id, off) => {
  const guides = (await guidesOf(id)).filter((guide) => guide.off === off);
  const { found } = runSearch(
    id,
    { off: [off], search: 'random', elsewhere: false, seconds: 4 },
    guides,
  ).outcome;
  const run = openIn(protocols[id]!)(found!.start);
  // The violation is reported as the reply is sent. The same step may also send messages to servers.
  const { inFlight, now, setup } = latest(run).world;
  const clients = setup.cluster.byKind.get('client')!;
  const reply = inFlight.findLast(({ sentAt, to }) => sentAt === now && clients.includes(to))!;
  act(run, { kind: 'deliver', message: reply.id });
  expect(found!.says).toMatch(/stale read \(X.+\): X=\d was acknowledged/);
  expect(isLinearizable(callsIn(run.branch.moments.map(({ world }) => world)))).toBe(false);
});

/** A guide must reach its violation within this many walks. */
const WALKS = 1_200;

describe('guides', () => {
  const all = Promise.all(
    Object.keys(protocols).map(async (id) => (await guidesOf(id)).map((guide) => [id, guide] as const)),
  );

  it('reach their violation only with the rule off', { tags: 'slow' }, async () => {
    for (const [id, guide] of (await all).flat()) {
      const protocol = protocols[id]!;
      const { breaks } = protocol.switches[guide.off]!;
      const from = latest(openIn(protocol)(writeModel(protocol, guide.nodes, guide.options ?? {})));
      const walk = (seed: number, off: readonly string[]): boolean =>
        randomWalkFrom(protocol, from, seed, [60, 120, 200][seed % 3]!, {
          off,
          faultRates: faultRatesOf(seed),
          allows: guide.allows,
          until: ({ broken }) => broken.some(({ property }) => breaks.includes(property)),
        }).broken.some(({ property }) => breaks.includes(property));
      let seed = 1;
      while (seed < WALKS && !walk(seed, [guide.off])) seed++;
      expect(seed, `${guide.off}: no walk along its guide breaks ${breaks.join(' or ')}`).toBeLessThan(WALKS);
      expect(walk(seed, []), guide.off).toBe(false);
    }
  });
});
