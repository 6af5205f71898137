/** Lab scenarios for two-phase commit. */
import type { Scenario } from '../../engine/protocol.ts';

const nodes = { coordinator: 1, participant: 3 };

/** All vote yes, and the coordinator crashes before its decision arrives. */
const COORDINATOR_CRASHES = ['begin', 'collect votes', 'drop all', 'crash C'];

export const scenarios: readonly Scenario[] = [
  {
    id: 'three',
    title: 'Three databases, one transaction',
    says: 'C is about to send Prepare. Have P2 vote no, or crash a node.',
    nodes,
  },
  {
    id: 'no-vote',
    title: 'One participant votes no',
    says: 'P2 cannot commit, so the whole transaction must abort.',
    nodes,
    script: ['P2 votes no'],
  },
  {
    id: 'coordinator-dies',
    title: 'Coordinator failure',
    says: 'All voted yes, and C crashed before its decision reached them. They stay blocked until you restart C.',
    nodes,
    options: { termination: 'everybody' },
    script: COORDINATOR_CRASHES,
  },
  {
    id: 'told-one',
    title: 'Cooperative termination',
    says: 'C crashed after its decision reached only P1. P2 and P3 will time out and learn it from P1.',
    nodes,
    options: { termination: 'everybody' },
    script: ['begin', 'collect votes', 'crash C after reaching P1', 'settle'],
  },
  {
    id: 'bare',
    title: 'The basic protocol',
    says: 'Only the two phases, without timeouts or retransmission. Submit "begin" to C.',
    nodes,
    options: { acks: false, retry: false, timeouts: false },
  },
];
