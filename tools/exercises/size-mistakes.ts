/** Wrong rules that behave correctly while logs are short and terms or ballots are low. */
import { type Mistake, mistakesAt, type Replacement } from './mistake.ts';

const BACK_OFF = 's.nextIndex[from] = Math.max(s.nextIndex[from] - 1, s.matchIndex[from] + 1);';
const ENTRIES = 's.log.slice(prevLogIndex)';
const SCAN = 'index = s.commitIndex + 1; index <= s.log.length; index++';
const COPIES = 'copies > node.clusterSize / 2';
const IS_NEW = 'seq > (s.sessions[client]?.seq ?? 0)';

/** A correct leader that sends limited batches, and starts from the first entry after a refusal. */
export const batchesOf = (size: number): readonly Replacement[] => [
  [ENTRIES, `s.log.slice(prevLogIndex, prevLogIndex + ${size})`],
  [BACK_OFF, 's.nextIndex[from] = s.matchIndex[from] + 1;'],
];

export const raftSizeMistakes: readonly Mistake[] = [
  mistakesAt(1)('terms-as-text', 'term-grows', ['term <= s.currentTerm', '`${term}` <= `${s.currentTerm}`']),
  mistakesAt(1)('term-in-a-byte', 'term-grows', [
    's.currentTerm += 1;',
    's.currentTerm = (s.currentTerm + 1) & 255;',
  ]),
  mistakesAt(2)('old-leader-as-text', 'refuses-old-leader', [
    'request.term < s.currentTerm',
    '`${request.term}` < `${s.currentTerm}`',
  ]),
  mistakesAt(3)('sends-only-the-latest', 'follower-copies-leader', [ENTRIES, `${ENTRIES}.slice(-64)`]),
  mistakesAt(4)('limited-back-off', 'longer-log', [
    BACK_OFF,
    's.nextIndex[from] = Math.max(s.nextIndex[from] - 1, s.matchIndex[from] + 1, s.log.length - 64);',
  ]),
  ...[64, 100, 256].map((size) =>
    mistakesAt(5)(`commit-past-batch-of-${size}`, 'commit-is-known', ...batchesOf(size), [
      'Math.min(request.leaderCommit, index)',
      'Math.min(request.leaderCommit, s.log.length)',
    ]),
  ),
  mistakesAt(5)('commit-beyond-log', 'RUNS', ...batchesOf(100), [
    'Math.min(request.leaderCommit, index)',
    'request.leaderCommit',
  ]),
  mistakesAt(5)('indexes-sorted-as-text', 'commit-has-quorum', [
    COPIES,
    'index <= [s.log.length, ...Object.values(s.matchIndex)].sort()[(node.clusterSize - 1) >> 1]',
  ]),
  mistakesAt(5)('limited-scan', 'figure-8', [
    SCAN,
    'index = s.commitIndex + 1, end = Math.min(s.log.length, index + 64); index <= end; index++',
  ]),
  mistakesAt(5)('logs-compared-as-arrays', 'vote-is-for-current-log', [
    '&& isUpToDate',
    '&& [request.lastLogTerm, request.lastLogIndex] >= [lastTerm, s.log.length]',
  ]),
  mistakesAt(6)('saves-only-short-logs', 'entries-are-saved', [
    "node.persist('currentTerm', 'votedFor', 'log');",
    "node.persist('currentTerm', 'votedFor');\n  if (node.state.log.length <= 64) node.persist('log');",
  ]),
  mistakesAt(7)('numbers-as-text', 'retry', [IS_NEW, '`${seq}` > `${s.sessions[client]?.seq ?? 0}`']),
  mistakesAt(7)('limited-sessions', 'APPLY', [
    'const { client, seq } = command;',
    'const { client, seq } = command;\n  for (const old of Object.keys(s.sessions).slice(0, -64)) delete s.sessions[old];',
  ]),
];

export const paxosSizeMistakes: readonly Mistake[] = [
  mistakesAt(2)('prepare-as-text', 'late-accept', [
    'prepare.ballot < s.promised',
    '`${prepare.ballot}` < `${s.promised}`',
  ]),
  mistakesAt(2)('reports-as-text', 'AGREE', [
    'report.acceptedBallot > highest.acceptedBallot',
    '`${report.acceptedBallot}` > `${highest.acceptedBallot}`',
  ]),
  mistakesAt(2)('round-in-a-byte', 'late-accept', ['10 * round', '10 * (round & 255)']),
  mistakesAt(3)('gives-up', 'retries', [
    'onRetryTimeout(node) {\n  startBallot(node);',
    'onRetryTimeout(node) {\n  if (node.state.ballot < 2000) startBallot(node);',
  ]),
];
