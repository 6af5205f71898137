/** The code that a student of Raft is given: the first file, the stubs of later stages, and the reference solution. */

const HEAD = `export const exercise = 'raft';

// Lengths in ms. A range gives a new random length each time.
export const timers = {
  election: { min: 150, max: 300 },
  heartbeat: 50,
};

// The names are from Figure 2 of the Raft paper. You may add more.
export function initialState() {
  return {
    role: 'follower', // or 'candidate' or 'leader'
    currentTerm: 0,
    votedFor: null,
    votes: new Set(), // who has voted for this candidate
    log: [], // entries { term, command }; index 1 is log[0]
    commitIndex: 0,
    lastApplied: 0,
    nextIndex: {}, // by peer
    matchIndex: {}, // by peer
    sessions: {}, // by client: { seq, ticket } of its last command // @7
  };
}

export function onStart(node) {
  node.setTimer('election');
}
`;

export const STARTER = `${HEAD}
// Stage 1: become a candidate, and ask the others for their votes.
export function onElectionTimeout(node) {
  const s = node.state;
  // To do: start a new term, and vote for yourself.
  for (const peer of node.peers) {
    node.send(peer, { type: 'RequestVote', term: s.currentTerm });
  }
}

// Stage 1: decide whether to vote for the sender.
export function onRequestVote(node, from, request) {
  const s = node.state;
  const voteGranted = false; // To do
  node.send(from, { type: 'RequestVoteReply', term: s.currentTerm, voteGranted });
}

// Stage 1: count the vote, and become leader with a majority.
export function onRequestVoteReply(node, from, reply) {
  // To do
}

// Stage 2: send AppendEntries to every peer.
export function onHeartbeatTimeout(node) {}
`;

export const HEARTBEAT_STUBS = {
  onAppendEntries: `// Stage 2: follow the sender, unless its term is out of date.
export function onAppendEntries(node, from, request) {
  const s = node.state;
  const success = false; // To do
  node.send(from, { type: 'AppendEntriesReply', term: s.currentTerm, success });
}`,
  onAppendEntriesReply: `// Stage 2: step down if the reply carries a later term.
export function onAppendEntriesReply(node, from, reply) {
  // To do
}`,
};

export const REPLICATION_STUBS = {
  onCommand: `// Stage 3: a client has sent a command. Only the leader accepts it.
export function onCommand(node, command) {
  // To do: append { term, command } to the log.
}`,
};

export const REPAIR_STUBS = {
  termAt: `// Stage 4: the term of the entry at an index, or 0 if there is none.
function termAt(state, index) {
  return state.log[index - 1]?.term ?? 0;
}`,
};

export const COMMIT_STUBS = {
  applyCommitted: `// Stage 5: call this whenever commitIndex may have grown.
function applyCommitted(node) {
  // To do: node.apply(command) for each entry from lastApplied + 1 to commitIndex.
}`,
};

export const CRASH_STUBS = {
  save: `// Stage 6: call this in every handler that changes what must survive a crash.
function save(node) {
  // To do: node.persist('field', 'another field');
}`,
};

/** Marked for `sourceAt`. */
export const REFERENCE = `${HEAD}
// @6 {
function save(node) {
  node.persist('currentTerm', 'votedFor', 'log');
}
// }

// @4 {
function termAt(state, index) {
  return state.log[index - 1]?.term ?? 0;
}
// }

function becomeFollower(node) {
  if (node.state.role === 'leader') {
    node.clearTimer('heartbeat'); // @2
    node.setTimer('election');
  }
  node.state.role = 'follower';
}

// A later term in any message makes this server a follower in that term.
function updateTerm(node, term) {
  const s = node.state;
  if (term <= s.currentTerm) return;
  s.currentTerm = term;
  s.votedFor = null;
  save(node); // @6
  becomeFollower(node);
}

export function onElectionTimeout(node) {
  const s = node.state;
  s.role = 'candidate';
  s.currentTerm += 1;
  s.votedFor = node.id;
  s.votes = new Set([node.id]);
  save(node); // @6
  // If the vote is split, the timer starts another election.
  node.setTimer('election');
  for (const peer of node.peers) {
    node.send(peer, {
      type: 'RequestVote',
      term: s.currentTerm,
      lastLogIndex: s.log.length, // @5
      lastLogTerm: termAt(s, s.log.length), // @5
    });
  }
}

export function onRequestVote(node, from, request) {
  const s = node.state;
  updateTerm(node, request.term);
  const isFree = s.votedFor === null || s.votedFor === from;
  // @5 {
  // A majority stores each committed entry, so a candidate
  // that lacks one is refused by at least one of its voters.
  const lastTerm = termAt(s, s.log.length);
  const isUpToDate =
    request.lastLogTerm > lastTerm ||
    (request.lastLogTerm === lastTerm && request.lastLogIndex >= s.log.length);
  // }
  const voteGranted = request.term === s.currentTerm && isFree; // @1-4
  const voteGranted = request.term === s.currentTerm && isFree && isUpToDate; // @5
  if (voteGranted) {
    s.votedFor = from;
    save(node); // @6
    node.setTimer('election');
  }
  node.send(from, { type: 'RequestVoteReply', term: s.currentTerm, voteGranted });
}

export function onRequestVoteReply(node, from, reply) {
  const s = node.state;
  updateTerm(node, reply.term);
  // A vote counts only in the term in which it was cast.
  if (s.role !== 'candidate' || reply.term !== s.currentTerm) return;
  if (reply.voteGranted) s.votes.add(from);
  if (s.votes.size > node.clusterSize / 2) becomeLeader(node);
}

function becomeLeader(node) {
  const s = node.state;
  s.role = 'leader';
  node.clearTimer('election');
  // @3 {
  for (const peer of node.peers) {
    s.nextIndex[peer] = s.log.length + 1;
    s.matchIndex[peer] = 0;
  }
  // }
  onHeartbeatTimeout(node); // @2
}

// @1-1 {
// Stage 2: send AppendEntries to every peer.
export function onHeartbeatTimeout(node) {}
// }
// @2 {
export function onHeartbeatTimeout(node) {
  for (const peer of node.peers) sendAppendEntries(node, peer);
  node.setTimer('heartbeat');
}

function sendAppendEntries(node, peer) {
  const s = node.state;
  const prevLogIndex = s.nextIndex[peer] - 1; // @3
  node.send(peer, {
    type: 'AppendEntries',
    term: s.currentTerm,
    prevLogIndex, // @3
    prevLogTerm: termAt(s, prevLogIndex), // @4
    entries: [], // @2-2
    entries: s.log.slice(prevLogIndex), // @3
    leaderCommit: s.commitIndex, // @5
  });
}

export function onAppendEntries(node, from, request) {
  const s = node.state;
  updateTerm(node, request.term);
  const reply = { type: 'AppendEntriesReply', term: s.currentTerm, success: false };
  if (request.term < s.currentTerm) return node.send(from, reply);
  becomeFollower(node);
  node.setTimer('election');
  // @4 {
  // The consistency check: the logs must agree just before the new entries.
  if (termAt(s, request.prevLogIndex) !== request.prevLogTerm) {
    return node.send(from, reply);
  }
  // }
  // @3 {
  // The message may be old, so entries that are already here must stay.
  let index = request.prevLogIndex;
  for (const entry of request.entries) {
    index += 1;
    // @4 {
    if (index <= s.log.length && termAt(s, index) !== entry.term) {
      s.log.length = index - 1;
    }
    // }
    if (index > s.log.length) s.log.push(entry);
  }
  // }
  save(node); // @6
  // @5 {
  // Only the entries up to index are known to match the leader's.
  s.commitIndex = Math.max(s.commitIndex, Math.min(request.leaderCommit, index));
  applyCommitted(node);
  // }
  node.send(from, { ...reply, success: true }); // @2-2
  node.send(from, { ...reply, success: true, matchIndex: index }); // @3
}

export function onAppendEntriesReply(node, from, reply) {
  const s = node.state; // @3
  updateTerm(node, reply.term);
  // @3 {
  if (s.role !== 'leader' || reply.term !== s.currentTerm) return;
  if (!reply.success) return; // @3-3
  // @4 {
  if (!reply.success) {
    s.nextIndex[from] = Math.max(s.nextIndex[from] - 1, s.matchIndex[from] + 1);
    return sendAppendEntries(node, from);
  }
  // }
  // Replies can overtake each other, so matchIndex only grows.
  s.matchIndex[from] = Math.max(s.matchIndex[from], reply.matchIndex);
  s.nextIndex[from] = s.matchIndex[from] + 1;
  // }
  advanceCommitIndex(node); // @5
}
// }

// @3 {
export function onCommand(node, command) {
  const s = node.state;
  if (s.role !== 'leader') return;
  s.log.push({ term: s.currentTerm, command });
  save(node); // @6
  for (const peer of node.peers) sendAppendEntries(node, peer);
}
// }

// @5 {
function advanceCommitIndex(node) {
  const s = node.state;
  for (let index = s.commitIndex + 1; index <= s.log.length; index++) {
    const copies = 1 + node.peers.filter((peer) => s.matchIndex[peer] >= index).length;
    // An entry of an earlier term can still be overwritten (Figure 8),
    // so it is committed only together with a later one.
    if (copies > node.clusterSize / 2 && termAt(s, index) === s.currentTerm) {
      s.commitIndex = index;
    }
  }
  applyCommitted(node);
}

function applyCommitted(node) {
  const s = node.state;
  while (s.lastApplied < s.commitIndex) {
    s.lastApplied += 1;
    node.apply(s.log[s.lastApplied - 1].command); // @5-6
    execute(node, s.log[s.lastApplied - 1].command); // @7
  }
}
// }

// @7 {
// Every server builds the same sessions from the same log,
// so they need not be persisted, and any new leader has them.
function execute(node, command) {
  const s = node.state;
  const { client, seq } = command;
  if (seq > (s.sessions[client]?.seq ?? 0)) {
    s.sessions[client] = { seq, ticket: node.apply(command) };
  }
  if (s.role === 'leader' && seq === s.sessions[client].seq) {
    node.reply(command, s.sessions[client].ticket);
  }
}
// }
`;
