import type { NodeId, World } from '../../../src/engine/world.ts';
import type { Accept, AcceptorState, Promise1b } from '../../../src/protocols/paxos/state.ts';
import type { CoordinatorState } from '../../../src/protocols/two-phase-commit/state.ts';
import type { ReplicaState } from '../../../src/protocols/vr/state.ts';
import {
  type ChallengeClaims,
  forAll,
  forNone,
  forSome,
  ofEach,
  type SentenceMeaning,
  stateIn,
  type ToldMove,
} from './claims.ts';

const acceptor = (world: World, id: NodeId): AcceptorState => stateIn(world, id) as AcceptorState;

const isRejected = ({ after, node, body }: ToldMove): boolean =>
  acceptor(after, node).na !== (body as Accept).n;

const hasReported =
  (pet: string) =>
  ({ delivered }: ToldMove): boolean =>
    delivered.some((body) => body.type === 'Promise' && (body as Promise1b).va === pet);

const yesVotesIn = (world: World): readonly NodeId[] => (stateIn(world, 'C') as CoordinatorState).yes;

const CRASHES: SentenceMeaning = { before: '{node} is up', after: '{node} is down' };

const VOTES_YES: SentenceMeaning = {
  before: '{node} voted nothing',
  after: '{node} voted yes and {node} decided nothing',
};

export const paxos: ChallengeClaims = {
  'paxos-four-phases/forbids': {
    visible: 'Agreement is violated',
    harm: 'cat is chosen at 1 and dog is chosen at 2 and A2 reported nothing for 2 and A3 reported nothing for 2',
    turn: '(A2 refused P1 and A2 promised 2) or (A3 refused P1 and A3 promised 2)',
    result: 'dog is chosen and not cat is chosen',
    sentences: {
      'P2 has heard of the cat, so it gives up its dog.': {
        always: forNone('A1 A2 A3', '# accepted dog at 2'),
        test: hasReported('cat'),
      },
      'A2 and A3 have both moved on to ballot 2, so the cat cannot get its second vote.': {
        after: forAll('A2 A3', '# would not accept 1'),
        always: 'not cat is chosen',
      },
      '{node} tells P2 that it has accepted nothing. P2 needs one more reply.': {
        move: 'deliver Prepare',
        before: '{node} accepted nothing',
        after: 'promises of P2 are 1',
      },
      '{node} tells P2 that it has accepted the cat.': {
        move: 'deliver Prepare',
        before: '{node} accepted cat at 1',
      },
      '{node} has moved on to ballot 2, so it rejects the cat.': {
        move: 'deliver Accept',
        before: '{sender} proposes cat and ({node} promised 2 or {node} accepted dog at 2)',
        test: isRejected,
      },
    },
  },
  'paxos-already-chosen/witness': {
    visible:
      'at least 3 of (A1 accepted hen at 4) (A2 accepted hen at 4) (A3 accepted hen at 4) (A4 accepted hen at 4) (A5 accepted hen at 4)',
    harm: 'fox is chosen at 3 and hen is chosen at 4 and exactly 1 of (A1 reported nothing for 4) (A4 reported nothing for 4) (A5 reported nothing for 4)',
    turn: '(A1 reported fox at 3 for 4 or A4 reported fox at 3 for 4 or A5 reported fox at 3 for 4)',
    result:
      'fox is chosen at 4 and Agreement and ((A1 crashed and A1 promised 4) or (A4 crashed and A4 promised 4) or (A5 crashed and A5 promised 4))',
    sentences: {
      'P1 has heard of the fox, so it gives up its hen.': {
        always: 'not P1 proposes hen',
        test: hasReported('fox'),
      },
      'That acceptor had no fox to forget, and any three still include one that has.': {
        move: 'crash',
        before: 'not {node} accepted fox at 3',
        after: `at least 3 of ${ofEach('A1 A2 A3 A4 A5', '# accepted fox at 3')}`,
      },
      '{node} tells P1 that it has accepted nothing.': {
        move: 'deliver Prepare',
        before: '{node} is up and {node} accepted nothing',
        after: '{node} promised 4',
      },
      '{node} tells P1 about the fox, which P1 will have to adopt.': {
        move: 'deliver Prepare',
        before: '{node} is up and {node} accepted fox at 3',
        always: 'not P1 proposes hen',
      },
    },
  },
  'paxos-duel/again': {
    visible: '(ballot of P2 is 4 or ballot of P1 is 5) and not something is chosen',
    harm: 'ballot of P2 is 4 and nothing is chosen and crashes were 0 and drops were 0',
    sentences: {
      'Two acceptors have accepted the same ballot, so a pet is chosen.': {
        test: ({ after }) => new Set(['A1', 'A2', 'A3'].map((id) => acceptor(after, id).na || id)).size < 3,
      },
      '{node} rejects the Accept. {sender} has given up that ballot, and is ready to try again.': {
        move: 'deliver Accept',
        after: 'after fire backoff of {sender}: {sender} is preparing',
        test: isRejected,
      },
    },
  },
  'vr-primary-fails/which-log': {
    visible:
      '(b is committed at 1 and the latest view has a at 1) or (a is committed at 1 and the latest view has b at 1)',
    harm: 'Durability is violated and (op-number of S1 is 2 or op-number of S2 is 2 or op-number of S3 is 2) and b is committed at 1 and the latest view has a at 1',
    turn: 'Durability and not (lastNormal of S2 is 0 and lastNormal of S3 is 0)',
    result: 'Durability and Agreement',
    sentences: {
      'S1 has executed both requests, so their order is settled.': {
        test: ({ after }) => (stateIn(after, 'S1') as ReplicaState).executed === 2,
      },
      'S1 has caught up with a later view, and nothing committed was lost.': {
        after: 'not view of S1 is 0 and status of S1 is normal and Durability and Agreement',
      },
      "a is committed as operation 1. S1's log has a there too, and would keep it, whichever view wrote it.":
        {
          after: 'a is committed at 1',
          always: 'the latest view has a at 1',
          test: ({ after }) => (stateIn(after, 'S1') as ReplicaState).log.at(1)?.command === 'a',
        },
    },
  },
  'two-phase-commit-blocks/gone': {
    visible: 'C is down and P1 P2 P3 are in doubt',
    harm: 'C is down and P1 P2 P3 are in doubt and crashes were 1',
    turn: 'C is down and P1 aborted and P1 voted yes',
    result: 'P1 P2 P3 aborted and nobody is blocked',
    sentences: {
      'One database knows the outcome, and can tell the others.': {
        after: `exactly 1 of ${ofEach('P1 P2 P3', '# is up and not # decided nothing')}`,
      },
      'C is still running, so it can release the other two.': {
        after: `C is up and exactly 2 of ${ofEach('P1 P2 P3', '# is up')}`,
      },
      'Not all three are stuck: a participant that has not voted can still abort.': {
        after: forSome('P1 P2 P3', '# is up and # voted nothing'),
      },
      '{node} crashes.': CRASHES,
      '{node} locks its booking, and votes yes.': VOTES_YES,
      'C has one vote of three.': { test: ({ after }) => yesVotesIn(after).length === 1 },
      'C has two votes of three.': { test: ({ after }) => yesVotesIn(after).length === 2 },
      'C logs commit, but no database knows that yet.': {
        before: 'C decided nothing',
        after: 'C committed and P1 P2 P3 decided nothing',
      },
    },
  },
  'two-phase-commit-blocks/gone/2': {
    visible: 'Agreement is violated and (P1 committed or P2 committed or P3 committed)',
    harm: 'C committed and P1 P2 P3 voted yes and ((P1 timed out and P1 aborted) or (P2 timed out and P2 aborted) or (P3 timed out and P3 aborted))',
    sentences: {
      'That participant had not voted, so its abort is safe: C cannot commit without it.': {
        before: '{node} voted nothing',
        after: '{node} aborted',
        always: 'nobody committed',
      },
      'All three databases have done the same.': {
        after: `${forAll('P1 P2 P3', '# committed')} or ${forAll('P1 P2 P3', '# aborted')}`,
      },
      'No database has committed, and no Commit can arrive now, so all three will abort.': {
        always: forNone('P1 P2 P3', '# committed'),
        after: 'C is down',
        test: ({ after }) => after.inFlight.every(({ body }) => body.type !== 'Commit'),
      },
      '{node} crashes.': CRASHES,
      '{node} gives up and aborts, but C has counted its yes.': {
        move: 'fire',
        before: '{node} is in doubt',
        after: '{node} aborted',
        test: ({ after, node }) => yesVotesIn(after).includes(node),
      },
      '{node} casts the third yes, and C logs commit.': {
        before: '{node} voted nothing and C decided nothing',
        after: 'P1 P2 P3 voted yes and C committed',
      },
      '{node} locks its booking, and votes yes.': VOTES_YES,
    },
  },
};
