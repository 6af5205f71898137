import { describe, expect, it } from 'vitest';
import { lessonsOnFile } from '../../../../tools/course/lessons-on-file.ts';
import { recordingText, verdictOnText } from '../../../../tools/recordings/text.ts';
import type { OwnFields, RecordingLine } from '../format.ts';
import { CHECK_IDS, checkOf, FIGURE_8 } from './checks.ts';

type Lines = readonly RecordingLine[];

const FRESH = {
  currentTerm: 0,
  votedFor: null,
  role: 'follower',
  log: [],
  commitIndex: 0,
  lastIncludedIndex: 0,
  matchIndex: [0, 0, 0],
};
const [a, b] = ['a', 'b'].map((command) => ({ term: 1, command }));
let ids = 0;

const unsaved = (node: number, set: OwnFields): Lines => [{ kind: 'state', node, set }];
const saved = (node: number, set: OwnFields): Lines => [{ kind: 'save', node, set }, ...unsaved(node, set)];
const applies = (node: number, index: number, command: string): Lines => [
  { kind: 'apply', node, index, command },
];

function call(
  from: number,
  to: number,
  type: string,
  body: OwnFields,
  handler: Lines,
  reply: OwnFields,
): Lines {
  const id = ++ids;
  return [
    { kind: 'send', id, from, to, type, body },
    { kind: 'deliver', id },
    ...handler,
    { kind: 'reply', id, body: reply },
    { kind: 'return', id },
  ];
}

const stands = (node: number, currentTerm: number) =>
  saved(node, { currentTerm, votedFor: node, role: 'candidate' });
const votes = (
  voter: number,
  candidate: number,
  term: number,
  handler = saved(voter, { currentTerm: term, votedFor: candidate }),
  more = {},
) =>
  call(candidate, voter, 'RequestVote', { term, lastLogIndex: 0, lastLogTerm: 0, ...more }, handler, {
    voteGranted: true,
  });
const appends = (to: number, body: OwnFields, handler: Lines, success = true) =>
  call(
    0,
    to,
    'AppendEntries',
    { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, ...body },
    handler,
    { success },
  );

/** S0 leads term 1 with S1's vote, and only S0 has the entries a and b. */
function after(...steps: readonly Lines[]) {
  const start = [0, 1, 2].flatMap((node): Lines => [
    { kind: 'start', node, servers: 3, time: 0 },
    ...unsaved(node, FRESH),
  ]);
  const election = [
    stands(0, 1),
    votes(1, 0, 1),
    saved(0, { role: 'leader', log: [a, b] }),
    appends(1, {}, []),
  ];
  return verdictOnText(recordingText([start, ...election, ...steps].flat())).tests[0]!;
}

const copied = appends(1, { entries: [a, b] }, saved(1, { log: [a, b] }));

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
  ['S1 applies index 1 after index 1.', applies(1, 1, 'a'), applies(1, 1, 'a')],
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
  ['a no-op that nobody applies', applies(1, 1, 'a'), applies(1, 3, 'c')],
])('accepts %s', (_, ...steps) => {
  const { violation, notes } = after(...steps);
  expect([violation, ...notes]).toEqual([undefined]);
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

it('doubts its own reading of a log that a snapshot seems to change', () => {
  const commits = unsaved(0, { commitIndex: 2 });
  const { violation, notChecked } = after(copied, commits, saved(0, { lastIncludedIndex: 1, log: [{}, b] }));
  expect(violation).toBeUndefined();
  expect(notChecked[0]?.why).toBe('log holds other entries after a snapshot than before it');
});

it('says that it could not check a reply after a save of unknown content', () => {
  const { notChecked } = after(
    appends(1, { entries: [a] }, [...unsaved(1, { log: [a] }), { kind: 'save', node: 1 }]),
  );
  expect(notChecked.map(({ rule }) => rule)).toEqual(['vote-is-saved', 'entries-are-saved']);
});

describe('a test that fails without a violation', () => {
  it('gets the facts of its last seconds', () => {
    const rejected = [2, 2, 1].map((prevLogIndex) => appends(1, { prevLogIndex, prevLogTerm: 1 }, [], false));
    const { ending } = after(...rejected, appends(2, {}, []).slice(0, 2), [
      { kind: 'link', from: 2, to: 0, up: false },
      { kind: 'crash', node: 0, time: 3999 },
      { kind: 'end', failed: true, time: 4000 },
    ]);
    expect(ending).toEqual({
      seconds: 4,
      facts: [
        'S0 led term 1.',
        'S0 started 1 election.',
        'S1 rejected 3 of 4 AppendEntries requests from S0, first at prevLogIndex 2 and last at 1.',
        'The servers sent 6 requests, and gave up on 0.',
        'S0 ended as a leader in term 1, with 2 entries, commitIndex 0 and nothing applied.',
        'S1 ended as a follower in term 1, with 0 entries, commitIndex 0 and nothing applied.',
        'S2 ended as a follower in term 0, with 0 entries, commitIndex 0 and nothing applied. It could not reach S0. Its AppendEntries handler from 0.000 s never returned.',
      ],
    });
  });

  it('does not deny elections whose requests it cannot recognize', () => {
    const text = recordingText([
      { kind: 'start', node: 0, servers: 2 },
      ...call(0, 1, 'Campaign', {}, [], {}).slice(0, 1),
    ]);
    expect(verdictOnText(text).tests[0]!.ending?.facts[1]).toBe('No request was recognized as RequestVote.');
  });

  it('leaves out what happened earlier', () => {
    expect(after([{ kind: 'end', failed: true, time: 20_000 }]).ending?.facts[0]).toBe(
      'No server sent AppendEntries as leader.',
    );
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
