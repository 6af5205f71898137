/** The code that a student of Paxos is given: the first file, the stubs of later stages, and the reference solution. */

const HEAD = `export const exercise = 'paxos';

// Lengths in ms. A range gives a new random length each time.
export const timers = {
  retry: { min: 150, max: 300 },
};

// Every server plays all three roles. You may add fields.
export function initialState() {
  return {
    // Proposer
    ballot: 0, // its current ballot
    ownValue: null, // the value from onCommand
    promises: new Map(), // the Promise messages for this ballot, by sender
    proposedValue: null, // the value that it has sent in Accept
    accepts: new Set(), // who has accepted this ballot
    // Acceptor
    promised: 0,
    acceptedBallot: 0,
    acceptedValue: null,
    // Learner
    learned: null,
  };
}

// The sender is an acceptor and a learner too, so it gets a copy.
function broadcast(node, message) {
  for (const id of [node.id, ...node.peers]) node.send(id, message);
}
`;

const NO_RETRY = `// Stage 3: the ballot has taken too long.
export function onRetryTimeout(node) {}`;

export const STARTER = `${HEAD}
// Stage 1: a client asks this server to propose a value, such as 'cat'.
export function onCommand(node, value) {
  const s = node.state;
  // To do: remember the value, and start a new ballot.
  broadcast(node, { type: 'Prepare', ballot: s.ballot });
}

// Stage 1: promise the ballot, and reply with Promise.
export function onPrepare(node, from, prepare) {
  // To do
}

// Stage 1: when a majority has promised, send Accept.
export function onPromise(node, from, promise) {
  // To do
}

// Stage 1: store the proposal, and reply with Accepted.
export function onAccept(node, from, accept) {
  // To do
}

// Stage 1: when a majority has accepted, send Decided.
export function onAccepted(node, from, accepted) {
  // To do
}

// Stage 1: learn the chosen value.
export function onDecided(node, from, decided) {
  // To do
}

${NO_RETRY}
`;

export const RIVAL_STUBS = {
  nextBallot: `// Stage 2: a ballot that no other server uses, above any that this one has seen.
function nextBallot(node) {
  const serverNumber = Number(node.id.slice(1)); // 2 for S2
  // To do
}`,
};

export const FAILURE_STUBS = {
  save: `// Stage 3: call this in every handler that changes what must survive a crash.
function save(node) {
  // To do: node.persist('field', 'another field');
}`,
};

/** Marked for `sourceAt`. */
export const REFERENCE = `${HEAD}
// @3 {
function save(node) {
  node.persist('ballot', 'promised', 'acceptedBallot', 'acceptedValue');
}
// }

// @2 {
// The last digit is the server's number, so S2 uses 12, 22, 32 and so on.
function nextBallot(node) {
  const s = node.state;
  const round = Math.floor(Math.max(s.ballot, s.promised) / 10) + 1;
  return 10 * round + Number(node.id.slice(1));
}
// }

export function onCommand(node, value) {
  node.state.ownValue = value;
  startBallot(node);
}

function startBallot(node) {
  const s = node.state;
  s.ballot += 1; // @1-1
  s.ballot = nextBallot(node); // @2
  s.promises = new Map();
  s.proposedValue = null;
  s.accepts = new Set();
  save(node); // @3
  node.setTimer('retry'); // @3
  broadcast(node, { type: 'Prepare', ballot: s.ballot });
}

export function onPrepare(node, from, prepare) {
  const s = node.state;
  if (prepare.ballot < s.promised) return; // @2
  s.promised = prepare.ballot;
  save(node); // @3
  node.send(from, {
    type: 'Promise',
    ballot: prepare.ballot,
    acceptedBallot: s.acceptedBallot, // @2
    acceptedValue: s.acceptedValue, // @2
  });
}

export function onPromise(node, from, promise) {
  const s = node.state;
  // @3 {
  // A restart has ended the ballot, and what it proposed is forgotten.
  if (s.ownValue === null) return;
  // }
  if (promise.ballot !== s.ballot) return; // @2
  if (s.proposedValue !== null) return;
  s.promises.set(from, promise);
  if (s.promises.size <= node.clusterSize / 2) return;
  s.proposedValue = s.ownValue; // @1-1
  // @2 {
  // A reported value may already be chosen. The highest ballot
  // has taken all lower ones into account, so only it matters.
  let highest = { acceptedBallot: 0, acceptedValue: s.ownValue };
  for (const report of s.promises.values()) {
    if (report.acceptedBallot > highest.acceptedBallot) highest = report;
  }
  s.proposedValue = highest.acceptedValue;
  // }
  broadcast(node, { type: 'Accept', ballot: s.ballot, value: s.proposedValue });
}

export function onAccept(node, from, accept) {
  const s = node.state;
  // @2 {
  if (accept.ballot < s.promised) return;
  // The Prepare may have been lost, and no lower ballot may replace this one.
  s.promised = accept.ballot;
  // }
  s.acceptedBallot = accept.ballot;
  s.acceptedValue = accept.value;
  save(node); // @3
  node.send(from, { type: 'Accepted', ballot: accept.ballot, value: accept.value });
}

export function onAccepted(node, from, accepted) {
  const s = node.state;
  if (accepted.ballot !== s.ballot) return; // @2
  s.accepts.add(from);
  if (s.accepts.size > node.clusterSize / 2) {
    broadcast(node, { type: 'Decided', value: accepted.value });
  }
}

export function onDecided(node, from, decided) {
  node.state.learned = decided.value;
  node.clearTimer('retry'); // @3
}

// @1-2 {
${NO_RETRY}
// }
// @3 {
// The timer's random length lets one of two dueling proposers finish first.
export function onRetryTimeout(node) {
  startBallot(node);
}
// }
`;
