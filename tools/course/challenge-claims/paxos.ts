import type { ChallengeClaims } from './claims.ts';

export const paxos: ChallengeClaims = {
  'paxos-four-phases/forbids': {
    visible: 'Agreement is violated',
    harm: 'cat is chosen at 1 and dog is chosen at 2 and A2 reported nothing for 2 and A3 reported nothing for 2',
    turn: '(A2 refused P1 and A2 promised 2) or (A3 refused P1 and A3 promised 2)',
    result: 'dog is chosen and not cat is chosen',
  },
  'paxos-already-chosen/witness': {
    visible:
      'at least 3 of (A1 accepted hen at 4) (A2 accepted hen at 4) (A3 accepted hen at 4) (A4 accepted hen at 4) (A5 accepted hen at 4)',
    harm: 'fox is chosen at 3 and hen is chosen at 4 and exactly 1 of (A1 reported nothing for 4) (A4 reported nothing for 4) (A5 reported nothing for 4)',
    turn: '(A1 reported fox at 3 for 4 or A4 reported fox at 3 for 4 or A5 reported fox at 3 for 4)',
    result:
      'fox is chosen at 4 and Agreement and ((A1 crashed and A1 promised 4) or (A4 crashed and A4 promised 4) or (A5 crashed and A5 promised 4))',
  },
  'paxos-duel/again': {
    visible: '(ballot of P2 is 4 or ballot of P1 is 5) and not something is chosen',
    harm: 'ballot of P2 is 4 and nothing is chosen and crashes were 0 and drops were 0',
  },
  'vr-primary-fails/which-log': {
    visible:
      '(b is committed at 1 and the latest view has a at 1) or (a is committed at 1 and the latest view has b at 1)',
    harm: 'Durability is violated and (op-number of S1 is 2 or op-number of S2 is 2 or op-number of S3 is 2) and b is committed at 1 and the latest view has a at 1',
    turn: 'Durability and not (lastNormal of S2 is 0 and lastNormal of S3 is 0)',
    result: 'Durability and Agreement',
  },
  'two-phase-commit-blocks/gone': {
    visible: 'C is down and P1 P2 P3 are in doubt',
    harm: 'C is down and P1 P2 P3 are in doubt and crashes were 1',
    turn: 'C is down and P1 aborted and P1 voted yes',
    result: 'P1 P2 P3 aborted and nobody is blocked',
  },
  'two-phase-commit-blocks/gone/2': {
    visible: 'Agreement is violated and (P1 committed or P2 committed or P3 committed)',
    harm: 'C committed and P1 P2 P3 voted yes and ((P1 timed out and P1 aborted) or (P2 timed out and P2 aborted) or (P3 timed out and P3 aborted))',
  },
};
