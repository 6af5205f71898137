/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';
import type { Proposing } from './state.ts';

export const teaching: Teaching = {
  failureTimer: 'patience',
  moves({ state }) {
    const { own = null, phase } = state as Partial<Proposing>;
    return own === null || phase === 'done' ? [] : [{ label: 'Start a higher ballot', command: 'retry' }];
  },
  commitRule: 'LR.1',
  stillServed: 'could still get a value chosen',
  isBlockedBy: ({ kind }) => kind === 'proposer' || kind === 'server',
  blocks: 'A ballot needs its proposer to finish it, and acceptors send nothing unless they are asked.',
  mustWait:
    'The quorums of the two phases overlap, so waiting for them ensures that no ballot misses a value that is already chosen.',
  rules: {
    'PR.0 PR.1': [
      'paxos-four-phases/howdy',
      'A value may already be chosen, so a proposer must ask a quorum before it proposes anything.',
    ],
    'PR.2': [
      'paxos-four-phases/bound',
      'A proposer must adopt a reported value that may already be chosen. Only if there is none may it use its own.',
    ],
    'PR.3f PR.3t': [
      'paxos-duel/again',
      'A ballot may never reach a quorum, and abandoning one is safe because phase 1 of any later ballot finds a value that was chosen.',
    ],
    'PR.3b': [
      'paxos-duel/leader',
      'Waiting before a new ballot gives a competing proposer time to finish, so that the two do not preempt each other forever.',
    ],
    'AC.1 AC.1o': [
      'paxos-four-phases/howdy',
      'The promise keeps the acceptor’s report true, because the acceptor will accept nothing in a lower ballot afterward.',
    ],
    'AC.2 AC.2o': [
      'paxos-four-phases/accepted',
      'Only a promise to a higher ballot forbids an acceptance, and this acceptor had made none by then.',
    ],
    'AC.1n': [
      'paxos-duel/three',
      'The acceptor is already bound to a higher ballot and would reject this one’s Accept, so a promise would be of no use.',
    ],
    'AC.2n FX.2n': [
      'paxos-four-phases/forbids',
      'An acceptance in a lower ballot could falsify what this acceptor has reported to a higher one, or overwrite a newer vote.',
    ],
    'LR.1 PR.5': [
      'paxos-already-chosen/witness',
      'Every higher ballot must hear from one of these acceptors before it proposes, so it can only propose the same value.',
    ],
    'LR.3 LD.5d': [
      'paxos-four-phases/again',
      'A chosen value never changes, so the word of one node that knows it is enough.',
    ],
    'PR.BOOT': [
      'paxos-already-chosen/disk',
      'A proposer that forgot its ballots could use one of them again for a different value.',
    ],
    'PR.0w PR.3w': [
      'paxos-duel/leader',
      'Competing proposers can preempt each other forever, so only the leader starts ballots.',
    ],
    'PR.3': [
      'paxos-duel/three',
      'One rejection does not end a ballot, because the other acceptors may still form a quorum.',
    ],
    'PR.6': [
      'paxos-dies-in-accept/middle',
      'A request or its reply may have been lost, and a retransmission is safe because it keeps the same ballot and value.',
    ],
    'PR.0k PR.5k': [
      'paxos-four-phases/again',
      'A chosen value never changes, so another ballot could only choose the same value again.',
    ],
    'AC.BOOT': [
      'paxos-already-chosen/disk',
      'Proposers rely on an acceptor’s promises and votes, so a crash must not take them back.',
    ],
    'AC.1r': [
      'paxos-dies-in-accept/middle',
      'The first Promise may have been lost, and a ballot has only one proposer, so repeating the promise gives nobody else a claim.',
    ],
    'LR.2 LR.4t': [
      'paxos-four-phases/again',
      'A learner may not have heard from a quorum itself, so a node that knows the chosen value must tell it.',
    ],
    'LD.1': [
      'paxos-duel/leader',
      'Proposers take silence for a crash, so a running one must keep showing that it is alive.',
    ],
    'LD.2': [
      'paxos-duel/leader',
      'Proposers that hear the same heartbeats pick the same leader, so they stop preempting each other.',
    ],
    'LD.3': [
      'paxos-duel/leader',
      'Silence is the only sign of a failed leader, and a mistake is safe because two leaders still cannot get different values chosen.',
    ],
    'LD.4': [
      'paxos-duel/leader',
      'The other proposers leave the ballots to the leader, so nothing is chosen unless the leader starts one.',
    ],
    'FX.0': [
      '',
      'A value that goes straight to the acceptors saves a message delay, at the risk of colliding with another.',
    ],
    'FX.1 FX.2 FX.2o': [
      '',
      'Here the fast ballot is the first, so no value can have been chosen before it and any value is safe.',
    ],
    'FX.3n': [
      '',
      'An acceptor votes at most once in a fast ballot, and never after promising a higher one, so at most one value can win there.',
    ],
    'FX.4': [
      '',
      'Acceptors may vote for different values in a fast ballot, because its larger quorum lets a later ballot tell which one may have been chosen.',
    ],
    'FX.5 FX.6': [
      '',
      'Acceptors cannot change their votes in a fast ballot, so the coordinator replaces a stuck one with a classic ballot, which has a single value.',
    ],
  },
  lab: {
    scenarios: ['three'],
    prompts: [
      {
        text: 'P1 wants a cat, and P2 wants a dog. Start the run. Why does P2 end up proposing a cat?',
        steps: ['chosen', 'proposed'],
      },
      {
        text: 'Start a duel: have P2 propose its dog while P1’s Prepare messages are on their way. Whose Accept is refused?',
        steps: ['command proposer'],
      },
      'Can a duel go on forever? Choose the scenario “Dueling proposers: livelock” in the menu above.',
      { text: 'Crash P1 before it sends Accept. Which animal is chosen now?', steps: ['crash proposer'] },
      {
        text: 'Crash one acceptor. Then try two. How many does Paxos need?',
        steps: ['crash acceptor', 'crash acceptor'],
      },
    ],
  },
};
