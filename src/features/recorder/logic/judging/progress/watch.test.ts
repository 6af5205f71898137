import { describe, expect, it } from 'vitest';
import { exported } from '../../../../../../tools/recordings/export.ts';
import {
  a,
  appends,
  applies,
  b,
  call,
  copied,
  elected,
  type Lines,
  saved,
  stands,
  started,
  unsaved,
  until,
  verdictAfter,
  votes,
} from '../../../../../../tools/recordings/lines.ts';
import { linksBetween } from '../../../../../engine/action.ts';
import { raft } from '../../../../../protocols/raft/raft.ts';
import { act, advance, latest, startRun } from '../../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../../simulator/drivers/setup.ts';
import { ENDED_WITH_LOCK } from '../../format.ts';
import { verdictInWords } from '../../verdict.ts';

const FAILS: Lines = [{ kind: 'end', failed: true }];
const cutOff = (node: number): Lines =>
  [0, 1, 2].flatMap((other): Lines => [
    { kind: 'link', from: node, to: other, up: false },
    { kind: 'link', from: other, to: node, up: false },
  ]);

/** One step every `ms` for three seconds. */
const every = (ms: number, step: (round: number) => Lines): Lines =>
  Array.from({ length: 3000 / ms }, (_, round) => [...until((round + 1) * ms), ...step(round)]).flat();

const beat = (more = {}, success = true) =>
  appends(1, { prevLogIndex: 2, prevLogTerm: 1, ...more }, [], success);
const pair = [elected, cutOff(2)];
const commits = (node: number) => [
  ...unsaved(node, { commitIndex: 2 }),
  ...applies(node, 1, 'a'),
  ...applies(node, 2, 'b'),
];
const asks = (from: number, to: number, term: number, voteGranted = false) =>
  call(from, to, 'RequestVote', { term, lastLogIndex: 0, lastLogTerm: 0 }, [], { voteGranted });
const wins = (node: number, voter: number, term: number): Lines => [
  ...stands(node, term),
  ...votes(voter, node, term, saved(voter, { currentTerm: term, votedFor: node, role: 'follower' })),
  ...unsaved(node, { role: 'leader' }),
];
const heartbeat = (from: number, term: number) =>
  call(from, 1 - from, 'AppendEntries', { term, prevLogIndex: 0, prevLogTerm: 0, entries: [] }, [], {
    success: true,
  });
const stuck = { node: 1, time: 10, lock: 'mu', source: 'raft.go:5', doing: 'sleeps', place: 'raft.go:9' };

describe('the likely cause of a failed test', () => {
  it.each<[string, string, string, ...Lines[]]>([
    [
      'lock-is-released',
      'S1',
      'S1 never answers S0’s AppendEntries. The thread that has taken S1’s lock mu sleeps at raft.go:9. The lock is still held after 30.0 s, when the test ends. S2 gets stuck too, at raft.go:9.',
      elected,
      until(20),
      beat().slice(0, 2),
      [{ kind: 'end', failed: true, time: 30_000, stuck: [stuck, { ...stuck, node: 2 }] }],
    ],
    [
      'handler-returns',
      'S1',
      'answers neither that nor any other request in the remaining 5.0 s',
      elected,
      beat().slice(0, 2),
      until(5000),
    ],
    [
      'log-is-repaired',
      'S0',
      'S0 keeps returning to prevLogIndex 2, which S1 rejects.',
      ...pair,
      every(100, () => beat({}, false)),
    ],
    [
      'log-is-repaired',
      'S0',
      'S0 has entry 1, but does not send it.',
      ...pair,
      every(100, () => appends(1, {}, [])),
    ],
    [
      'log-is-repaired',
      'S1',
      'S1 rejects prevLogIndex 0, although its log matches there.',
      ...pair,
      every(100, () => appends(1, { entries: [a, b] }, [], false)),
    ],
    [
      'commit-advances',
      'S0',
      'S1 has stored entry 2 of term 1 and replied, which makes a majority',
      ...pair,
      copied,
      every(100, () => beat()),
    ],
    [
      'commit-is-learned',
      'S0',
      'The leader’s requests have only prevLogIndex 2 and leaderCommit 0.',
      ...pair,
      copied,
      commits(0),
      every(100, () => beat()),
    ],
    [
      'commit-is-learned',
      'S1',
      'It is sent requests with prevLogIndex 2 and leaderCommit 2.',
      ...pair,
      copied,
      commits(0),
      every(100, () => beat({ leaderCommit: 2 })),
    ],
    [
      'commit-is-applied',
      'S1',
      'applies nothing after index 1 for 3.0 s',
      ...pair,
      copied,
      commits(0),
      commits(1).slice(0, -1),
      every(100, () => beat({ leaderCommit: 2 })),
    ],
    [
      'term-is-adopted',
      'S0',
      'S0 sees term 2 in S1’s reply',
      ...pair,
      stands(1, 2),
      every(200, () => [
        ...call(0, 1, 'AppendEntries', { term: 1, prevLogIndex: 0, entries: [] }, [], {
          term: 2,
          success: false,
        }),
        ...asks(1, 2, 2).slice(0, 1),
      ]),
    ],
    ['election-starts', 'S1', 'S1 stays a follower for 4.0 s', elected, cutOff(0), until(4000)],
    [
      'majority-wins',
      'S0',
      'With the votes of itself and S1, S0 has a majority',
      started,
      cutOff(2),
      every(300, (i) => wins(0, 1, i + 1).slice(0, -1)),
    ],
    [
      'votes-are-requested',
      'S0',
      'it has not asked S1, which it can reach',
      started,
      cutOff(2),
      every(300, (i) => [
        ...stands(0, i + 1),
        ...asks(0, 2, i + 1).slice(0, 1),
        ...stands(1, i + 1),
        ...asks(1, 0, i + 1).slice(0, 1),
      ]),
    ],
    ['heartbeats-are-sent', 'S0', 'S0 leads term 1, but sends S1 nothing for 2.0 s', ...pair, until(2000)],
    [
      'heartbeats-hold-off-elections',
      'S1',
      'hearing at least every 100 ms',
      started,
      cutOff(2),
      every(100, (i) => {
        const [term, leader] = [1 + Math.floor(i / 5), Math.floor(i / 5) % 2];
        return [...(i % 5 ? [] : wins(leader, 1 - leader, term)), ...heartbeat(leader, term)];
      }),
    ],
    [
      'elections-end',
      'S0',
      'are both candidates in term',
      started,
      cutOff(2),
      every(300, (i) => {
        const [one, other] = [asks(0, 1, i + 1), asks(1, 0, i + 1)];
        return [
          ...stands(0, i + 1),
          ...stands(1, i + 1),
          one[0]!,
          other[0]!,
          ...one.slice(1),
          ...other.slice(1),
        ];
      }),
    ],
    [
      'snapshot-is-newer',
      'S1',
      'back to index 1 with a snapshot, and then goes on with index 3',
      elected,
      applies(1, 1, 'a'),
      applies(1, 2, 'b'),
      [{ kind: 'apply', node: 1, index: 1, snapshot: true }],
      applies(1, 3, 'c'),
    ],
  ])('is %s at %s: %s', (rule, server, says, ...steps) => {
    const { violation, ending } = verdictAfter(...steps, FAILS);
    expect([violation, ending?.cause]).toMatchObject([
      undefined,
      { rule, server, weight: 'note', says: expect.stringContaining(says) as string },
    ]);
  });

  it('names where the lock was taken, and the index and the servers that are stuck', () => {
    const end: Lines = [
      { kind: 'end', failed: true, unfinished: true, time: 9000, stuck: [stuck, { ...stuck, node: 0 }] },
    ];
    expect(verdictAfter(elected, copied, applies(1, 1, 'a'), end)).toMatchObject({
      outcome: 'unfinished',
      notes: [],
      ending: { cause: { source: 'raft.go:5', sourceKind: 'lock', index: 2, others: ['S0'] } },
    });
  });

  it('names the code that reads the replies, if any of them has changed something', () => {
    const first = beat({}, false);
    const read: Lines = [
      {
        kind: 'state',
        node: 0,
        set: { nextIndex: [3, 3, 3] },
        cause: (first[0] as { id: number }).id,
        source: 'raft.go:2',
      },
    ];
    const stalls = every(100, () => beat({}, false));
    expect(verdictAfter(...pair, first, read, stalls, FAILS).ending?.cause).toMatchObject({
      source: 'raft.go:2',
      sourceKind: 'unlock',
    });
    expect(verdictAfter(...pair, stalls, FAILS).ending?.cause?.sourceKind).toBe('reply');
  });

  it('is not looked for after a panic, and is only a note after a violation', () => {
    const stalls = [...pair, until(2000)];
    const panic = { node: 1, message: 'boom', stack: ['log.go:3', 'raft.go:7'] };
    expect(verdictAfter(...stalls, [{ kind: 'end', failed: true, panic }])).toMatchObject({
      panic: { says: 'S1 panics at log.go:3 (called from raft.go:7): boom' },
      ending: { cause: undefined },
    });
    expect(verdictAfter(...stalls, unsaved(0, { commitIndex: 1 }), FAILS)).toMatchObject({
      violation: { rule: 'commit-has-quorum' },
      notes: [{ rule: 'heartbeats-are-sent' }],
    });
  });

  it('does not count the time in which a machine stands still', () => {
    const steps = [1, 2].flatMap((second) => [until(second * 1000), beat(), beat(), beat()]);
    expect(verdictAfter(...pair, copied, ...steps, FAILS).ending?.cause).toBeUndefined();
  });
});

it.each([{}, { preVote: true, noop: true }, { snapshotEvery: 2 }])(
  'finds no lapse in a correct Raft with faults and %j',
  (options) => {
    const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, seed: 3, options }));
    const leader = () =>
      latest(run).world.nodes.find((node) => node.up && raft.facts.node(node, latest(run).world).leads)!.id;
    const works = (name: string) => {
      for (let i = 0; i < 4; i++) {
        advance(run, latest(run).world.now + 800);
        act(run, { kind: 'command', node: leader(), command: `${name}=${i}` });
      }
    };
    works('X');
    const first = leader();
    act(run, { kind: 'crash', node: first });
    works('Y');
    act(run, { kind: 'restart', node: first });
    act(run, {
      kind: 'cut',
      links: linksBetween(
        [first],
        ['S1', 'S2', 'S3'].filter((id) => id !== first),
      ),
    });
    works('Z');
    act(run, { kind: 'heal' });
    advance(run, latest(run).world.now + 2000);
    const { violation, notes, ending } = verdictAfter(
      [...exported('run', run.branch.moments)].slice(0, -1),
      FAILS,
    );
    expect([violation, ending!.cause]).toEqual([undefined, undefined]);
    expect(notes.map(({ rule }) => rule)).toEqual('noop' in options ? ['no-extra-entry'] : []);
  },
);

describe('a leader’s no-op', () => {
  const voted = [started, stands(0, 1), votes(1, 0, 1)];
  const leads = saved(0, { role: 'leader' });
  it.each([
    ['as it becomes leader', saved(0, { role: 'leader', log: [{ term: 1, command: 0 }] })],
    ['without a command', [...leads, ...saved(0, { log: [{ term: 1, command: null }] })]],
  ])('is noted in a failed test if it is appended %s', (how, lines) => {
    const { notes, ending } = verdictAfter(...voted, lines, appends(1, {}, []), FAILS);
    expect(notes.map(({ says }) => says)).toEqual([expect.stringContaining(`S0 appends entry 1 ${how}.`)]);
    expect(ending!.cause).toBeUndefined();
    expect(verdictAfter(...voted, lines, appends(1, {}, []), [{ kind: 'end', failed: false }]).notes).toEqual(
      [],
    );
  });

  it.each([a, { term: 1 }, { term: 1, x: 1, y: 2 }])(
    'is not confused with the client’s entry %o',
    (entry) => {
      expect(
        verdictAfter(...voted, leads, saved(0, { log: [entry] }), appends(1, {}, []), FAILS).notes,
      ).toEqual([]);
    },
  );
});

describe('a lock that is never released', () => {
  const leaked = { node: 1, time: 10, lock: 'mu', source: 'raft.go:5', doing: ENDED_WITH_LOCK };
  const breaksRule = unsaved(0, { commitIndex: 2 });
  const ends = (failed: boolean, ...threads: (typeof leaked)[]): Lines => [
    { kind: 'end', failed, time: 80_000, stuck: threads },
  ];

  it.each([
    ['after a violation', breaksRule, ends(true, leaked)],
    ['after a violation, while its holder sleeps', breaksRule, ends(true, stuck)],
    ['of a test that passes', [], ends(false, leaked)],
    ['although another thread was stuck first', [], ends(false, { ...stuck, node: 2, time: 5 }, leaked)],
  ])('is in the verdict %s', (_, before, end) => {
    const test = verdictAfter(elected, before, end);
    expect(test.violation !== undefined).toBe(before === breaksRule);
    expect(test).toMatchObject({ hang: { server: 'S1', source: 'raft.go:5' }, notes: [] });
    expect(verdictInWords({ tests: [test], mapping: [], notes: [] })).toContain('S1 hangs with a lock held.');
  });

  it('is not repeated if it is the likely cause', () => {
    const { hang, ending } = verdictAfter(elected, ends(true, leaked));
    expect([hang, ending!.cause!.rule]).toEqual([undefined, 'lock-is-released']);
  });

  it('is only a note if the test passes and its holder may still go on', () => {
    expect(verdictAfter(elected, ends(false, stuck))).toMatchObject({
      hang: undefined,
      notes: [{ rule: 'lock-is-released' }],
    });
  });
});
