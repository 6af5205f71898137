// @module-tag search
import { describe, expect, test } from 'vitest';
import { RUNS, testRandomRuns } from '../../../tools/testing/random-runs.ts';
import {
  type FaultRates,
  faultRatesOf,
  randomWalk,
  randomWalkFrom,
} from '../../simulator/drivers/random-walk.ts';
import { after, latest } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { nodesOf, type Options, type World } from '../../engine/world.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { askAbout } from '../../protocols/kit/states/ask.ts';
import { crashedNodes } from '../../protocols/kit/states/faults.ts';
import { type StateQuestion, stateModelOf } from '../../protocols/kit/states/model.ts';
import { witnessOf } from '../../protocols/kit/states/witness.ts';
import type { ServerState } from '../../protocols/raft/state.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { decodeGrid, encodeGrid, gridProblem } from './grid.ts';
import { type ReachedState, reachState, verdictOf } from './reach-state.ts';

const paxos = (await protocolCalled('paxos'))!;
const raft = (await protocolCalled('raft'))!;
const vr = (await protocolCalled('vr'))!;

const protocols: Readonly<Record<string, Protocol>> = { raft, vr, paxos };

function reach(protocol: Protocol, state: string, options: Options = {}): ReachedState {
  const model = stateModelOf(protocol)!;
  return reachState(protocol, model, protocol.scenarios[0]!, { options }, decodeGrid(model, state));
}

const ask = (protocol: Protocol, { world, history }: Moment): readonly StateQuestion[] | string =>
  askAbout(stateModelOf(protocol)!, { protocol, world, history }, { restart: true, heal: true });

const FIGURE_7 =
  '1 1 1 4 4 5 5 6 6 6/1 1 1 4 4 5 5 6 6/1 1 1 4/1 1 1 4 4 5 5 6 6 6 6/1 1 1 4 4 5 5 6 6 6 7 7/1 1 1 4 4 4 4/1 1 1 2 2 2 3 3 3 3 3';

test.each([
  ['raft', '3/3 3 4/3 3 5'],
  ['raft', FIGURE_7],
  ['raft', '1 2/1 2/1 2/1/1 3'],
  ['raft', '1:add 1:cmp 2:X=1;7/1;2/-;0'],
  ['raft', '2 5'],
  ['raft', '1 1/1 1/1 2'],
  ['vr', '0 0;0/0 1;1/0;1'],
  ['vr', '0 0 0 0/0 1 1/0/0/0 3'],
  ['paxos', '1;1;cat/2/2;2;dog'],
  // Needs a vote in ballot 2 that leaves no trace.
  ['paxos', '2/3;1;x/3;3;y'],
])('%s reaches %s', (id, state) => {
  const model = stateModelOf(protocols[id]!)!;
  const { origin, run } = reach(protocols[id]!, state);
  expect(origin.kind).toBe('reached');
  const { world, broken, index } = latest(run!);
  expect(broken).toEqual([]);
  expect(run!.branch.moments.filter(({ action }) => action?.kind === 'given')).toEqual([]);
  expect(model.gridOf(world).map(([first]) => first)).toEqual(
    decodeGrid(model, state).map(([first]) => first!.replace(/:\S+/g, '')),
  );
  // Links count moments and messages from the start of this run, so a change here breaks shared links.
  expect(`${index} events, ${world.now} ms, ${encodeGrid(model.gridOf(world))}`).toMatchSnapshot();
});

test.each<Options>([
  { preVote: true },
  { sticky: true },
  { noop: true },
  { batch: 1 },
  { checkQuorum: true },
  { repair: 'both-search' },
])('Raft reaches a state with %o', (options) =>
  expect(reach(raft, '3/3 3 4/3 3 5', options).origin.kind).toBe('reached'),
);

test.each([
  ['raft', '1 3 2/1/1', 'Monotonic terms'],
  ['raft', '1 3;2/1/1', 'Monotonic terms'],
  ['raft', '1 1 3/1 2 3/1', 'Log Matching'],
  ['raft', '1:a/1:b/1', 'Log Matching'],
  ['raft', '1 2/1 1 2/1', 'One leader per term'],
  ['raft', '1 2/1;1/1;1', 'Election by majority'],
  ['raft', '1 1/1 2/1 3', 'Election restriction'],
  ['raft', '1 1;2/1 1;2/1 2;2', 'Election restriction'],
  ['vr', '0;1/0;0/0;1', 'The primary starts its view'],
  ['vr', '0;0/0 0;0/0;0', 'One log per view'],
  ['vr', '0 0;0/0 1;1/0 0;0', 'Durability'],
  ['paxos', '1;2;x/2/2', 'Accepting implies promising'],
  ['paxos', '1;1;x/1;1;y/1', 'One value per ballot'],
  ['paxos', '2;2;x/1/1', 'Phase 1 quorum'],
  ['paxos', '2;1;x/2;1;x/2;2;y', 'P2c (the value rule)'],
])('%s cannot reach %s: %s', (id, state, invariant) => {
  expect(reach(protocols[id]!, state).origin).toMatchObject({ kind: 'impossible', invariant });
});

test.each([
  ['raft', ['-;1', '1;2', '1 1;2', '1 1', '1 2', '1 2;3', '1 3;3', '1 3']],
  ['vr', ['-;0', '0;0', '0;1', '0 0;0', '0 0;2', '0 1;1', '0 1', '0 2;2']],
  ['paxos', ['-', '2', '3', '1;1;x', '3;1;x', '2;2;y', '3;3;x', '3;3;y']],
])('%s: the planner finds no run to a state that an invariant forbids', { tags: 'slow' }, (id, rows) => {
  const protocol = protocols[id]!;
  const model = stateModelOf(protocol)!;
  const { world } = latest(reach(protocol, '-/-/-', id === 'vr' ? { client: 5 } : {}).run!);
  const forbidden = rows
    .flatMap((a) => rows.flatMap((b) => rows.map((c) => decodeGrid(model, `${a}/${b}/${c}`))))
    .filter((grid) => model.violation(grid, world.setup.options));
  expect(forbidden.length).toBeGreaterThan(50);
  const reached = forbidden.filter((grid) => {
    const plan = model.plan(grid, world.setup.options);
    return plan.kind === 'planned' && witnessOf(protocol, world, plan.script);
  });
  expect(reached.map(encodeGrid)).toEqual([]);
});

test('a failed search states its bounds', () => {
  expect(reach(vr, '0 0/0 0/0 1').origin).toEqual({
    kind: 'not found',
    subject: 'state',
    says: expect.stringContaining('up to view 4') as string,
  });
});

test.each([
  ['raft', FIGURE_7, 0, 'S1 yes, S2 yes, S3 no, S4 yes, S5 yes, S6 no, S7 no'],
  [
    'raft',
    '1 2/1 2/1 2/1/1 3',
    1,
    'Entry 1 (term 1) committed, Entry 2 (term 2) can be lost, Entry 2 (term 3) can be lost',
  ],
  [
    'raft',
    '1 2 4/1 2 4/1 2 4/1/1 3',
    1,
    'Entry 1 (term 1) committed, Entry 2 (term 2) committed, Entry 2 (term 3) can be lost, Entry 3 (term 4) committed',
  ],
  ['vr', '0 0 0;0/0 1;1/0;1', 0, 'S1 no, S2 yes, S3 yes'],
  [
    'vr',
    '0 0 0;0/0 1;1/0 1;1',
    1,
    'Entry 1 (view 0) committed, Entries 2–3 (view 0) can be lost, Entry 2 (view 1) committed',
  ],
  ['paxos', '1;1;cat/2/2;2;dog', 0, 'cat yes, dog yes, A new value no'],
  ['paxos', '1;1;cat/2;2;dog/2;2;dog', 1, 'cat can be lost, dog chosen'],
  // A majority holds x, but from different ballots.
  ['paxos', '3;1;x/2;2;y/3;3;x', 1, 'x can be lost, y can be lost'],
])('%s in state %s answers question %i', (id, state, question, expected) => {
  const { answers } = ask(protocols[id]!, latest(reach(protocols[id]!, state).run!))[
    question
  ] as StateQuestion;
  expect(answers.map(({ subject, verdict }) => `${subject} ${verdict}`).join(', ')).toBe(expected);
});

/** Lets views and terms complete, so that logs grow and diverge. */
const FEW_FAULTS: FaultRates = { fault: 0.005, request: 0.1, cut: 0.03, messages: 0.93 };

describe.each([raft, vr, paxos] as readonly Protocol[])(
  'random runs of $id',
  { tags: 'slow' },
  (protocol) => {
    const model = stateModelOf(protocol)!;
    const fixedMembers: Protocol = { ...protocol, adminCommands: () => [] };
    const optionsOf = (seed: number): Options => (protocol === raft && seed % 2 === 0 ? { batch: 1 } : {});
    const hasAllState = ({ nodes }: World): boolean =>
      protocol !== vr ||
      nodes.every(({ up, state }) => up && (state as { status?: string }).status !== 'recovering');

    function walk(seed: number, visit: (moment: Moment) => void = () => undefined): Moment {
      const [nodes] = model.clusters(3 + (seed % 3), { proposer: 3, client: 3 });
      const cluster = protocol === raft ? { server: nodes!.server! } : nodes!;
      const setup = setupOf(protocol, { nodes: cluster, seed, options: optionsOf(seed) });
      return randomWalk(fixedMembers, setup, seed, protocol === paxos ? 120 : 400, {
        faultRates: seed % 4 < 2 ? faultRatesOf(seed) : FEW_FAULTS,
        visit,
      }).last;
    }

    // The whole suite is slow, and it takes a full batch to see every verdict.
    const counts = { all: Math.ceil(RUNS.safety.all / 10), quick: 200, batch: 200 };

    testRandomRuns(
      'no state is called impossible, and the search rebuilds them',
      counts,
      ({ first, last }) => {
        const missed: string[] = [];
        const seen = new Set<string>();
        for (let seed = first; seed <= last; seed++) {
          let state = '';
          walk(seed, ({ world }) => {
            const grid = model.gridOf(world);
            const text = encodeGrid(grid);
            if (!hasAllState(world) || seen.has(text)) return;
            seen.add(text);
            const partial = grid.map((row, i) =>
              protocol !== paxos && (seen.size >> i) % 2 ? row.with(1, '') : row,
            );
            for (const one of [grid, partial])
              expect(model.violation(one, world.setup.options), text).toBeUndefined();
            if (gridProblem(protocol, model, grid) === undefined) state = text;
          });
          if (state !== '' && reach(protocol, state, optionsOf(seed)).origin.kind !== 'reached')
            missed.push(state);
        }
        expect(seen.size).toBeGreaterThan(5 * (last - first));

        // The search is bounded, so it may miss a few.
        expect(missed.length, missed.join('\n')).toBeLessThanOrEqual((last - first) / 50);
      },
    );

    testRandomRuns('answers play safely, and what is committed is never lost', counts, ({ first, last }) => {
      const verdicts = new Set<string>();
      for (let seed = first; seed <= last; seed += 5) {
        const moment = walk(seed);
        const questions = ask(protocol, moment);
        if (typeof questions === 'string') continue;
        const answers = questions.flatMap((question) => question.answers);
        const futures = [
          randomWalkFrom(fixedMembers, moment, seed, 200).last,
          ...answers.flatMap(
            ({ witness }) =>
              witness?.actions.reduce(
                (from, { action, at }) => after(protocol, from, action, 'user', at),
                moment,
              ) ?? [],
          ),
        ];
        expect(futures.flatMap(({ broken }) => broken)).toEqual([]);
        for (const { subject, verdict } of answers) {
          verdicts.add(verdict);
          if (verdict !== 'committed' && verdict !== 'chosen') continue;
          const [, index, epoch] = /(\d+) \(\w+ (\d+)\)/.exec(subject) ?? [];
          const holds = ([log, , value]: readonly string[]): boolean =>
            protocol === paxos ? value === subject : log!.split(' ')[Number(index) - 1] === epoch;
          for (const { world } of futures)
            expect(model.gridOf(world).some(holds), `seed ${seed}: ${subject}`).toBe(true);
        }
      }
      expect([...verdicts]).toEqual(
        expect.arrayContaining(['yes', 'no', 'can be lost', protocol === paxos ? 'chosen' : 'committed']),
      );
      expect([...verdicts]).not.toContain('no run found');
    });
  },
);

test.each([
  [';1;x/-/-', { kind: 'reached' }],
  [';1;x/;2;y/;3;x', { kind: 'reached' }],
  [';1;x/;1;x/;2;y', { invariant: 'P2c (the value rule)' }],
])('without promises, only the proposals decide whether %s can arise', (state, origin) => {
  expect(reach(paxos, state).origin).toMatchObject(origin);
});

test('names the nodes whose blank cells the run filled in', () => {
  expect(reach(vr, '0 0/0 1/0').origin.says).toContain('the last normal view is 0 on S1; 1 on S2 and S3.');
});

describe('roles, votes, commit indexes and crashes', () => {
  const serversOf = (world: World): string =>
    nodesOf(world, 'server')
      .map(({ up, state }) => {
        const { role, currentTerm, votedFor, commitIndex } = state as ServerState;
        return up ? `${role} ${currentTerm} ${votedFor} ${commitIndex}` : 'down';
      })
      .join(', ');

  test.each([
    ['1 1 2;;leader/1 1/1', /^leader 2 S1/],
    [FIGURE_7.replace('/', ';;leader/'), /^leader 8 S1/],
    ['1 1;;leader/1 1 2;2;leader/1 1 2;2', /^leader 1 S1 \d, leader 2 S2/],
    ['1;3;;S2/1;3;candidate/1;3;follower;S3', /^follower 3 S2 \d, candidate 3 S2 \d, follower 3 S3/],
    ['1 2;2;leader/1 2;2;;S1/1 2;2;;nobody', /^leader 2 S1 2, follower 2 S1 \d, follower 2 null/],
    ['1 1;1;leader;;2/1 1;1;;;2/1;1;;;0', /^leader 1 S1 2, follower 1 S1 2, follower 1 S1 0$/],
    ['1 1 2;;crashed/1 1/1', /^down, follower/],
  ])('Raft reaches all of %s', (state, servers) => {
    const { origin, run } = reach(raft, state);
    expect(origin).toMatchObject({ kind: 'reached', isPartial: false });
    expect(serversOf(latest(run!).world)).toMatch(servers);
    expect(latest(run!).broken).toEqual([]);
  });

  test.each([
    ['1;2;leader/1;2;leader/1', 'Election Safety'],
    ['1;1;leader/1 1/1', 'Leader Append-Only'],
    ['1;2;leader/1 1;2/1 1;2', 'Election restriction'],
    ['1;2;leader;S2/1/1', 'A candidate votes for itself'],
    ['1;3;;S2/1;2/1', 'A candidate votes for itself'],
    ['1;;;;2/1/1', 'Commitment within the log'],
    ['1 1;;;;2/1/1', 'Commitment by majority'],
    ['1 2;2;;;2/1 2/1 3', 'Leader Completeness'],
    ['1 2 4;4;;S1;2/1 2;4;;S1;1/1 3;3', 'Leader Completeness'],
  ])('Raft cannot reach %s: %s', (state, invariant) => {
    expect(reach(raft, state).origin).toMatchObject({ kind: 'impossible', invariant });
  });

  test('no such values from a random run are called impossible', { tags: 'slow' }, () => {
    let leaders = 0;
    for (let seed = 1; seed <= 60; seed++)
      randomWalk(
        { ...raft, adminCommands: () => [] },
        setupOf(raft, { nodes: { server: 3 + (seed % 3) }, seed }),
        seed,
        300,
        {
          faultRates: seed % 2 ? faultRatesOf(seed) : FEW_FAULTS,
          visit({ world }) {
            const model = stateModelOf(raft)!;
            const grid = model.gridOf(world).map(([log, term], row) => {
              const { role, votedFor, commitIndex } = nodesOf(world, 'server')[row]!.state as ServerState;
              if (role === 'leader') leaders++;
              return [log!, term!, role, votedFor ?? 'nobody', String(commitIndex)];
            });
            expect(model.violation(grid, world.setup.options), encodeGrid(grid)).toBeUndefined();
          },
        },
      );
    expect(leaders).toBeGreaterThan(1000);
  });

  test('a value that the run does not reproduce is named, and narrows the verdict', () => {
    const { origin } = reach(raft, '1 1 2;;;;2/1 1/1');
    expect(verdictOf(origin)).toBe('Only the logs and terms were shown to be possible.');
    expect(origin.says).toContain('S1 has commitIndex 0, not 2');
  });

  test.each([
    ['vr', '0 0/0;;crashed/0', 'S2'],
    ['vr', ';;crashed/0 0;0/0;0', 'S1'],
    ['paxos', '1;1;x;crashed/1/-', 'A1'],
  ])('%s starts %s with %s down', (id, state, node) => {
    const { world } = latest(reach(protocols[id]!, state).run!);
    expect(crashedNodes(world)).toEqual([node]);
  });
});

test('ballots such as 3.1 are ordered by round, then by server', () => {
  const { origin, run } = reach(paxos, '3.10;3.2;x/3.10;3.10;x/4');
  expect(origin.says).toContain('3.2 as 302, 3.10 as 310 and 4 as 400');
  expect(encodeGrid(stateModelOf(paxos)!.gridOf(latest(run!).world))).toBe('310;302;x/310;310;x/400');
});
