/** What explanations and the lab say about these protocols. */
import type { Teaching } from '../../engine/teaching.ts';
import { isActive } from '../../engine/node-faults.ts';
import type { Message, Node, World } from '../../engine/world.ts';
import type { ProcessState } from './state.ts';

/** Recognizes a process that has missed a message for good. */
function limitation(world: World, lost: readonly Message[]): string | undefined {
  const running = (world.nodes as readonly Node<ProcessState>[]).filter(
    (node) => isActive(node) && !node.state.hasMissedRounds,
  );
  // Without a majority, reliable links would not help.
  if (2 * running.length <= world.nodes.length) return undefined;
  const missed = lost.findLast(({ to }) =>
    running.some(({ id, state }) => id === to && state.decisions.length === 0),
  );
  return missed && world.inFlight.length === 0
    ? `A message from ${missed.from} to ${missed.to} is lost. Ben-Or’s algorithm assumes reliable links, and this model does not retransmit.`
    : undefined;
}

export const consensus: Teaching = {
  idle: 'No algorithm is running here, so with or without a fault, a process decides only when it is told to. A value that it has received is not yet a decision.',
  assumes: 'The algorithm assumes that every message between running processes arrives within its round.',
  rules: {
    'CP.1': [
      'consensus-problem/values',
      'A proposal is only a candidate for the decision, so each process may propose a different value.',
    ],
    'CP.2 CP.3': [
      'consensus-problem/values',
      'A process knows another’s proposal only from a message, and receiving a value is not yet deciding it.',
    ],
    'CP.4': [
      'consensus-problem/demands',
      'No algorithm is running here, so a process decides whatever it is told to, and nothing makes the others agree.',
    ],
    'CP.5': [
      'consensus-problem/never',
      'No algorithm is running here, so a process halts when it is told to, whether or not it has decided.',
    ],
    'FL.0': [
      'deciding-in-rounds/all',
      'The algorithm relies on every process hearing every round, so all start together, and one that restarts stays out.',
    ],
    'FL.1': [
      'deciding-in-rounds/all',
      'Processes that know the same values make the same choice, so each begins by telling all the others its own.',
    ],
    'FL.2': [
      'deciding-in-rounds/crash',
      'A sender may have crashed after reaching only some processes, so each process passes on every value that is new to it.',
    ],
    'FL.2q': [
      'deciding-in-rounds/chain',
      'A chain of crashes can hide a value until the last round, so a process with nothing to send must still keep listening.',
    ],
    'FL.3': [
      'deciding-in-rounds/late',
      'Messages are assumed to arrive within their round, so a process need not wait longer for a silent sender.',
    ],
    'FL.4': [
      'deciding-in-rounds/proof',
      'With at most f crashes and no late or lost message, one of the f + 1 rounds has no crash, and after that round all running processes know the same values.',
    ],
  },
  lab: {
    scenarios: ['five', 'same'],
    prompts: [
      {
        text: 'Click each process and make it decide. Can you get them all to agree?',
        steps: ['decided', 'decided', 'decided'],
      },
      'Make one process decide and halt before it has heard from the others. What must they decide now?',
    ],
  },
};

export const leader: Teaching = {
  failureTimer: 'patience',
  isBlockedBy: ({ role }) => role === 'leader',
  blocks: 'Only the leader decides, and no other process can safely take its place.',
  rules: {
    'LC.1': [
      'leader-collects/collect',
      'All processes start with the same leader, so only one of them will choose a value.',
    ],
    'LC.2': [
      'leader-collects/collect',
      'A valid decision must be some process’s proposal, so the leader chooses among the values that it has collected.',
    ],
    'LC.3': [
      'leader-collects/collect',
      'Only the leader chooses a value, and it chooses once, so no two processes can decide differently.',
    ],
    'LC.4': [
      'leader-collects/late',
      'A decision is final, so a late value cannot change it, but the sender may still need to learn it.',
    ],
    'LC.5': [
      'leader-collects/collect',
      'The leader decides only once, so every process that adopts its decision has the same value.',
    ],
    'LC.6': [
      'leader-collects/dead',
      'A silent leader may already have decided, so a process that took over could decide a different value.',
    ],
    'LC.7': [
      'leader-collects/late',
      'Proposing late is safe, because a leader that has already decided keeps its decision.',
    ],
  },
  lab: {
    scenarios: ['three'],
    prompts: [
      { text: 'Crash P1 before it decides. What do the others do?', steps: ['crash'] },
      { text: 'Isolate P1 just after it decides. Do the others decide the same?', steps: ['cut'] },
    ],
  },
};

export const benOr: Teaching = {
  rules: {
    'BO.0': [
      'never-decides/coin',
      'Every process reports its input in round 1, but one that restarts has forgotten what it sent and must stay out.',
    ],
    'BO.1': [
      'never-decides/coin',
      'A process proposes a value only if a majority reported it, so no round can have proposals for two different values.',
    ],
    'BO.2': [
      'never-decides/coin',
      'A process decides a value only if f + 1 proposed it, because every other process that finishes the round then sees one of those proposals and must adopt the value.',
    ],
  },
  lab: {
    scenarios: ['coin'],
    prompts: [
      { text: 'Crash one process. Do the other two decide?', steps: ['crash'] },
      'Choose another seed in Setup. How many rounds do the coins need this time?',
    ],
  },
  limitation,
};
