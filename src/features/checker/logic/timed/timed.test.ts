// @module-tag search
import { describe, expect, it } from 'vitest';
import { due } from '../../../../engine/enabled.ts';
import { fingerprint } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { isCut, nodeOf, type Options } from '../../../../engine/world.ts';
import { openRun } from '../../../../playback/lab/open-run.ts';
import { allProtocols } from '../../../../protocols/index.ts';
import { latest } from '../../../../simulator/drivers/run.ts';
import { DEFAULT_BOUNDS } from '../exhaustive/bounds.ts';
import { type Start, writeModel } from '../models.ts';
import { optionsInWords } from '../options-in-words.ts';
import { warningsOf } from '../report.ts';
import { PROGRESS, type Search, type SearchProgress } from '../search-types.ts';
import { roundStepAt } from './listed-steps.ts';
import { canCheckProgress } from './progress-search.ts';
import { leaderOf } from '../../../../simulator/liveness/time-scale.ts';
import { TimedPass } from './timed-pass.ts';

const protocols = await allProtocols();
const { raft, vr } = protocols as Record<'raft' | 'vr', Protocol>;

const opener = (protocol: Protocol) => (start: Start) =>
  openRun(protocol, { protocol: protocol.id, ...start }).run;

/** The clock stands still, so only the number of runs limits the search. */
function searched(protocol: Protocol, runs: number, given: Partial<Search>) {
  const search: Search = {
    protocol: protocol.id,
    start: writeModel(protocol, protocol.searchClusters[0]!, {}),
    off: [],
    seek: [PROGRESS],
    search: 'random',
    elsewhere: !given.start,
    bounds: DEFAULT_BOUNDS,
    seed: 1,
    seconds: Infinity,
    states: 0,
    share: { index: 0, of: 1 },
    ...given,
  };
  const pass = new TimedPass(protocol, search, opener(protocol), () => 0);
  expect(pass.isNeeded).toBe(true);
  while (pass.runs < runs && !pass.found) pass.run()?.();
  const { found } = pass;
  const moments = found ? opener(protocol)(found.start).branch.moments : [];
  const faults = moments.flatMap(({ by, action }) => (by === 'user' ? [action!] : []));
  return { found, coverage: pass.coverage(), moments, faults, kinds: faults.map(({ kind }) => kind) };
}

describe('progress', () => {
  /** Two tests look at the same searches, which are long. */
  const stalls = new Map<string, ReturnType<typeof searched>>();
  function stallWithout(id: string, rule: string) {
    const key = `${id} ${rule}`;
    // A leader that never steps down stalls about one run in 5,000, and each new option changes which runs are drawn.
    const runs = rule === 'SW-L6' ? 20_000 : 3000;
    if (!stalls.has(key)) stalls.set(key, searched(protocols[id]!, runs, { off: [rule] }));
    return stalls.get(key)!;
  }

  it.each(['raft', 'paxos', 'pbft'])('%s raises no alarm in a few runs, all of which are counted', (id) => {
    const { found, coverage } = searched(protocols[id]!, 25, {});
    expect(found).toBeUndefined();
    expect(coverage.runs).toBe(25);
  });

  it.each(Object.values(protocols).filter(canCheckProgress))(
    '$id raises no alarm in 1,000 runs',
    { tags: 'slow' },
    (protocol) => {
      expect(searched(protocol, 1000, {}).found).toBeUndefined();
    },
  );

  it.each([
    ['raft', 'SW-RANDOM'],
    ['raft', 'SW-PREVOTE'],
    ['raft', 'SW-L6'],
    ['raft', 'SW-STEPDOWN-EARLY'],
    ['paxos', 'PSW-FIRST'],
    ['multi-paxos', 'PSW-NOOP'],
    ['pbft', 'BSW-NULL'],
    ['tangaroa', 'TSW-CLIENTS'],
    ['broadcast', 'PASS-ON'],
    ['two-phases', 'QSW-ABORT'],
  ])('is lost in %s without %s', { tags: 'slow' }, (id, rule) => {
    const { found, moments } = stallWithout(id, rule);
    expect(found?.property).toBe(PROGRESS);
    expect(moments.at(-1)!.world.off).toEqual([rule]);
    expect(moments.length - 2).toBe(found!.timed!.shown[1]);
  });

  it('a livelock returns to a state in which somebody waits', () => {
    const protocol = protocols.leader!;
    const { found, moments } = searched(protocol, 1000, { off: ['LSW-LATE'] });
    const [first, last] = found!.timed!.shown.map((index) => moments[index]!.world);
    expect(found!.timed!.stall!.kind).toBe('livelock');
    expect(fingerprint(last!)).toBe(fingerprint(first!));
    expect(last!.now).toBeGreaterThan(first!.now);
    expect(found!.says).toContain(protocol.waiting!(last!)[0]);
    expect(found!.timed!.stall!.why).toMatch(/^P\d keeps sending Value/);
    expect(found!.timed!.stall!.round[0]!.says).toMatch(/^The leader timer expires at P\d/);
  });

  it('equal timeouts are named as a split vote, and rising terms are only a bound', () => {
    const { found } = searched(raft, 1000, { off: ['SW-RANDOM'] });
    expect(found!.timed!.stall).toMatchObject({
      kind: 'bound',
      why: expect.stringContaining('split vote') as string,
    });
    expect(found!.timed!.stall!.round.map(({ says }) => says)).toContainEqual(
      expect.stringMatching(/and S\d reject RequestVote/),
    );
  });

  it('a step of the summary is current only at its own events, and shown once all its nodes have acted', () => {
    const { found, moments } = searched(raft, 1000, { off: ['SW-RANDOM'] });
    const stall = found!.timed!.stall!;
    for (const step of stall.round) for (const at of step.moments) expect(roundStepAt(stall, at)).toBe(step);
    const [timeouts] = stall.round;
    expect(roundStepAt(stall, timeouts!.index - 1)).toBeUndefined();
    const term = Number(/term (\d+)/.exec(timeouts!.says)![1]);
    const haveStarted = (at: number) => {
      const { world } = moments[at]!;
      const terms = timeouts!.says
        .match(/S\d/g)!
        .map((id) => raft.viewModel.nodeDisplay(nodeOf(world, id), world).epoch!.number);
      return terms.every((one) => one === term);
    };
    expect([timeouts!.shown - 1, timeouts!.shown].map(haveStarted)).toEqual([false, true]);
  });

  it.each([
    ['raft', 'SW-L6', /^S\d remains the leader although/],
    ['tangaroa', 'TSW-CLIENTS', /timing out and starting a higher term, but .* not follow\.$/],
    ['pbft', 'BSW-JOIN', /stuck in the change to a new view, and no timer is running/],
    ['broadcast', 'PASS-ON', /^N\d keeps sending Data, .* it does not reach N\d/],
  ])('names the cause in %s without %s', { tags: 'slow' }, (id, rule, cause) => {
    const { why, round } = stallWithout(id, rule).found!.timed!.stall!;
    expect(why).toMatch(cause);
    const shown = round.map((step) => step.shown);
    expect(shown).toEqual(shown.toSorted((a, b) => a - b));
  });

  it('a leader that retries with a higher ballot is not said to be replaced', () => {
    const paxos = protocols.paxos!;
    const start = writeModel(paxos, { proposer: 1, acceptor: 3, learner: 1 }, { leader: 'one', nack: true });
    expect(searched(paxos, 3000, { off: ['PSW-FIRST'], start }).found!.timed!.stall!.why).toMatch(
      /^P1 keeps .* rejects? Accept\.$/,
    );
  });

  it('a deadlock has nothing left to happen', () => {
    const protocol = protocols['two-phase-commit']!;
    const start = writeModel(protocol, protocol.searchClusters[0]!, { retry: false, timeouts: false });
    const { found, moments } = searched(protocol, 1000, { start });
    expect(found!.timed!.stall!.kind).toBe('deadlock');
    expect(found!.timed!.stall!.why).toMatch(/^Nothing more is sent/);
    expect(due(moments.at(-1)!.world)).toBeUndefined();
  });

  it(
    'a lasting partial partition keeps deposing the leader, unless Raft has pre-vote and check-quorum',
    { tags: 'slow' },
    () => {
      const partial = (options: Record<string, boolean>) =>
        searched(raft, 300, {
          partialPartition: true,
          start: writeModel(raft, { server: 3, client: 0 }, options),
        });
      const { found, moments } = partial({});
      expect(found!.says).toMatch(/^No leader settled.*the partial partition/);
      expect(moments.at(-1)!.world.cuts.some((row) => row !== 0)).toBe(true);
      expect(partial({ preVote: true, checkQuorum: true }).found).toBeUndefined();
    },
  );

  it('a stall that also occurs with the rule on is counted, and the result warns of it', () => {
    const protocol = protocols['two-phase-commit']!;
    const start = writeModel(protocol, protocol.searchClusters[0]!, { retry: false, timeouts: false });
    const { found, coverage } = searched(protocol, 200, { start, off: ['TSW-MAJORITY'] });
    expect(found).toBeUndefined();
    expect(coverage.unreported).toBeGreaterThan(0);
    const progress = { explored: { timed: coverage }, depth: 0 } as SearchProgress;
    expect(warningsOf(protocol, progress, { seek: [PROGRESS], search: 'random' })).toEqual([
      expect.stringContaining('made no progress with the rule on either'),
    ]);
  });
});

describe('a partial partition of Raft, from the lab’s default settings', () => {
  const partial = (options: Options, runs: number, given: Partial<Search> = {}) =>
    searched(raft, runs, {
      partialPartition: true,
      start: writeModel(raft, { server: 5, client: 1 }, options),
      elsewhere: true,
      ...given,
    });

  it('deposes leader after leader', () => expectDeposed(1));
  it.each([2, 3, 4, 5, 6])('does so with seed %i too', { tags: 'slow' }, expectDeposed);

  function expectDeposed(seed: number) {
    const { found, moments } = partial({}, 300, { seed });
    const { why, round } = found!.timed!.stall!;
    const rival = /deposed by a server that cannot hear it\. .* (S\d) times out/.exec(why)![1];
    const leader = /S\d(?= becomes the leader)/.exec(round[0]!.says)![0];
    const { world } = moments.at(-1)!;
    const hearsNobody = world.nodes.every(
      ({ id, kind }) => kind !== 'server' || id === rival || isCut(world, id, rival!),
    );
    expect(why).toContain(
      hearsNobody ? `No server’s messages reach ${rival}` : `Messages from ${leader} do not reach ${rival}`,
    );
    expect(isCut(world, leader, rival!)).toBe(true);
    expect(world.setup.options).toMatchObject({ voters: 0, preVote: false, checkQuorum: false });
    expect(round.length).toBeLessThanOrEqual(6);
    expect(leaderOf(raft, moments[round[0]!.index]!.world)?.id).toBe(leader);
    expect(round.map(({ says }) => says)).toContainEqual(expect.stringMatching(`^${leader} .* steps down`));
  }

  it('strands the leader with pre-vote alone', { tags: 'slow' }, () => {
    const stalls = [1, 2, 3, 4, 5, 6].map(
      (seed) => partial({ preVote: true }, 1000, { seed }).found!.timed!.stall!,
    );
    for (const { why } of stalls) expect(why).toMatch(/^S\d remains the leader although/);
    // Where every follower still hears the leader, nobody asks for a pre-vote.
    const refusals = stalls.flatMap(({ why, round }) => {
      const loyal = / because (S\d) still hears from it and does not support/.exec(why)?.[1];
      return loyal === undefined ? [] : [{ loyal, steps: round.map(({ says }) => says) }];
    });
    expect(refusals).not.toEqual([]);
    for (const { loyal, steps } of refusals) expect(steps).toContain(`${loyal} rejects PreVote.`);
  });

  it.each([0, 2, 3])(
    'does no harm with pre-vote and check-quorum, and voters = %i',
    { tags: 'slow' },
    (voters) => {
      const { found, coverage } = partial({ preVote: true, checkQuorum: true, voters }, 1000);
      expect(found).toBeUndefined();
      expect(coverage.progress).toEqual(['a lasting partial partition']);
      expect(coverage.clusters.length).toBeGreaterThan(3);
      expect(optionsInWords(raft, coverage.options)).toMatch(
        /^On: Pre-vote, Check quorum, Catch-up\. Off: No-op/,
      );
    },
  );

  it('is not cured by switching off a rule, and the result says whether that rule is the cause', () => {
    const off = ['SW-PREVOTE'];
    expect(partial({}, 300, { off }).found?.independent).toBe(true);
    expect(partial({ preVote: true, checkQuorum: true }, 300, { off }).found?.independent).toBe(false);
  });
});

describe('safety with punctual timers', () => {
  const leases = { noop: true, reads: 'read-index', lease: 90 };
  const start = writeModel(raft, { server: 3, client: 2 }, leases);

  it.each([
    [raft, start],
    [vr, writeModel(vr, { server: 3, client: 2 }, { lease: 90 })],
  ])('leases hold under their own assumptions, also over slow links', { tags: 'slow' }, (protocol, start) => {
    expect(searched(protocol, 1000, { start, seek: [], faults: ['slow'] }).found).toBeUndefined();
  });

  it.each(['pause', 'clock'] as const)(
    'a lease serves a stale read after the fault %s',
    { tags: 'slow' },
    (fault) => {
      const { found, kinds } = searched(raft, 20_000, { start, seek: [], faults: [fault] });
      expect(found?.property).toBe('I13');
      expect(kinds).toContain(fault);
      expect(latest(opener(raft)(found!.start)).broken.map(({ property }) => property)).toContain('I13');
    },
  );

  it('pauses and clocks do no harm without leases', { tags: 'slow' }, () => {
    expect(searched(raft, 1000, { seek: [], faults: ['pause', 'clock', 'slow'] }).found).toBeUndefined();
  });

  it('a write that is lost in a crash breaks Raft', () => {
    const { found, kinds } = searched(raft, 5000, { seek: ['I4', 'I5'], faults: ['disk'] });
    expect(found).toBeDefined();
    expect(kinds).toEqual(expect.arrayContaining(['disk', 'crash']));
  });

  it('a rule can be off at one node', () => {
    const own = writeModel(raft, { server: 3, client: 1 }, {});
    const { found, faults } = searched(raft, 5000, {
      start: own,
      seek: ['I4'],
      punctual: true,
      off: ['SW-UPTODATE'],
      offAt: 'S2',
    });
    expect(found?.independent).toBe(false);
    expect(faults[0]).toEqual({ kind: 'switch', rule: 'SW-UPTODATE', on: false, node: 'S2' });
  });
});
