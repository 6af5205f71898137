import type { ChallengeClaims } from './claims.ts';

export const byzantine: ChallengeClaims = {
  'generals-camp/traitor': {
    visible: 'C is a traitor and the loyal disagree',
    harm: 'C is a traitor and the loyal disagree',
    turn: 'nobody has decided',
    result: 'the loyal agree and not L3 has not decided',
  },
  'generals-camp/worlds': {
    visible: 'C is loyal and IC2 is violated',
    harm: 'C is loyal and IC2 is violated',
  },
  'generals-signed/conspire': {
    visible: 'L2 is loyal and L3 is loyal and the loyal disagree',
    harm: 'L2 is loyal and L3 is loyal and the loyal disagree',
  },
  'pbft-one-lies/two': {
    visible:
      'agreement is violated and exactly 2 of (prePrepared of S2 is 1 X=2) (prePrepared of S5 is 1 X=2) (prePrepared of S6 is 1 X=2)',
    harm: 'agreement is violated and exactly 2 of (prePrepared of S2 is 1 X=2) (prePrepared of S5 is 1 X=2) (prePrepared of S6 is 1 X=2)',
  },
  'pbft-three-phases/third': {
    visible: 'agreement is violated and view of S2 is 1 and not X=1 is committed at 1',
    harm: 'agreement is violated and view of S2 is 1 and not X=1 is committed at 1',
    turn: 'exactly 1 of (prepared of S2 is 1 X=1) (prepared of S3 is 1 X=1) (prepared of S4 is 1 X=1) and executed of S3 is 0 and executed of S4 is 0',
    result: 'agreement and X=2 is committed at 1',
  },
};
