/** PBFT: Castro and Liskov, “Practical Byzantine Fault Tolerance” (OSDI 1999), with signatures. */
import { nextWrite } from '../../engine/workload.ts';
import { waiting } from '../kit/client.ts';
import { committedClaim, committedLog } from '../kit/committed.ts';
import { entriesOf } from '../kit/decided.ts';
import { clientRetry } from '../kit/options.ts';
import { messagesSent, messagesWere } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { adversary } from './adversary.ts';
import { logClaims } from './claims.ts';
import { client } from './client.ts';
import { optimizedReplica } from './replica.ts';
import { viewModel } from './view-model.ts';
import { someCorrectServer, toleratedFaults } from '../kit/lies.ts';
import { clientClaims, machineClaim, requestsOf, withConflictingReads } from '../kit/replicas.ts';
import { history } from './history.ts';
import { propertiesOf } from './properties.ts';
import { scenarios } from './scenarios.ts';
import { onWire, type ReplicaState } from './state.ts';
import { switches } from './switches.ts';
import { pseudocode } from './pseudocode.ts';
import { refusesClient } from '../kit/client-facts.ts';
import { fieldClaims } from '../kit/field-claims.ts';
import { keyEvent, quorum, replicaFacts, valueOf } from './facts.ts';
import { fields, fieldValues } from './fields.ts';
import { verbs } from './verbs.ts';
import { fingerprintOf } from '../../engine/fingerprint.ts';
import type { Sometimes } from '../../engine/property.ts';

/** What a search of PBFT should reach. If it never does, finding no violation says little. */
const sometimes: Readonly<Record<string, Sometimes>> = {
  EXECUTED: someCorrectServer<ReplicaState>(
    'a correct replica executes a request',
    ({ executed }) => executed > 0,
  ),
  'NEW-VIEW': someCorrectServer<ReplicaState>(
    'a view change completes',
    ({ view, active }) => active && view > 0,
  ),
  CARRIED: someCorrectServer<ReplicaState>(
    'a prepared request is carried into a new view',
    ({ orders, prepared }) =>
      orders.some(({ n, view, request }) =>
        prepared.some(
          ({ says }) =>
            says.n === n && says.view < view && fingerprintOf(says.request) === fingerprintOf(request),
        ),
      ),
  ),
};

const cite = 'Castro & Liskov 1999';

export const pbft = defineProtocol({
  id: 'pbft',
  title: 'PBFT',
  epoch: 'view',
  cite,
  kinds: {
    server: { ...optimizedReplica, ...replicaFacts },
    client,
  },
  options: {
    enough: {
      label: 'Replicas for f faults',
      says: 'How f follows from the number of replicas n. A quorum is n − f. With 3f, two of three replicas are a quorum, which is unsafe.',
      value: '3f + 1',
      oneOf: ['3f + 1', '3f'],
      weakens: ({ options, cluster }) =>
        // At other sizes, both formulas give the same f.
        options.enough === '3f' && cluster.byKind.get('server')!.length % 3 === 0
          ? 'There are only 3f replicas for f faults.'
          : undefined,
    },
    checkpoint: {
      label: 'Checkpoint every',
      says: 'Requests between checkpoints. The water marks are twice this far apart.',
      value: 4,
      min: 1,
      max: 100,
      tries: [1, 2, 4],
    },
    patience: {
      spelling: 'timeout',
      label: 'View-change timeout',
      says: 'Milliseconds that a replica waits for a request to execute. It doubles with each view that makes no progress.',
      value: 150,
      min: 20,
      max: 5000,
    },
    clientRetry,
    answers: {
      label: 'Reply after',
      says: 'Replying after prepare is tentative execution. It saves one message delay, but the client needs matching replies from a quorum.',
      value: 'commit',
      oneOf: ['commit', 'prepare'],
    },
    reads: {
      label: 'Reads',
      says: 'Whether X? is ordered like a write or answered at once. For the latter, the client needs matching replies from a quorum.',
      value: 'in order',
      oneOf: ['in order', 'at once'],
    },
  },
  network: { latencyMin: 10, latencyMax: 24, loss: 0, duplication: 0 },
  switches,
  history,
  properties: propertiesOf(cite),
  auxiliary: ['KEPT'],
  sometimes,
  keyEvent,
  isRefusal: refusesClient,
  viewModel,
  onWire,
  teaching: async () => (await import('./teaching.ts')).teaching,
  importLemmas: () => import('./lemmas/all.ts'),
  workload: { next: nextWrite },
  commitment: { log: entriesOf(committedLog, valueOf), bySlot: true },
  quorum,
  rotatesLeader: true,
  mainTimer: (_, { kind }) => (kind === 'server' ? 'patience' : undefined),
  scenarios,
  waiting: (world) => waiting(world).filter((id) => !(id in world.byzantine)),
  adversary,
  tolerates: ({ cluster }) => toleratedFaults(cluster.byKind.get('server')!.length),
  requests: (world) =>
    world.setup.options.reads === 'at once'
      ? withConflictingReads(world, requestsOf(world))
      : requestsOf(world),
  claims: [
    committedClaim,
    ...logClaims,
    machineClaim,
    ...clientClaims,
    messagesSent,
    messagesWere('Prepare'),
    ...fieldClaims(fields, fieldValues),
  ],
  verbs,
  pseudocode,
  ruleGroups: {
    RQ: 'Requests',
    PP: 'Pre-prepare',
    PR: 'Prepare',
    CM: 'Commit',
    EX: 'Execution',
    EA: 'Optimizations',
    CK: 'Checkpoints',
    VC: 'View change',
    NV: 'New view',
    CU: 'Catching up',
    CL: 'Clients',
  },
  sizes: [{ server: [3, 10], client: [1, 3] }],
  searchClusters: [
    { server: 4, client: 2 },
    { server: 4, client: 1 },
    { server: 7, client: 1 },
  ],
});
