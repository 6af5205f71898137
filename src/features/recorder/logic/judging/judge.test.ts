import { describe, expect, it } from 'vitest';
import { lessonsOnFile } from '../../../../../tools/course/lessons-on-file.ts';
import {
  a,
  after,
  appends,
  applies,
  b,
  call,
  copied,
  type Lines,
  saved,
  stands,
  started,
  unsaved,
  until,
  verdictAfter,
  votes,
} from '../../../../../tools/recordings/lines.ts';
import { recordingText, verdictOnText } from '../../../../../tools/recordings/text.ts';
import { CHECK_IDS, checkOf } from './checks.ts';
import { FIGURE_8 } from './lessons.ts';

const refuses = (voter: number, candidate: number, term: number, handler: Lines = []) =>
  call(candidate, voter, 'RequestVote', { term, lastLogIndex: 0, lastLogTerm: 0 }, handler, {
    voteGranted: false,
  });

it.each<[string, ...Lines[]]>([
  ['S1 goes back from term 1 to term 0.', saved(1, { currentTerm: 0 })],
  ['S1 votes for S2 in term 1, although it has already voted for S0.', stands(2, 1), votes(1, 2, 1)],
  [
    'S1 votes for S2 in term 2 without saving the term.',
    stands(2, 2),
    votes(1, 2, 2, unsaved(1, { currentTerm: 2, votedFor: 2 })),
  ],
  [
    'S2 leads term 3 without a majority',
    stands(2, 2),
    votes(1, 2, 2),
    stands(2, 3),
    unsaved(2, { role: 'leader' }),
  ],
  [
    'S0 sends AppendEntries in term 2, which it has not won.',
    saved(0, { currentTerm: 2, role: 'follower' }),
    appends(1, { term: 2 }, [], false),
  ],
  [
    'S1 acknowledges the log through index 1 without saving entry 1.',
    appends(1, { entries: [a] }, unsaved(1, { log: [a] })),
  ],
  ['S0 takes S1’s log to match through index 2', unsaved(0, { matchIndex: [0, 2, 0] })],
  ['S0 commits entry 1 without a majority', unsaved(0, { commitIndex: 1 })],
  ['S1 applies “b” at index 1, where S0 applied “a”.', applies(0, 1, 'a'), applies(1, 1, 'b')],
  [
    'S1 applies index 3 without having applied index 2.',
    applies(1, 1, 'a'),
    applies(1, 3, 'c'),
    applies(1, 2, 'b'),
  ],
  ['S1 applies index 1 a second time.', applies(1, 1, 'a'), applies(1, 1, 'a')],
  [
    'S0 sends S1 its entry 2 as entry 1, with prevLogIndex 0. As a result, S1 stores',
    appends(1, { entries: [b] }, saved(1, { log: [b] })),
  ],
  [
    'S0 tells S1 that entry 3 is committed, but it is not. As a result',
    unsaved(0, { log: [a, b, { term: 1, command: 'c' }] }),
    appends(
      1,
      { entries: [a, b, { term: 1, command: 'c' }], leaderCommit: 3 },
      saved(1, { log: [a, b, { term: 1, command: 'c' }], commitIndex: 3 }),
    ),
  ],
  [
    'S2 asks for votes with index 4 and term 1 as its last entry, but its log is empty. As a result, S1 votes',
    copied,
    stands(2, 2),
    votes(1, 2, 2, undefined, { lastLogIndex: 4, lastLogTerm: 1 }),
  ],
  ['S1 votes for S2 in term 2, although S2’s log', copied, stands(2, 2), votes(1, 2, 2)],
  [
    'S2 again answers S0’s AppendEntries of term 1, but stays in term 0.',
    ...[1, 2, 3].map(() => appends(2, {}, [], false)),
  ],
])('finds the violation “%s”', (says, ...steps) => {
  expect(after(...steps).violation?.says).toContain(says);
});

it.each<[string, ...Lines[]]>([
  ['S1 forgets that it voted for S0', saved(1, { votedFor: null })],
  [
    'S1 votes for S2 in term 2, although it has already voted for itself.',
    stands(1, 2),
    stands(2, 2),
    votes(1, 2, 2),
  ],
  ['S2 asks for votes with index 4', stands(2, 2), votes(1, 2, 2, undefined, { lastLogIndex: 4 })],
  ['its entry 2 has term 7', appends(1, { prevLogIndex: 2, prevLogTerm: 7 }, [])],
  [
    'S1 acknowledges S0’s log through index 2, but it has no entry 1.',
    appends(1, { prevLogIndex: 2, prevLogTerm: 1 }, []),
  ],
  [
    'S1 applies index 1 a second time.',
    applies(1, 1, 'a'),
    [{ kind: 'apply', node: 1, index: 7, snapshot: true }],
    applies(1, 1, 'a'),
  ],
  ['S0 sends S1 its entry 2 as entry 1', appends(1, { entries: [b] }, [], false)],
  [
    'S1 answers S2’s RequestVote of term 2, but stays in term 1. This happens 2 times',
    until(5000),
    stands(2, 2),
    refuses(1, 2, 2),
    refuses(1, 2, 2),
  ],
  [
    'S1 refuses S2 its vote in term 2, although it has not voted',
    until(5000),
    stands(2, 2),
    refuses(1, 2, 2, saved(1, { currentTerm: 2, votedFor: null })),
  ],
  [
    'S1 refuses its vote, because S0 names index 0 and term 0 as its last entry',
    copied,
    stands(0, 2),
    refuses(1, 0, 2, saved(1, { currentTerm: 2, votedFor: null })),
  ],
])('only notes “%s”', (says, ...steps) => {
  const { violation, notes } = after(...steps);
  expect(violation).toBeUndefined();
  expect(notes.map((note) => note.says)).toEqual([expect.stringContaining(says)]);
});

it.each<[string, ...Lines[]]>([
  [
    'a term that grows between a handler’s change and its reply',
    appends(1, { entries: [a] }, [...saved(1, { log: [a] }), ...stands(1, 2)]),
  ],
  [
    'a reply that leaves before its change has ended',
    appends(1, { entries: [a] }, saved(1, { log: [a] }).slice(0, 1)),
    unsaved(1, {}),
  ],
  ['a vote request that is built after its sender has voted for another', votes(2, 1, 1).slice(0, 1)],
  ['a pre-vote', votes(1, 2, 1, [], { preVote: true })],
  [
    'a role that changes after the term',
    saved(0, { currentTerm: 2 }),
    saved(0, { role: 'follower', votedFor: null }),
  ],
  [
    'a commit that a former leader notices late',
    copied,
    saved(0, { currentTerm: 2, role: 'follower' }),
    unsaved(0, { commitIndex: 2 }),
  ],
  ['the threads of a crashed server', [{ kind: 'crash', node: 1 }], saved(1, { currentTerm: 0 })],
  [
    'a save whose content is unknown',
    appends(1, { entries: [a] }, [...unsaved(1, { log: [a] }), { kind: 'save', node: 1 }]),
  ],
  [
    'a snapshot that the service declines',
    applies(1, 1, 'a'),
    [{ kind: 'apply', node: 1, index: 9, snapshot: true }],
    applies(1, 2, 'b'),
  ],
  ['a sticky server that ignores a candidate', stands(2, 2), refuses(1, 2, 2), refuses(1, 2, 2)],
  [
    'a sticky server that adopts the term and refuses',
    stands(2, 2),
    refuses(1, 2, 2, saved(1, { currentTerm: 2, votedFor: null })),
  ],
  [
    'a refusal of an outdated log',
    copied,
    until(5000),
    stands(2, 2),
    refuses(1, 2, 2, saved(1, { currentTerm: 2, votedFor: null })),
  ],
  ['a refusal by another candidate', until(5000), stands(1, 2), stands(2, 2), refuses(1, 2, 2)],
  [
    'a term that another thread adopts after the reply',
    appends(2, {}, [], false),
    appends(2, {}, [], false),
    saved(2, { currentTerm: 1 }),
  ],
  ['a no-op that nobody applies', applies(1, 1, 'a'), applies(1, 3, 'c')],
])('accepts %s', (_, ...steps) => {
  const { violation, notes } = after(...steps);
  expect([violation, ...notes]).toEqual([undefined]);
});

it('finds a refusal that no leader can excuse, but not while a vote is under way', () => {
  const both = [started, stands(0, 1), stands(2, 1)];
  expect(verdictAfter(...both, refuses(1, 0, 1, saved(1, { currentTerm: 1 }))).violation?.says).toBe(
    'S1 refuses S0 its vote in term 1, although it has not voted in that term and both logs are empty.',
  );
  expect(verdictAfter(...both, votes(1, 2, 1).slice(0, -2), refuses(1, 0, 1)).violation).toBeUndefined();
});

it('cites the late vote that a candidate has counted', () => {
  const vote = votes(1, 2, 2);
  const { violation } = after(
    stands(2, 2),
    vote.slice(0, -1),
    stands(2, 3),
    vote.slice(-1),
    unsaved(2, { role: 'leader' }),
  );
  expect(violation?.evidence.map(({ says }) => says)).toEqual([
    'S2 moves to term 3.',
    'S2 receives S1’s vote for term 2.',
  ]);
});

it('says that it could not check a reply after a save of unknown content', () => {
  const { notChecked } = after(
    appends(1, { entries: [a] }, [...unsaved(1, { log: [a] }), { kind: 'save', node: 1 }]),
  );
  expect(notChecked.map(({ rule }) => rule)).toEqual(['vote-is-saved', 'entries-are-saved']);
});

describe('a test that fails without a violation', () => {
  it('gets the state that it left, without the shutdown', () => {
    const { ending } = after([{ kind: 'link', from: 2, to: 0, up: false }], appends(1, {}, []), [
      { kind: 'crash', node: 0, time: 999 },
      { kind: 'end', failed: true, time: 1000 },
    ]);
    expect(ending).toEqual({
      cause: undefined,
      seconds: 2,
      facts: [
        'S0 led term 1.',
        'S0 ended as a leader in term 1, with 2 entries, commitIndex 0 and nothing applied.',
        'S1 ended as a follower in term 1, with 0 entries, commitIndex 0 and nothing applied.',
        'S2 ended as a follower in term 0, with 0 entries, commitIndex 0 and nothing applied. It could not reach S0.',
      ],
    });
  });

  it('says so if nobody wins', () => {
    const { ending } = verdictAfter(started, stands(0, 1), stands(1, 1), refuses(1, 0, 1), refuses(0, 1, 1));
    expect(ending?.facts[0]).toBe('No leader came of 2 elections.');
  });

  it('does not deny elections whose requests it cannot recognize', () => {
    const text = recordingText([
      { kind: 'start', node: 0, servers: 2 },
      ...call(0, 1, 'Campaign', {}, [], {}).slice(0, 1),
    ]);
    expect(verdictOnText(text).tests[0]!.ending?.facts[0]).toBe(
      'No request was recognized as AppendEntries.',
    );
  });

  it('leaves out what happened earlier', () => {
    expect(after([{ kind: 'end', failed: true, time: 20_000 }]).ending?.facts.slice(0, 2)).toEqual([
      'No server answered a request or changed its state for 20.0 s.',
      'No server sent AppendEntries, and none started an election.',
    ]);
  });
});

it('links each rule to a step of a lesson', () => {
  const links = [FIGURE_8, ...CHECK_IDS.map((id) => checkOf(id).lesson)];
  const lessons = lessonsOnFile().flatMap(({ id, read }) =>
    links.some((link) => link.id === id) ? [read()] : [],
  );
  expect(
    lessons.flatMap(({ id, title, steps }) => steps.map((step) => ({ id, title, step: step.id }))),
  ).toEqual(expect.arrayContaining(links));
});
