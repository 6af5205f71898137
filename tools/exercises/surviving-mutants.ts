/** The mutants of the reference solutions that a stage's tests do not fail, with model-labelled reasons. */

const ALREADY_ADOPTED = 'The handler has just adopted any later term.';
const OWN_BALLOTS = 'A reply names one of this server’s own ballots, and none is above its current one.';
const REFUSES_COPY = 'It refuses only a repeated request, which is as if the copy had been lost.';
const EXTRA_REPLY =
  'The task forbids no further reply. A follower’s is true, and a client ignores one to an old command.';
const UNREAD = 'Nothing reads it before stage 3, which replaces this line.';

/** By exercise, the mutants that are correct in every stage and that the tasks allow. */
export const HARMLESS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  raft: {
    "becomeFollower: node.state.role === 'leader' → true":
      'It also restarts the election timer on a later term, which no task forbids. That only delays an election.',
    'onRequestVote: s.votedFor === null || s.votedFor === from → s.votedFor === null': REFUSES_COPY,
    'onRequestVote: request.term === s.currentTerm → request.term >= s.currentTerm': ALREADY_ADOPTED,
    'onRequestVoteReply: reply.term !== s.currentTerm → reply.term < s.currentTerm': ALREADY_ADOPTED,
    'onAppendEntriesReply: reply.term !== s.currentTerm → reply.term < s.currentTerm': ALREADY_ADOPTED,
    'sendAppendEntries: entries: [] → nothing': UNREAD,
    'onAppendEntries: node.send(from, { ...reply, success: true }); → nothing': UNREAD,
    'onAppendEntries: success: false → nothing': 'An absent field is read as false.',
    'onCommand: sendAppendEntries(node, peer); → nothing': 'The next heartbeat carries the entry.',
    'onAppendEntries: index <= s.log.length && termAt(s, index) !== entry.term → termAt(s, index) !== entry.term':
      'Just past the end of the log, it cuts the log to the length that it has.',
    'onAppendEntriesReply: Math.max(s.nextIndex[from] - 1, s.matchIndex[from] + 1) → s.matchIndex[from] + 1':
      'The task asks for an earlier index, and the logs are known to match before this one.',
    'onAppendEntriesReply: return sendAppendEntries(node, from); → return;':
      'The next heartbeat tries again.',
    'onRequestVote: request.lastLogTerm === lastTerm → request.lastLogTerm >= lastTerm':
      'The other half of the condition already holds for a later term.',
    'onAppendEntries: Math.min(request.leaderCommit, index) → request.leaderCommit':
      'This leader always sends its log to the end, so index is never below leaderCommit. With batches, the tests fail it.',
    'advanceCommitIndex: s.commitIndex + 1 → s.commitIndex':
      'It looks again at an entry that is already committed.',
    'advanceCommitIndex: termAt(s, index) === s.currentTerm → termAt(s, index) >= s.currentTerm':
      'No entry has a later term than its server.',
    'updateTerm: save(node); → nothing':
      'Nobody relies on the term until the server votes or acknowledges, and both save it.',
    "execute: s.role === 'leader' && seq === s.sessions[client].seq → true": EXTRA_REPLY,
    "execute: s.role === 'leader' && seq === s.sessions[client].seq → s.role === 'leader'": EXTRA_REPLY,
    "execute: s.role === 'leader' && seq === s.sessions[client].seq → seq === s.sessions[client].seq":
      EXTRA_REPLY,
    'execute: seq === s.sessions[client].seq → seq <= s.sessions[client].seq': EXTRA_REPLY,
    'execute: seq === s.sessions[client].seq → seq >= s.sessions[client].seq':
      'The session has just been raised to any higher number.',
  },
  paxos: {
    'startBallot: s.ballot += 1; → nothing':
      'Stage 1 has only one ballot, so 0 is a new one. Stage 2 replaces this line.',
    'nextBallot: Math.max(s.ballot, s.promised) → s.ballot':
      'Its ballots still grow, so it overtakes a rival after more attempts.',
    'onPrepare: prepare.ballot < s.promised → prepare.ballot <= s.promised': REFUSES_COPY,
    'onPromise: promise.ballot !== s.ballot → promise.ballot < s.ballot': OWN_BALLOTS,
    'onAccepted: accepted.ballot !== s.ballot → accepted.ballot < s.ballot': OWN_BALLOTS,
  },
};

const from = (stage: number, ...names: readonly string[]): Readonly<Record<string, number>> =>
  Object.fromEntries(names.map((name) => [name, stage]));

/** By exercise, the mutants of lines that the reference has before a task needs them, with the stage that fails them. */
export const NEEDED_FROM: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  raft: {
    // A leader need not stay in office in stage 1, and only stage 2 says what happens to its timers.
    ...from(
      2,
      "becomeFollower: node.state.role === 'leader' → false",
      "becomeFollower: node.setTimer('election'); → nothing",
      "becomeLeader: node.clearTimer('election'); → nothing",
    ),
    // A heartbeat acknowledges nothing.
    ...from(3, 'onAppendEntries: success: true → nothing'),
    // In stage 3, the first leader stays in office, so its log starts empty and nobody refuses it.
    ...from(
      4,
      'becomeLeader: s.log.length + 1 → s.log.length',
      'onAppendEntriesReply: !reply.success → false',
      "onAppendEntriesReply: s.role !== 'leader' || reply.term !== s.currentTerm → false",
      "onAppendEntriesReply: s.role !== 'leader' || reply.term !== s.currentTerm → reply.term !== s.currentTerm",
    ),
    // Stage 5 is the first to count acknowledgments.
    ...from(
      5,
      "onAppendEntriesReply: s.role !== 'leader' || reply.term !== s.currentTerm → s.role !== 'leader'",
      'onAppendEntriesReply: reply.term !== s.currentTerm → reply.term > s.currentTerm',
    ),
  },
  paxos: {
    // Stage 1 has only one ballot and one value.
    ...from(
      2,
      'startBallot: s.promises = new Map(); → nothing',
      'startBallot: s.accepts = new Set(); → nothing',
      'startBallot: ballot: s.ballot → nothing',
      'onPrepare: s.promised = prepare.ballot; → nothing',
      'onPrepare: ballot: prepare.ballot → nothing',
      'onPromise: s.proposedValue !== null → false',
      'onAccept: ballot: accept.ballot → nothing',
    ),
    // A proposer whose Accept has failed need not try again before stage 3.
    ...from(3, 'startBallot: s.proposedValue = null; → nothing'),
  },
};
