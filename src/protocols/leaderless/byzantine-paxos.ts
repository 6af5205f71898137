/**
 * Byzantine Paxos with a leader: Lamport, “Byzantizing Paxos by Refinement” (DISC 2011). The leader proposes
 * a value with the reports that prove it safe. A silent or equivocating leader can only waste its ballot.
 */
import { defineProtocol } from '../kit/protocol.ts';
import { adversaryWithLeader } from './adversary.ts';
import { serverWithLeader } from './kinds.ts';
import { serverFacts, spec } from './leaderless.ts';
import { cite, leaderOf } from './real-leader.ts';
import { switchesOfBallots } from './switches.ts';

const server: typeof serverWithLeader = {
  ...serverWithLeader,
  ...serverFacts,
  leads: (state, id, { setup }) => leaderOf(state, setup.cluster.ids) === id,
};

export const byzantinePaxos = defineProtocol({
  ...spec,
  id: 'byzantine-paxos',
  title: 'Byzantine Paxos',
  cite,
  kinds: { server },
  adversary: adversaryWithLeader,
  switches: switchesOfBallots('BP.2'),
  viewModel: {
    ...spec.viewModel,
    fields: (node, world) => spec.viewModel.fields(node, world).filter(({ name }) => name !== 'proposals'),
  },
  teaching: async () => (await import('./teaching.ts')).byzantinePaxos,
  scenarios: [
    {
      id: 'four',
      title: 'Four servers (f = 1)',
      says: 'The servers lead ballots in turn. Make the leader Byzantine and watch its ballot fail.',
      nodes: { server: 4 },
      seed: 1,
    },
    {
      id: 'seven',
      title: 'Seven servers (f = 2)',
      says: 'Two Byzantine leaders in a row can make two ballots fail.',
      nodes: { server: 7 },
      seed: 1,
    },
  ],
  claims: spec.claims.filter(({ pattern }) => !pattern.startsWith('proposals ')),
  ruleGroups: { LP: 'Ballots', BP: 'The leader' },
});
