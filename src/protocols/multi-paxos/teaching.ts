/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import type { World } from '../../engine/world.ts';
import { deafCandidate, deafLeader } from '../kit/one-way-links.ts';
import { serverFacts } from './facts.ts';

const facts = declaredFacts({ server: serverFacts });

/** The stalls that one-way links cause in this model's leader election. */
function limitation(world: World): string | undefined {
  const candidate = deafCandidate(facts, world);
  const stall =
    deafLeader(facts, world) ??
    (candidate && `${candidate} can send but hears no replies, so its ballots only interrupt the others.`);
  return (
    stall &&
    `${stall} Paxos leaves the choice of a leader open, and this model’s timeouts assume that links work both ways.`
  );
}

export const teaching: Teaching = {
  firstRoles: 'Only an election makes a leader, so every server starts as a follower.',
  electionRule: 'MP.3',
  commitRule: 'LR.2',
  majorityIsNotEnough: [
    'paxos-already-chosen/disks',
    'They did not all accept it in the same ballot, so a new leader could still find another value with a higher ballot and adopt that.',
  ],
  rules: {
    'LE.4': ['paxos-multi/once', 'One leader proposes for all, so that ballots do not preempt each other.'],
    'LE.BOOT': [
      'paxos-multi/once',
      'A server leads only once a quorum has promised its ballot, so every server starts as a follower.',
    ],
    'LE.1 MP.1': [
      'paxos-multi/kept',
      'Silence is the only sign of a failed leader, so a server that hears from none starts a higher ballot.',
    ],
    'LE.2': [
      'paxos-duel/leader',
      'Candidates that retry too quickly could preempt each other forever, so the timeout grows after a failed ballot, up to a limit.',
    ],
    'AC.1': [
      'paxos-multi/once',
      'The promise keeps the server’s report true for every slot, because the server will accept nothing in a lower ballot afterward.',
    ],
    'MP.3': [
      'paxos-multi/kept',
      'Its quorum overlaps every quorum that has chosen a value, so the promises tell it everything that it must keep.',
    ],
    'MP.8 MP.8a AC.1s': [
      'paxos-beside-raft/quarrel',
      'Acceptors that have promised a higher ballot reject the old one, so its leader gives way.',
    ],
    'AC.1n': [
      'paxos-duel/three',
      'The server is already bound to a higher ballot and would reject this one’s Accept messages, so a promise would be of no use.',
    ],
    'AC.2n': [
      'paxos-four-phases/forbids',
      'An acceptance in a lower ballot could falsify what this server has reported to a higher one, or overwrite a newer vote.',
    ],
    'LE.5n': [
      'paxos-beside-raft/quarrel',
      'The sender still acts as leader in a ballot that has been overtaken, and the rejection tells it to step down.',
    ],
    'AC.2': [
      'paxos-multi/round',
      'Only a promise to a higher ballot forbids an acceptance, and this server had made none by then.',
    ],
    'LR.2': [
      'paxos-multi/round',
      'Every leader with a higher ballot must first hear from one of these servers, so it can only propose the same value for this slot.',
    ],
    'LR.3': [
      'paxos-multi/mine',
      'A leader proposes one value per slot, so when it reports a slot as chosen, a value accepted there in its ballot is the chosen one.',
    ],
    'LR.4 LR.5 LR.6': [
      'paxos-multi/mine',
      'A chosen value never changes, so a server can simply copy the ones that it missed.',
    ],
    'CL.1 CL.1s CL.1h': [
      'paxos-multi/round',
      'Only the leader proposes commands, so a request must go there.',
    ],
    'CL.2': [
      'paxos-multi/round',
      'The leader replies only after the command is chosen, so the result survives any later leader.',
    ],
    'LE.3': [
      'paxos-multi/mine',
      'Followers take silence for a failed leader, so the leader keeps sending, which also tells them how much is chosen.',
    ],
    'MP.3e MP.3q': [
      'paxos-multi/list',
      'Here every slot runs both phases of Paxos, so the leader asks a quorum about a slot before proposing there.',
    ],
    'MP.4': [
      'paxos-multi/kept',
      'The value reported with the highest ballot may already be chosen, and the leader cannot tell, so it must propose that value again.',
    ],
    'MP.5 MP.5c': [
      'paxos-multi/kept',
      'Nobody in the quorum reported a value for this slot, so any value is safe, and later slots cannot be executed until it is filled.',
    ],
    'MP.6': [
      'paxos-multi/round',
      'The leader’s promises cover this slot and reported no value for it, so phase 2 is all that remains.',
    ],
    'MP.7': [
      'paxos-dies-in-accept/middle',
      'A request or its reply may have been lost, and a retransmission is safe because it keeps the same ballot and value.',
    ],
    'SM.1': [
      'paxos-multi/ahead',
      'Every server executes the same chosen commands in slot order, so all of them reach the same state.',
    ],
    'CL.4 CL.4w': [
      'raft-clients/copies',
      'A client that misses a reply asks again, and executing the request twice could change the result.',
    ],
    'CL.3': [
      'raft-clients/silence',
      'A client cannot tell a lost message from a failed server, so it asks again, under the same number so that a duplicate can be recognized.',
    ],
  },
  lab: {
    scenarios: ['five', 'two-clients', 'three', 'every-slot', 'everybody-counts'],
    prompts: [
      {
        text: 'Crash the leader. What does its successor ask the others before it proposes anything?',
        steps: ['crash leader'],
      },
      {
        text: 'Cut the leader and a client off from the majority. Can it still get a command chosen? Once the others have a new leader, heal the network and watch its log.',
        steps: ['cut', 'heal'],
      },
      {
        text: 'Crash a follower, wait for a few commands and restart it. How does it learn what it missed?',
        steps: ['crash follower', 'restart'],
      },
      {
        text: 'Crash one follower after another. When are commands no longer chosen? Then restart one.',
        steps: ['crash follower', 'crash follower', 'restart'],
      },
    ],
  },
  limitation,
};
