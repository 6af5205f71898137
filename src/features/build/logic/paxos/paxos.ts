/** Build a Paxos: the stages and their texts. */
import type { BuildExercise, Stage } from '../exercise.ts';
import { sourceAt } from '../staged-source.ts';
import { paxosLemmas } from './lemmas.ts';
import { paxosProtocol } from './protocol.ts';
import { FAILURE_STUBS, REFERENCE, RIVAL_STUBS, STARTER } from './sources.ts';
import { FIELDS } from './state.ts';
import { failureTests, oneProposerTests, rivalTests } from './tests.ts';

const stages: readonly Omit<Stage, 'reference'>[] = [
  {
    id: 'one-proposer',
    title: 'One proposer',
    heading: 'Get a value chosen, and let every server learn it',
    brief:
      'The servers have to agree on a pet. Each runs this file, and is a proposer, an acceptor and a learner. For now only one of them proposes, but a minority may be down, and messages may be delayed or delivered twice.',
    tasks: [
      'A proposer sends `Prepare` with a new ballot. When a majority, more than half of the servers, has answered with `Promise`, it sends its value in `Accept`.',
      'An acceptor stores the proposal in `acceptedBallot` and `acceptedValue`, and answers with `Accepted`.',
      'A value is chosen when a majority has accepted it in the same ballot. Only then does every server set `learned`.',
    ],
    hints: [
      'Follow one ballot through the file from top to bottom. Each handler receives one message and sends the next: `Prepare`, `Promise`, `Accept`, `Accepted`, `Decided`.',
      'An acceptor knows only its own vote, so accepting is not learning. The proposer counts the `Accepted` replies, and announces the result with `broadcast`.',
      'A reply can arrive twice, so count senders and not messages: call `accepts.add(from)`, and send `Decided` when `accepts.size > node.clusterSize / 2`. Count `promises` in the same way.',
    ],
    lesson: 'paxos-four-phases',
    stubs: {},
    tests: oneProposerTests,
  },
  {
    id: 'competing-proposers',
    title: 'Competition',
    heading: 'Never let two values be chosen',
    brief:
      'Any server may now be given a value at any time, even when another is already chosen and nobody knows it. Your acceptors accept whatever arrives, so the second proposer replaces the cat with a dog. A ballot may fail, but it must not undo a choice.',
    tasks: [
      'Each ballot that a server starts is higher than its last, and no two servers use the same ballot.',
      'An acceptor rejects any ballot below the one that it has promised. Its `Promise` reports the proposal that it accepted last.',
      'A proposer adopts the value of the highest ballot reported, and uses its own only if there is none.',
    ],
    hints: [
      'Put the server’s number in the last digit of its ballots: S2 uses 12, 22, 32 and so on. An acceptor may reject a ballot by ignoring it, or with a `Nack` message.',
      'Replies to an earlier ballot can still arrive. Let `Promise` and `Accepted` carry their ballot, count only those of the current one, and decide on the value once in each ballot.',
      'In both `onPrepare` and `onAccept`, return if `ballot < promised`, and otherwise set `promised = ballot`. An `Accept` can arrive without its `Prepare`, and a lower ballot must not overwrite it.',
    ],
    lesson: 'paxos-already-chosen',
    stubs: RIVAL_STUBS,
    tests: rivalTests,
  },
  {
    id: 'failures',
    title: 'Failures',
    heading: 'Finish despite lost messages, duels and restarts',
    brief:
      'Your Paxos is safe, but a few lost messages stop it forever. Crashed servers now come back too: a server restarts from `initialState`, and gets back only the fields that it has persisted.',
    tasks: [
      'A server that was given a value keeps trying with higher ballots until it has learned the result, or crashes. Then it stops.',
      "`node.persist('name', …)` writes the current values of those fields to disk. Persist what other servers rely on, in the handler that changes it.",
      'A server never uses a ballot for a second value, even after a restart.',
    ],
    hints: [
      'Set the `retry` timer whenever a ballot starts, and clear it only when the server has learned the value. Its random length is what ends a duel between two proposers.',
      'A `Promise` says “I will accept no lower ballot”, and an `Accepted` says “I will report this proposal”. Both must still be true after a restart.',
      'Persist `promised`, `acceptedBallot` and `acceptedValue`, and also the proposer’s `ballot`. Promises for that ballot can arrive after the restart, so ignore them while `ownValue` is null.',
    ],
    lesson: 'paxos-already-chosen',
    stubs: FAILURE_STUBS,
    tests: failureTests,
  },
];

export const paxos: BuildExercise = {
  id: 'paxos',
  name: 'Paxos',
  starter: STARTER,
  fields: FIELDS,
  command: "A command is the value to propose, such as 'cat'.",
  stages: stages.map((stage, i) => ({ ...stage, reference: sourceAt(REFERENCE, i + 1) })),
  protocol: paxosProtocol,
  lemmas: paxosLemmas,
};
