import type { ChallengeClaims } from './claims.ts';

export const foundations: ChallengeClaims = {
  'five-servers/bear': {
    visible: 'exactly 0 of (electable S2) (electable S3) (electable S4) (electable S5)',
    harm: `exactly 2 of (S2 is down) (S3 is down) (S4 is down) (S5 is down)`,
  },
  'same-order/order': {
    visible: 'machine of M1 has price=15 and State consistency is violated',
    harm: 'machine of M1 has price=15 and State consistency is violated',
    turn: 'machine of M2 has price=5 or machine of M2 has price=6',
    result: 'Same order and State consistency',
  },
  'quorums-whom/half': {
    visible:
      'Linearizability is violated and exactly 1 of (value of S1 is 6) (value of S2 is 6) (value of S3 is 6)',
    harm: 'Linearizability is violated and exactly 1 of (value of S1 is 6) (value of S2 is 6) (value of S3 is 6)',
    turn: 'C1 is waiting',
    result: 'C1 is waiting and (after settle: C1 has read 7)',
  },
  'quorums-reading/back': {
    visible: 'C2 has read 6 and not the history is sequentially consistent',
    harm: 'C2 has read 6 and not the history is sequentially consistent',
    turn: 'C2 is waiting and value of S2 is 6 and value of S3 is 6',
    result: 'C2 has read 7 and Linearizability',
  },
  'never-decides/post': {
    visible: 'every node decided nothing and preferences are 0 1 1',
    harm: 'every node decided nothing and preferences are 0 1 1',
  },
};
