import type { Body, NodeId, World } from '../../../src/engine/world.ts';
import type { ReplicaState, ViewChange } from '../../../src/protocols/pbft/state.ts';
import { type ChallengeClaims, forAll, forNone, forSome, ofEach, stateIn } from './claims.ts';

const ORDERS = 'ATTACK RETREAT EAT NAP HOLD WAIT';

const actTogether = (lieutenants: string): string =>
  `(${ORDERS.split(' ')
    .map((order) => forAll(lieutenants, `# is a traitor or # decides ${order}`))
    .join(' or ')})`;

const replica = (world: World, id: NodeId): ReplicaState => stateIn(world, id) as ReplicaState;

/** The commands of all PRE-PREPAREs that it has accepted. */
const supported = (world: World, id: NodeId): string =>
  replica(world, id)
    .orders.map(({ request }) => request.command)
    .join();

const reportsIn = (bodies: readonly Body[]): readonly ViewChange[] =>
  bodies.filter((body): body is ViewChange => body.type === 'ViewChange');

const hasCertificate = ({ prepared }: ViewChange): boolean => prepared.length > 0;

export const byzantine: ChallengeClaims = {
  'generals-camp/traitor': {
    visible: 'the loyal disagree',
    harm: 'C is a traitor and the loyal disagree',
    turn: 'nobody has decided',
    result: 'the loyal agree and not L3 has not decided',
    sentences: {
      'The loyal lieutenants still act together.': { after: actTogether('L1 L2 L3') },
    },
  },
  'generals-camp/worlds': {
    visible:
      'the loyal disagree or (C is loyal and not (L1 has not decided or L2 has not decided) and not the loyal decide ATTACK)',
    harm: 'C is loyal and IC2 is violated',
    turn: 'the loyal decide ATTACK',
    result: 'the loyal obey and IC1 and IC2',
    sentences: {
      'L1 and L2 have compared their orders, so they act together.': {
        after: `L1 is loyal and L2 is loyal and not L1 received nothing from L2 about C and not L2 received nothing from L1 about C and ${actTogether('L1 L2')}`,
      },
      'No loyal lieutenant had a reason to doubt the order.': {
        after: forAll(
          'L1 L2',
          '# is a traitor or (# received ATTACK from C and (# received ATTACK from L1 about C or # received ATTACK from L2 about C))',
        ),
      },
    },
  },
  'generals-camp/worlds/2': {
    visible:
      'the loyal disagree or (C is loyal and not (L1 has not decided or L2 has not decided) and not the loyal decide ATTACK)',
    harm: 'C is a traitor and L1 is loyal and L2 is loyal and IC1 is violated',
    sentences: {
      'L1 and L2 have no conflicting orders, so they act together.': {
        after: `not exactly 1 of ${ofEach('L1 L2', '# received ATTACK from C')} and ${actTogether('L1 L2')}`,
      },
      'A loyal lieutenant now obeys C, whatever the other reports.': {
        after: `C is loyal and ${forAll('L1 L2', '# is a traitor or # decides ATTACK')}`,
      },
    },
  },
  'generals-signed/conspire': {
    visible: 'the loyal disagree',
    harm: 'L2 is loyal and L3 is loyal and the loyal disagree',
    sentences: {
      'L2 and L3 have passed on what they got in round 1, and still act together.': {
        after: `${forAll(ORDERS, 'not L2 received # from C or L3 received # from L2')} and ${forAll(ORDERS, 'not L3 received # from C or L2 received # from L3')} and ${actTogether('L2 L3')}`,
      },
    },
  },
  'pbft-one-lies/two': {
    visible:
      '(machine of S2 has X=1 or machine of S3 has X=1 or machine of S5 has X=1 or machine of S6 has X=1) and (machine of S2 has X=2 or machine of S3 has X=2 or machine of S5 has X=2 or machine of S6 has X=2)',
    harm: 'agreement is violated and exactly 2 of (prePrepared of S2 is 1 X=2) (prePrepared of S5 is 1 X=2) (prePrepared of S6 is 1 X=2)',
    sentences: {
      'Three correct replicas support one request, which leaves too few for the other.': {
        test: ({ after }) =>
          ['X=1', 'X=2'].some(
            (command) =>
              ['S2', 'S3', 'S5', 'S6'].filter((id) => supported(after, id) === command).length >= 3,
          ),
      },
      'The request that {node} supports has enough supporters, so {node} has executed it.': {
        after: forSome(
          'X=1 X=2',
          'prePrepared of {node} is 1 # and prepared of {node} is 1 # and machine of {node} has #',
        ),
      },
      '{node} supports X=2, and no other request.': {
        test: ({ after, node }) => supported(after, node) === 'X=2',
      },
    },
  },
  'pbft-three-phases/third': {
    visible:
      '((executed of S2 is 1 and machine of S2 has X=1) or (executed of S3 is 1 and machine of S3 has X=1) or (executed of S4 is 1 and machine of S4 has X=1)) and ((executed of S2 is 1 and machine of S2 has X=2) or (executed of S3 is 1 and machine of S3 has X=2) or (executed of S4 is 1 and machine of S4 has X=2))',
    harm: 'agreement is violated and view of S2 is 1 and not X=1 is committed at 1',
    turn: 'exactly 1 of (prepared of S2 is 1 X=1) (prepared of S3 is 1 X=1) (prepared of S4 is 1 X=1) and executed of S3 is 0 and executed of S4 is 0',
    result: 'agreement and X=2 is committed at 1',
    sentences: {
      'S2 holds the certificate itself, and always counts its own report.': {
        always: 'not X=2 is committed at 1',
        test: ({ after }) => replica(after, 'S2').prepared.length > 0,
      },
      'One of the three reports had the certificate, so S2 kept X=1 at number 1.': {
        test: ({ after, delivered }) =>
          reportsIn(delivered).some(hasCertificate) &&
          replica(after, 'S2').orders.some(
            ({ view, n, request }) => view === 1 && n === 1 && request.command === 'X=1',
          ),
      },
      'All replicas have executed the same request at number 1.': {
        after: `agreement and ${forNone('S1 S2 S3 S4', 'executed of # is 0')}`,
      },
      '{sender} reports its certificate for X=1, so S2 will keep that request.': {
        move: 'deliver ViewChange',
        always: 'not X=2 is committed at 1',
        test: ({ body }) => hasCertificate(body as ViewChange),
      },
      '{sender} reports no certificate. S2 needs one more report.': {
        move: 'deliver ViewChange',
        test: ({ body, delivered }) =>
          !hasCertificate(body as ViewChange) && reportsIn(delivered).length === 1,
      },
      '{node} is prepared, and executes X=1. Then the view change begins.': {
        move: 'deliver Prepare',
        after: 'prepared of {node} is 1 X=1 and machine of {node} has X=1 and view of S1 is 1, not begun',
      },
      '{node} is prepared, and waits. Then the view change begins.': {
        move: 'deliver Prepare',
        after: 'prepared of {node} is 1 X=1 and executed of {node} is 0 and view of S1 is 1, not begun',
      },
    },
  },
};
