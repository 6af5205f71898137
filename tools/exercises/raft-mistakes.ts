/** Wrong Rafts, by the stage in which a student would write them. */
import { type Mistake, mistakesAt, type Replacement } from './mistake.ts';

const [elections, heartbeats, replication, repair, commitment, crashes, clients] = [
  mistakesAt(1),
  mistakesAt(2),
  mistakesAt(3),
  mistakesAt(4),
  mistakesAt(5),
  mistakesAt(6),
  mistakesAt(7),
];

const MAJORITY = 's.votes.size > node.clusterSize / 2';
const STALE_CHECK = 'if (request.term < s.currentTerm) return node.send(from, reply);';
const FOLLOW = "becomeFollower(node);\n  node.setTimer('election');";
const CONSISTENCY_CHECK = 'termAt(s, request.prevLogIndex) !== request.prevLogTerm';
const FIRST_INDEX = 'let index = request.prevLogIndex;';
const BACK_OFF = 's.nextIndex[from] = Math.max(s.nextIndex[from] - 1, s.matchIndex[from] + 1);';
const UP_TO_DATE = `request.lastLogTerm > lastTerm ||
    (request.lastLogTerm === lastTerm && request.lastLogIndex >= s.log.length)`;
const APPLY = 'node.apply(s.log[s.lastApplied - 1].command);';
const APPEND = 's.log.push({ term: s.currentTerm, command });';
const STORE = 's.log.push(entry);\n  }';
const DURABLE = "'currentTerm', 'votedFor', 'log'";
const IS_NEW = 'seq > (s.sessions[client]?.seq ?? 0)';
const REPLY = "if (s.role === 'leader' && seq === s.sessions[client].seq) {";

const unsaved = (change: string, indent = '  '): Replacement => [`${change}\n${indent}save(node);`, change];

const savedIf = (condition: string): readonly Replacement[] => [
  [FIRST_INDEX, `${FIRST_INDEX}\n  const { length } = s.log;`],
  [`${STORE}\n  save(node);`, `${STORE}\n  if (${condition}) save(node);`],
];

export const raftMistakes: readonly Mistake[] = [
  elections(
    'vote-counted-twice',
    'leader-has-quorum',
    ['s.votes = new Set([node.id]);', 's.votes = [node.id];'],
    ['s.votes.add(from)', 's.votes.push(from)'],
    ['s.votes.size', 's.votes.length'],
  ),
  elections('old-vote-counted', 'leader-has-quorum', [' || reply.term !== s.currentTerm', '']),
  elections('candidate-no-timer', 'needs-majority', [
    "another election.\n  node.setTimer('election');",
    'another election.',
  ]),
  elections('vote-not-recorded', 'LEADER', ['s.votedFor = from;', '']),
  elections('own-vote-not-recorded', 'LEADER', ['s.votedFor = node.id;', 's.votedFor = null;']),
  elections('own-vote-not-counted', 'elects-again', ['new Set([node.id])', 'new Set()']),
  elections('half-is-enough', 'leader-has-quorum', [
    MAJORITY,
    's.votes.size >= Math.floor(node.clusterSize / 2)',
  ]),
  elections('refusal-counted', 'leader-has-quorum', ['if (reply.voteGranted) s.votes.add', 's.votes.add']),
  elections('votes-not-reset', 'leader-has-quorum', [
    's.votes = new Set([node.id]);',
    's.votes.add(node.id);',
  ]),
  elections('vote-kept-in-new-term', 'elects-again', ['  s.votedFor = null;\n', '']),
  elections('equal-term-clears-vote', 'elects', ['term <= s.currentTerm', 'term < s.currentTerm']),
  elections('any-term-adopted', 'term-grows', ['term <= s.currentTerm', 'term === s.currentTerm']),
  elections('leader-never-steps-down', 'late-votes', ['  becomeFollower(node);\n', '']),
  elections('fixed-timeout', 'elects', ['{ min: 150, max: 300 }', '200']),

  heartbeats('one-heartbeat', 'stays', ["  node.setTimer('heartbeat');\n", '']),
  heartbeats('heartbeat-clears-vote', 'vote-is-kept', [FOLLOW, `${FOLLOW}\n  s.votedFor = null;`]),
  heartbeats('heartbeat-leaves-timer', 'stays', [FOLLOW, 'becomeFollower(node);']),
  heartbeats('heartbeat-stops-timer', 'steps-down', [
    FOLLOW,
    "becomeFollower(node);\n  node.clearTimer('election');",
  ]),
  heartbeats('candidate-ignores-heartbeat', 'loser-follows', [FOLLOW, "node.setTimer('election');"]),
  heartbeats('deposed-keeps-beating', 'steps-down', ["node.clearTimer('heartbeat');", '']),
  heartbeats('deposed-no-timer', 'refuses-old-leader', [
    "('heartbeat');\n    node.setTimer('election');",
    "('heartbeat');",
  ]),
  heartbeats('leader-times-out', 'stays', ["node.clearTimer('election');", '']),
  heartbeats('slow-heartbeat', 'stays', ['heartbeat: 50', 'heartbeat: 200']),
  heartbeats('old-leader-followed', 'refuses-old-leader', [STALE_CHECK, '']),
  heartbeats('term-of-refusal-ignored', 'refuses-old-leader', [
    'onAppendEntriesReply(node, from, reply) {\n  updateTerm(node, reply.term);',
    'onAppendEntriesReply(node, from, reply) {',
  ]),

  replication('always-truncate', 'only-conflicts-are-deleted', [
    FIRST_INDEX,
    `${FIRST_INDEX}\n  s.log.length = index;`,
  ]),
  replication('appends-blindly', 'follower-copies-leader', [
    'if (index > s.log.length) s.log.push',
    's.log.push',
  ]),
  replication('follower-takes-command', 'RUNS', ["  if (s.role !== 'leader') return;\n", '']),
  replication('reply-acknowledges-everything', 'follower-copies-leader', [
    'Math.max(s.matchIndex[from], reply.matchIndex)',
    's.log.length',
  ]),
  replication('reply-counts-one-entry', 'follower-copies-leader', [
    'Math.max(s.matchIndex[from], reply.matchIndex)',
    'Math.min(s.matchIndex[from] + 1, s.log.length)',
  ]),
  replication('sent-only-once', 'follower-copies-leader', [
    '    entries: s.log.slice(prevLogIndex),\n  });',
    '    entries: s.log.slice(prevLogIndex),\n  });\n  s.nextIndex[peer] = s.log.length + 1;',
  ]),
  replication('slice-off-by-one', 'replicates', [
    's.log.slice(prevLogIndex)',
    's.log.slice(s.nextIndex[peer])',
  ]),
  replication('bare-command-in-log', 'RUNS', [APPEND, 's.log.push(command);']),

  repair('heartbeat-unchecked', 'fills-gap', [
    CONSISTENCY_CHECK,
    `request.entries.length > 0 && ${CONSISTENCY_CHECK}`,
  ]),
  repair('no-backoff', 'fills-gap', [`${BACK_OFF}\n    return sendAppendEntries(node, from);`, 'return;']),
  repair('only-length-checked', 'replaces', [CONSISTENCY_CHECK, 'request.prevLogIndex > s.log.length']),
  repair('conflict-kept', 'replaces', ['s.log.length = index - 1;', '']),
  repair('conflict-overwritten-in-place', 'follower-copies-leader', [
    's.log.length = index - 1;',
    's.log[index - 1] = entry;',
  ]),
  repair('cut-one-too-late', 'follower-copies-leader', [
    's.log.length = index - 1;',
    's.log.length = index;',
  ]),
  repair('next-index-below-one', 'RUNS', [BACK_OFF, 's.nextIndex[from] -= 1;']),
  repair('entries-get-new-term', 'follower-copies-leader', [
    's.log.push(entry)',
    's.log.push({ ...entry, term: request.term })',
  ]),
  repair('match-index-starts-full', 'fills-gap', [
    's.matchIndex[peer] = 0;',
    's.matchIndex[peer] = s.log.length;',
  ]),
  repair('match-is-log-length', 'longer-log', ['matchIndex: index', 'matchIndex: s.log.length']),

  commitment('no-election-restriction', 'vote-is-for-current-log', [' && isUpToDate', '']),
  commitment('longer-log-wins', 'vote-is-for-current-log', [
    UP_TO_DATE,
    'request.lastLogIndex >= s.log.length',
  ]),
  commitment('only-last-term-compared', 'vote-is-for-current-log', [
    UP_TO_DATE,
    'request.lastLogTerm >= lastTerm',
  ]),
  commitment('term-or-length', 'vote-is-for-current-log', [
    UP_TO_DATE,
    'request.lastLogTerm > lastTerm || request.lastLogIndex >= s.log.length',
  ]),
  commitment('term-and-length', 'later-term-wins', [
    UP_TO_DATE,
    'request.lastLogTerm >= lastTerm && request.lastLogIndex >= s.log.length',
  ]),
  commitment('figure-8', 'commit-has-quorum', [' && termAt(s, index) === s.currentTerm', '']),
  commitment('old-reply-used', 'match-was-acknowledged', [
    "s.role !== 'leader' || reply.term !== s.currentTerm",
    "s.role !== 'leader'",
  ]),
  commitment('match-index-not-reset', 'match-was-acknowledged', [
    's.matchIndex[peer] = 0;',
    's.matchIndex[peer] ??= 0;',
  ]),
  // Only a leader that sends a limited batch can leave unchecked entries below its commitIndex.
  commitment(
    'commit-to-log-end',
    'commit-is-known',
    ['Math.min(request.leaderCommit, index)', 'Math.min(request.leaderCommit, s.log.length)'],
    ['s.log.slice(prevLogIndex)', 's.log.slice(prevLogIndex, prevLogIndex + 1)'],
    [BACK_OFF, 's.nextIndex[from] = s.matchIndex[from] + 1;'],
  ),
  commitment(
    'commit-past-batch',
    'commit-is-known',
    ['Math.min(request.leaderCommit, index)', 'Math.min(request.leaderCommit, s.log.length)'],
    ['s.log.slice(prevLogIndex)', 's.log.slice(prevLogIndex, prevLogIndex + 10)'],
    [BACK_OFF, 's.nextIndex[from] = s.matchIndex[from] + 1;'],
  ),
  commitment('commit-before-check', 'commit-is-known', [
    FOLLOW,
    `${FOLLOW}\n  s.commitIndex = Math.max(s.commitIndex, Math.min(request.leaderCommit, s.log.length));`,
  ]),
  commitment('leader-not-counted', 'bare-majority', ['copies = 1 + ', 'copies = ']),
  commitment('one-copy-is-enough', 'commit-has-quorum', ['copies > node.clusterSize / 2', 'copies > 1']),
  commitment('follower-never-applies', 'applies', ['index));\n  applyCommitted(node);', 'index));']),
  commitment('applies-whole-log', 'APPLY', ['s.lastApplied < s.commitIndex', 's.lastApplied < s.log.length']),
  commitment('applies-next-entry', 'RUNS', [APPLY, 'node.apply(s.log[s.lastApplied].command);']),
  commitment('applies-only-last', 'APPLY', ['s.lastApplied += 1;', 's.lastApplied = s.commitIndex;']),

  crashes('vote-not-saved', 'vote-is-saved', [DURABLE, "'currentTerm', 'log'"]),
  crashes('log-not-saved', 'entries-are-saved', [DURABLE, "'currentTerm', 'votedFor'"]),
  crashes('term-not-saved', 'vote-is-saved', [DURABLE, "'votedFor', 'log'"]),
  crashes('last-applied-saved', 'APPLY', [DURABLE, `${DURABLE}, 'commitIndex', 'lastApplied'`]),
  crashes('granted-vote-not-saved', 'vote-is-saved', unsaved('s.votedFor = from;', '    ')),
  crashes('own-vote-not-saved', 'vote-is-saved', unsaved('new Set([node.id]);')),
  crashes('leader-entry-not-saved', 'commit-has-quorum', unsaved(APPEND)),
  crashes('follower-entries-not-saved', 'entries-are-saved', unsaved(STORE)),
  crashes('saved-if-length-changed', 'entries-are-saved', ...savedIf('s.log.length !== length')),
  crashes(
    'shorter-log-not-saved',
    'entries-are-saved',
    ...savedIf('s.log.length >= length && request.entries.length > 0'),
  ),
  crashes(
    'vote-saved-with-new-term',
    'vote-is-saved',
    [
      'onRequestVote(node, from, request) {',
      'onRequestVote(node, from, request) {\n  const isNew = request.term > node.state.currentTerm;',
    ],
    ['s.votedFor = from;\n    save(node);', 's.votedFor = from;\n    if (isNew) save(node);'],
  ),
  crashes('leaders-term-not-saved', 'entries-are-saved', unsaved('s.votedFor = null;'), [
    `${STORE}\n  save(node);`,
    `${STORE}\n  node.persist('log');`,
  ]),
  crashes('saved-before-change', 'commit-has-quorum', [
    `${APPEND}\n  save(node);`,
    `save(node);\n  ${APPEND}`,
  ]),

  clients('retry-applied-again', 'APPLY', [IS_NEW, 'true']),
  clients(
    'checked-only-on-arrival',
    'APPLY',
    [IS_NEW, 'true'],
    [
      APPEND,
      `const session = s.sessions[command.client];
  if (command.seq === session?.seq) return node.reply(command, session.ticket);
  if (command.seq < session?.seq) return;
  ${APPEND}`,
    ],
  ),
  clients('only-latest-recognized', 'APPLY', [IS_NEW, 'seq !== s.sessions[client]?.seq']),
  clients('sessions-only-on-leader', 'APPLY', [
    'const { client, seq } = command;',
    "const { client, seq } = command;\n  if (s.role !== 'leader') return node.apply(command);",
  ]),
  clients('sessions-saved', 'retry-elsewhere', [DURABLE, `${DURABLE}, 'sessions'`]),
  clients('retry-not-answered', 'retry', [`if (${IS_NEW}) {`, `if (!(${IS_NEW})) return;\n  {`]),
  clients('index-as-ticket', 'REPLY', [
    'node.reply(command, s.sessions[client].ticket)',
    'node.reply(command, s.lastApplied)',
  ]),
  clients('one-session-for-all', 'REPLY', [
    'const { client, seq } = command;',
    "const { seq } = command;\n  const client = 'all';",
  ]),
  clients(
    'replies-before-commit',
    'REPLY',
    [APPEND, `${APPEND}\n  node.reply(command, s.log.length);`],
    [REPLY, 'if (false) {'],
  ),
];
