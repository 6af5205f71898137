/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  commitRule: 'LR.1',
  blocks: 'A ballot needs its proposer to finish it, and acceptors send nothing unless they are asked.',
  mustWait:
    'A smaller group of acceptors could miss a value that the others have already chosen, so a proposer must wait.',
  rules: {
    'PR.0 PR.1': [
      'paxos-four-phases/howdy',
      'A value may already be chosen, so a proposer must ask a quorum before it proposes anything.',
    ],
    'PR.2': [
      'paxos-four-phases/bound',
      'A reported value may already be chosen, so a proposer may use its own value only if its whole quorum reports none.',
    ],
    'PR.3b PR.3f PR.3t': [
      'paxos-duel/leader',
      'Retrying at once could preempt the other proposer forever, so a proposer backs off before its next ballot.',
    ],
    'AC.1': [
      'paxos-four-phases/howdy',
      'The promise keeps the acceptor’s report true: it will accept nothing in a lower ballot afterward.',
    ],
    'AC.2 AC.2o': [
      'paxos-four-phases/accepted',
      'It had promised no higher ballot, so no proposer relies on it to refuse.',
    ],
    'AC.1n AC.2n': [
      'paxos-four-phases/forbids',
      'A higher ballot relies on this acceptor’s report, which a late acceptance would make false.',
    ],
    'LR.1 PR.5': [
      'paxos-already-chosen/witness',
      'Every later proposer hears from at least one of these acceptors, so it proposes the same value.',
    ],
    'LR.3 LD.5d': [
      'paxos-four-phases/again',
      'A chosen value never changes, so the word of one node that knows it is enough.',
    ],
  },
  lab: {
    scenarios: ['three'],
    prompts: [
      'P1 wants a cat, and P2 wants a dog. Start the run. Why does P2 end up proposing a cat?',
      'Crash P1 before it sends Accept. Which animal is chosen now?',
      'Crash one acceptor. Then try two. How many does Paxos need?',
    ],
  },
};
