import type { ChallengeClaims } from './claims.ts';

export const foundations: ChallengeClaims = {
  'five-servers/bear': {
    visible: 'exactly 0 of (electable S2) (electable S3) (electable S4) (electable S5)',
    harm: `exactly 2 of (S2 is down) (S3 is down) (S4 is down) (S5 is down)`,
  },
  'same-order/order': {
    visible:
      'not (machine of M2 has price=5 or machine of M2 has price=6 or machine of M2 has price=8 or machine of M2 has price=9 or machine of M2 has price=10 or machine of M2 has price=11 or machine of M2 has price=12 or machine of M2 has price=13 or machine of M2 has price=14 or machine of M2 has price=15)',
    harm: 'machine of M1 has price=15 and State consistency is violated',
    turn: 'machine of M2 has price=5 or machine of M2 has price=6',
    result: 'Same order and State consistency and machine of M2 has price=15',
  },
  'quorums-whom/half': {
    visible: 'operation 1 of C1 completed with 7 and operation 2 of C1 completed with 6',
    harm: 'Linearizability is violated and exactly 1 of (value of S1 is 6) (value of S2 is 6) (value of S3 is 6)',
    turn: 'C1 is waiting',
    result: 'C1 has read 7 and Linearizability',
  },
  'quorums-reading/back': {
    visible: 'operation 1 of C2 completed with 7 and operation 2 of C2 completed with 6',
    harm: 'C2 has read 6 and not the history is sequentially consistent',
    turn: 'C2 is waiting and value of S2 is 6 and value of S3 is 6',
    result: 'C2 has read 7 and Linearizability',
  },
  'never-decides/post': {
    visible:
      'round of P1 is 2 and round of P2 is 2 and round of P3 is 2 and (preferences are 0 1 1 or preferences are 1 0 1)',
    harm: 'every node decided nothing and configuration is bivalent',
  },
};
