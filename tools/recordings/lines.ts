/** Builds short recordings of three servers by hand. */
import type { OwnFields, RecordingLine } from '../../src/features/recorder/logic/format.ts';
import type { RecordedTestVerdict } from '../../src/features/recorder/logic/verdict.ts';
import { recordingText, verdictOnText } from './text.ts';

export type Lines = readonly RecordingLine[];

const FRESH = {
  currentTerm: 0,
  votedFor: null,
  role: 'follower',
  log: [],
  commitIndex: 0,
  lastIncludedIndex: 0,
  matchIndex: [0, 0, 0],
};
export const [a, b] = [
  { term: 1, command: 'a' },
  { term: 1, command: 'b' },
];
let ids = 0;

export const unsaved = (node: number, set: OwnFields): Lines => [{ kind: 'state', node, set }];
export const saved = (node: number, set: OwnFields): Lines => [
  { kind: 'save', node, set },
  ...unsaved(node, set),
];
export const applies = (node: number, index: number, command: string): Lines => [
  { kind: 'apply', node, index, command },
];

export function call(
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

export const stands = (node: number, currentTerm: number): Lines =>
  saved(node, { currentTerm, votedFor: node, role: 'candidate' });
export const votes = (
  voter: number,
  candidate: number,
  term: number,
  handler = saved(voter, { currentTerm: term, votedFor: candidate }),
  more = {},
): Lines =>
  call(candidate, voter, 'RequestVote', { term, lastLogIndex: 0, lastLogTerm: 0, ...more }, handler, {
    voteGranted: true,
  });
export const appends = (to: number, body: OwnFields, handler: Lines, success = true): Lines =>
  call(
    0,
    to,
    'AppendEntries',
    { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, ...body },
    handler,
    { success },
  );

export const started = [0, 1, 2].flatMap((node): Lines => [
  { kind: 'start', node, servers: 3, time: 0 },
  ...unsaved(node, FRESH),
]);

/** Lets time pass, since a line without a time has that of the one before it. */
export const until = (time: number): Lines => [{ kind: 'link', from: 0, to: 0, up: true, time }];

export const verdictAfter = (...steps: readonly Lines[]): RecordedTestVerdict =>
  verdictOnText(recordingText(steps.flat())).tests[0]!;

/** S0 leads term 1 with S1's vote, and only S0 has the entries a and b. */
export const elected: Lines = [
  started,
  stands(0, 1),
  votes(1, 0, 1),
  saved(0, { role: 'leader', log: [a, b] }),
  appends(1, {}, []),
].flat();

/** The test passes, unless a step ends it otherwise. */
export const after = (...steps: readonly Lines[]): RecordedTestVerdict =>
  verdictAfter(elected, ...steps, [{ kind: 'end', failed: false }]);

export const copied = appends(1, { entries: [a, b] }, saved(1, { log: [a, b] }));
