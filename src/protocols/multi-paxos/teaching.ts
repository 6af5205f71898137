/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  firstRoles: 'Only an election makes a leader, so every server starts as a follower.',
  electionRule: 'MP.3',
  commitRule: 'LR.2',
  majorityIsNotEnough: [
    'paxos-already-chosen/disks',
    'They did not all accept it in the same ballot, so a new leader could still find another value with a higher ballot and adopt that.',
  ],
  rules: {
    'LE.BOOT LE.4': [
      'paxos-multi/once',
      'One leader proposes for all, so that ballots do not preempt each other.',
    ],
    'LE.1 LE.2 MP.1': [
      'paxos-multi/kept',
      'Silence is the only sign of a failed leader, so a server that hears from none starts a higher ballot.',
    ],
    'AC.1': ['paxos-multi/once', 'One promise covers all slots, so the new leader needs no further phase 1.'],
    'MP.3': [
      'paxos-multi/kept',
      'Its quorum overlaps every quorum that has chosen a value, so the promises tell it everything that it must keep.',
    ],
    'MP.8 MP.8a AC.1s': [
      'paxos-beside-raft/quarrel',
      'Acceptors that have promised a higher ballot reject the old one, so its leader gives way.',
    ],
    'AC.1n AC.2n LE.5n': [
      'paxos-four-phases/forbids',
      'A higher ballot relies on this acceptor’s report, which a late acceptance would make false.',
    ],
    'AC.2': [
      'paxos-multi/round',
      'It had promised no higher ballot, so no other leader relies on it to refuse.',
    ],
    'LR.2': [
      'paxos-multi/round',
      'Every later leader hears from at least one of these servers, so it proposes the same value for this slot.',
    ],
    'LR.3 LR.6': [
      'paxos-multi/mine',
      'A chosen value never changes, so a server can simply copy the ones that it missed.',
    ],
    'CL.1s': ['paxos-multi/round', 'Only the leader proposes commands, so the client must ask there.'],
    'CL.2': [
      'paxos-multi/round',
      'The leader replies only after the command is chosen, so the result survives any later leader.',
    ],
  },
  lab: {
    scenarios: ['five', 'three', 'every-slot', 'everybody-counts'],
    prompts: [
      'Crash the leader. What does its successor ask the others before it proposes anything?',
      'Partition the leader into a minority. Can it still get a command chosen?',
      'Crash a follower, wait for a few commands and restart it. How does it learn what it missed?',
    ],
  },
};
