/**
 * Tangaroa: Copeland and Zhong’s “Byzantine Fault Tolerant Raft”, a class project (Stanford, 2014). It is
 * unsafe: Cachin and Vukolić (2017) explain why, and a scene shows a violation with every rule on.
 */
import { nextWrite } from '../../engine/workload.ts';
import type { Node } from '../../engine/world.ts';
import { entriesOf } from '../kit/decided.ts';
import { durability } from '../kit/durability.ts';
import { toleratedFaults, someCorrectServer } from '../kit/lies.ts';
import { quorumClientOf } from '../kit/client-kinds.ts';
import { waiting } from '../kit/client.ts';
import { committedClaim, committedLog } from '../kit/committed.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { clientRetry } from '../kit/options.ts';
import { messagesSent, messagesWere } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { askVerb, clientClaims, machineClaim, requestsOf } from '../kit/replicas.ts';
import { type ServiceHistory, serviceProperties } from '../kit/service.ts';
import { fieldClaims } from '../kit/field-claims.ts';
import { adversary } from './adversary.ts';
import { history, type TangaroaHistory } from './commitment.ts';
import { viewModel } from './view-model.ts';
import { scenarios } from './scenarios.ts';
import { server } from './server.ts';
import type { ServerState } from './state.ts';
import { switches } from './switches.ts';
import { isRefusal, keyEvent, serverFacts, quorum } from './facts.ts';
import { fields, fieldValues } from './fields.ts';

const cite = 'Copeland & Zhong 2014';

const fieldNames = { print: 'hash', drawer: 'lazyVote' };

export const tangaroa = defineProtocol({
  id: 'tangaroa',
  title: 'Tangaroa',
  epoch: 'term',
  cite,
  kinds: {
    server: { ...server, ...serverFacts },
    client: quorumClientOf(cite, (c) =>
      c.isEnabled('TSW-REPLIES') ? toleratedFaults(c.idsOf('server').length) + 1 : 1,
    ),
  },
  options: {
    electionMin: {
      label: 'Election timeout',
      says: 'The minimum wait, in milliseconds, before a follower votes or becomes a candidate. The maximum is twice as long.',
      value: 150,
      min: 20,
      max: 5000,
    },
    heartbeat: {
      label: 'Heartbeat interval',
      says: 'Milliseconds between the leader’s heartbeats.',
      value: 50,
      min: 5,
      max: 1000,
    },
    clientRetry,
  },
  network: { latencyMin: 10, latencyMax: 24, loss: 0, duplication: 0 },
  switches,
  history,
  properties: {
    ...serviceProperties(cite),
    'ONE-LEADER': propertyOf<ServiceHistory>(
      'ONE-LEADER',
      {
        name: 'Election safety',
        cite,
        says: 'No two correct servers follow different leaders in one term.',
      },
      (event) => {
        const change = changedNode(event);
        if (change?.is.kind !== 'server' || change.is.id in event.after.byzantine) return undefined;
        const { id, state } = change.is as Node<ServerState>;
        if (state.leader === null) return undefined;
        const other = (event.after.nodes as readonly Node<ServerState>[]).find(
          (node) =>
            node.kind === 'server' &&
            !(node.id in event.after.byzantine) &&
            node.state.term === state.term &&
            node.state.leader !== null &&
            node.state.leader !== state.leader,
        );
        return other
          ? {
              says: `In term ${state.term} ${id} follows ${state.leader}, and ${other.id} follows ${other.state.leader}.`,
              nodes: [id, other.id],
            }
          : undefined;
      },
    ),
    KEPT: durability<TangaroaHistory>('KEPT', cite, 'A committed entry keeps its index in every later term.'),
  },
  auxiliary: ['KEPT'],
  keyEvent,
  isRefusal,
  viewModel,
  teaching: async () => (await import('./teaching.ts')).teaching,
  workload: { next: nextWrite, awaitsLeader: true },
  commitment: { log: entriesOf(committedLog) },
  quorum,
  scenarios,
  waiting,
  adversary,
  tolerates: ({ cluster }) => toleratedFaults(cluster.byKind.get('server')!.length),
  unsafe: ['AGREE', 'RESULT', 'TOLD', 'KEPT'],
  sometimes: {
    LEADER: someCorrectServer<ServerState>(
      'a correct server accepts a leader',
      ({ leader }) => leader !== null,
    ),
    EXECUTED: someCorrectServer<ServerState>(
      'a correct server executes a request',
      ({ executed }) => executed > 0,
    ),
    CARRIED: someCorrectServer<ServerState>(
      'an entry survives a change of leader',
      ({ leader, log, term }) => leader !== null && (log.at(1)?.term ?? term) < term,
    ),
  },
  requests: requestsOf,
  claims: [
    committedClaim,
    machineClaim,
    ...clientClaims,
    messagesSent,
    messagesWere('Stored'),
    ...fieldClaims(fields, fieldValues, fieldNames),
  ],
  verbs: [askVerb],
  fieldNames,
  ruleGroups: {
    SRV: 'Startup',
    CR: 'Requests',
    AE: 'Log replication',
    CM: 'Commitment',
    LD: 'Heartbeats',
    RV: 'Elections',
    CL: 'Clients',
  },
  sizes: [{ server: [4, 10], client: [1, 3] }],
  searchClusters: [
    { server: 4, client: 2 },
    { server: 4, client: 1 },
    { server: 7, client: 1 },
  ],
});
