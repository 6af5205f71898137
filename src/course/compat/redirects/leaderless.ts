import type { RedirectTable } from './table.ts';

export const leaderless: RedirectTable = {
  stops: {
    'leaderless-clocks/more/fire-round-2': 'leaderless-clocks/more/settle',
    'leaderless-from-paxos/known/answer-known': 'leaderless-from-paxos/known/settle',
    'leaderless-from-paxos/three/s1-says-2': 'leaderless-from-paxos/three/every-node',
    'leaderless-from-paxos/proof/fire-round': 'leaderless-from-paxos/proof/s2-says',
    'leaderless-from-paxos/proof/settle': 'leaderless-from-paxos/proof/every-node',
    'leaderless-together/liar/fire-round-2': 'leaderless-together/liar/settle',
  },
  questions: {
    'leaderless-from-paxos/known': null,
  },
};
