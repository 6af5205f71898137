import type { ChallengeClaims } from './claims.ts';

export const byzantine: ChallengeClaims = {
  'generals-camp/traitor': {
    visible: 'the loyal disagree',
    harm: 'C is a traitor and the loyal disagree',
    turn: 'nobody has decided',
    result: 'the loyal agree and not L3 has not decided',
  },
  'generals-camp/worlds': {
    visible:
      'the loyal disagree or (C is loyal and not (L1 has not decided or L2 has not decided) and not the loyal decide ATTACK)',
    harm: 'C is loyal and IC2 is violated',
    turn: 'the loyal decide ATTACK',
    result: 'the loyal obey and IC1 and IC2',
  },
  'generals-camp/worlds/2': {
    visible:
      'the loyal disagree or (C is loyal and not (L1 has not decided or L2 has not decided) and not the loyal decide ATTACK)',
    harm: 'C is a traitor and L1 is loyal and L2 is loyal and IC1 is violated',
  },
  'generals-signed/conspire': {
    visible: 'the loyal disagree',
    harm: 'L2 is loyal and L3 is loyal and the loyal disagree',
  },
  'pbft-one-lies/two': {
    visible:
      '(machine of S2 has X=1 or machine of S3 has X=1 or machine of S5 has X=1 or machine of S6 has X=1) and (machine of S2 has X=2 or machine of S3 has X=2 or machine of S5 has X=2 or machine of S6 has X=2)',
    harm: 'agreement is violated and exactly 2 of (prePrepared of S2 is 1 X=2) (prePrepared of S5 is 1 X=2) (prePrepared of S6 is 1 X=2)',
  },
  'pbft-three-phases/third': {
    visible:
      '((executed of S2 is 1 and machine of S2 has X=1) or (executed of S3 is 1 and machine of S3 has X=1) or (executed of S4 is 1 and machine of S4 has X=1)) and ((executed of S2 is 1 and machine of S2 has X=2) or (executed of S3 is 1 and machine of S3 has X=2) or (executed of S4 is 1 and machine of S4 has X=2))',
    harm: 'agreement is violated and view of S2 is 1 and not X=1 is committed at 1',
    turn: 'exactly 1 of (prepared of S2 is 1 X=1) (prepared of S3 is 1 X=1) (prepared of S4 is 1 X=1) and executed of S3 is 0 and executed of S4 is 0',
    result: 'agreement and X=2 is committed at 1',
  },
};
