import type { ChallengeClaims } from './claims.ts';

export const paxos: ChallengeClaims = {
  'paxos-four-phases/forbids': {
    visible:
      'cat is chosen at 1 and dog is chosen at 2 and A2 reported nothing for 2 and A3 reported nothing for 2',
    harm: 'cat is chosen at 1 and dog is chosen at 2 and A2 reported nothing for 2 and A3 reported nothing for 2',
    turn: 'not cat is chosen and (A2 promised 2 or A3 promised 2)',
    result: 'dog is chosen and not cat is chosen',
  },
  'paxos-already-chosen/witness': {
    visible:
      'fox is chosen at 3 and hen is chosen at 4 and exactly 1 of (A1 reported nothing for 4) (A4 reported nothing for 4) (A5 reported nothing for 4)',
    harm: 'fox is chosen at 3 and hen is chosen at 4 and exactly 1 of (A1 reported nothing for 4) (A4 reported nothing for 4) (A5 reported nothing for 4)',
    turn: '(A1 crashed and A1 promised 4) or (A4 crashed and A4 promised 4) or (A5 crashed and A5 promised 4)',
    result: 'fox is chosen at 4 and Agreement',
  },
  'paxos-duel/again': {
    visible: 'ballot of P2 is 4 and nothing is chosen and crashes were 0 and drops were 0',
    harm: 'ballot of P2 is 4 and nothing is chosen and crashes were 0 and drops were 0',
  },
  'vr-primary-fails/which-log': {
    visible:
      'Durability is violated and (op-number of S1 is 2 or op-number of S2 is 2 or op-number of S3 is 2) and not commit-number of S1 is 2',
    harm: 'Durability is violated and (op-number of S1 is 2 or op-number of S2 is 2 or op-number of S3 is 2) and not commit-number of S1 is 2',
    turn: 'Durability and not (lastNormal of S2 is 0 and lastNormal of S3 is 0)',
    result: 'Durability and Agreement',
  },
  'two-phase-commit-blocks/gone': {
    visible: 'C is down and P1 P2 P3 are in doubt and crashes were 1',
    harm: 'C is down and P1 P2 P3 are in doubt and crashes were 1',
  },
};
