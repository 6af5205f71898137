/** Viewstamped Replication: Oki and Liskov 1988, as revisited by Liskov and Cowling in 2012. */
import { nextWrite } from '../../engine/workload.ts';
import { type Node, type NodeId, nodeOf, nodesOf } from '../../engine/world.ts';
import { quorumClientOf } from '../kit/client-kinds.ts';
import { waiting } from '../kit/client.ts';
import { entriesOf } from '../kit/decided.ts';
import { firstRunning } from '../kit/main-timer.ts';
import { voters } from '../kit/members.ts';
import { clientRetry, leaseOf } from '../kit/options.ts';
import { claim, messagesSent, messagesWere, unless } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { askVerb, clientClaims, machineClaim, requestsOf, withConflictingReads } from '../kit/replicas.ts';
import { viewModel } from './view-model.ts';
import { CHANGE } from './epochs.ts';
import { history } from './history.ts';
import { properties, sometimes } from './properties.ts';
import { firstGroup, primaryOf, quorumOf, VR as cite } from './shared-steps.ts';
import { replica } from './replica.ts';
import { scenarios } from './scenarios.ts';
import type { ReplicaState } from './state.ts';
import { switches } from './switches.ts';
import { pseudocode } from './pseudocode.ts';
import { refusesClient } from '../kit/client-facts.ts';
import { ofKind } from '../kit/node-groups.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { fieldClaims } from '../kit/field-claims.ts';
import { keyEvent, replicaFacts, committedLog, quorum } from './facts.ts';
import { fields, fieldValues } from './fields.ts';

const isPrimary = claim<{ node: NodeId; number: number }>(
  '{node} is primary of view {number}',
  'S2 is primary of view 1',
  ({ world }, { node, number }) => {
    const { up, kind, state } = nodeOf(world, node) as Node<ReplicaState>;
    if (!up || kind !== 'server') return `${node} is ${up ? 'a client' : 'down'}`;
    const { status, view, members } = state;
    if (status !== 'normal' || view !== number) return `${node} has status ${status} in view ${view}`;
    return unless(primaryOf(view, members) === node, `${node} is a backup`);
  },
);

/** The first request to be committed there, even if a later view has lost it. */
const isCommitted = claim<{ word: string; number: number }>(
  '{word} is committed at {number}',
  'X=1 is committed at 1',
  ({ world, history }, { word, number }) => {
    const found = committedLog(world, history).at(number)?.command;
    return unless(found === word, `${found ?? 'no request'} is committed there`);
  },
);

const isLogged = claim<{ word: string; number: number }>(
  'the latest view has {word} at {number}',
  'the latest view has X=1 at 1',
  ({ world }, { word, number }) => {
    const [latest] = (nodesOf(world, 'server') as readonly Node<ReplicaState>[])
      .map(({ state }) => state)
      .sort((a, b) => b.epoch - a.epoch || b.lastNormal - a.lastNormal || b.log.length - a.log.length);
    const found = latest!.log.at(number)?.command;
    return unless(found === word, `it has ${found ?? 'no request'} there`);
  },
);

/** Raft's wording of the field claim `members of S1 is …`. */
const membersAre = valueClaim(
  ofKind<Node<ReplicaState>>('server'),
  'members of {node} are {text}',
  'members of S1 are S1 S2 S3',
  ({ state }) => state.members,
);

const fieldNames = { executed: 'commit-number' };

export const vr = defineProtocol({
  id: 'vr',
  title: 'Viewstamped Replication',
  epoch: 'view',
  cite,
  kinds: {
    server: { ...replica, ...replicaFacts },
    client: quorumClientOf(`${cite} §4.1`, (c) =>
      c.options.answers === 'prepare' ? quorumOf(firstGroup(c.idsOf('server'), c.options).length) : 1,
    ),
  },
  options: {
    answers: {
      label: 'Reply at',
      says: 'At commit, only the primary replies. At prepare, every replica replies and the client waits for f + 1 matching replies, which saves one message delay.',
      value: 'commit',
      oneOf: ['commit', 'prepare'],
    },
    prepare: {
      label: 'Prepare recipients',
      says: 'All backups, or just enough (f) for a quorum. The others catch up after the next heartbeat.',
      value: 'all',
      oneOf: ['all', 'enough'],
    },
    batches: {
      label: 'Batching',
      says: 'Requests that arrive while a batch is in progress are sent together in the next one.',
      value: false,
    },
    patience: {
      spelling: 'timeout',
      label: 'View-change timeout',
      says: 'The minimum simulated ms that a backup waits for the primary. It doubles after each failed view change.',
      value: 120,
      min: 20,
      max: 5000,
    },
    idle: {
      label: 'Heartbeat interval',
      says: 'Simulated ms after which an idle primary sends Commit.',
      value: 50,
      min: 5,
      max: 1000,
    },
    voters: { ...voters, max: 7, tries: [0, 3] },
    lease: leaseOf('view-change timeout', 'the primary'),
    clientRetry,
  },
  network: { latencyMin: 10, latencyMax: 24, loss: 0, duplication: 0 },
  switches,
  history,
  properties,
  auxiliary: ['HELD'],
  sometimes,
  keyEvent,
  isRefusal: refusesClient,
  viewModel,
  teaching: async () => (await import('./teaching.ts')).teaching,
  searchGuides: async () => (await import('./search-guides.ts')).guides,
  importLemmas: () => import('./lemmas/all.ts'),
  stateModel: async () => (await import('./states/model.ts')).vrStates,
  workload: { next: nextWrite },
  commitment: { log: entriesOf(committedLog) },
  scenarios,
  waiting,
  rotatesLeader: true,
  quorum,
  mainTimer: firstRunning('lease', 'patience'),
  // Recovery needs a quorum with intact state. A replaced replica that crashes before the new group starts
  // cannot recover.
  mayCrash(world) {
    const all = world.nodes.filter((node) => node.kind === 'server');
    const newest = all.reduce((a, b) => (b.state.epoch > a.state.epoch ? b : a)).state;
    const { length } = newest.members;
    const begun = all.filter(
      ({ up, state: { status, epoch } }) => up && status === 'normal' && epoch === newest.epoch,
    );
    // Once a quorum of the new group has started, the replaced replicas are not needed.
    const replicas =
      begun.length < quorumOf(length) ? all : all.filter(({ id }) => newest.members.includes(id));
    const away = replicas.filter(
      ({ up, state: { status, epoch, executed } }) =>
        !up || status === 'recovering' || (status === 'outside' && epoch > 0 && executed === 0),
    );
    return away.length < length - quorumOf(length);
  },
  /** Reconfigures to another group of the same size, if there are spare servers. */
  adminCommands(world) {
    const ids = world.setup.cluster.byKind.get('server')!;
    const { state } = world.nodes.find((node) => node.kind === 'server')!;
    const turned = ids.map((_, i) => ids[(i + world.now) % ids.length]!).slice(0, state.members.length);
    const command = `${CHANGE}${turned.join(' ')}`;
    return state.members.length === ids.length
      ? []
      : requestsOf(world).map((one) => ({ ...one, command }) as typeof one);
  },
  requests: (world) =>
    Number(world.setup.options.lease) > 0
      ? withConflictingReads(world, requestsOf(world))
      : requestsOf(world),
  claims: [
    isPrimary,
    isCommitted,
    isLogged,
    membersAre,
    machineClaim,
    ...clientClaims,
    messagesSent,
    messagesWere('Prepare'),
    ...fieldClaims(fields, fieldValues, fieldNames),
  ],
  verbs: [askVerb],
  fieldNames,
  pseudocode,
  ruleGroups: {
    N: 'Normal operation',
    ST: 'State transfer',
    V: 'View change',
    R: 'Recovery',
    B: 'Batching',
    L: 'Leases',
    E: 'Reconfiguration',
    CL: 'Clients',
  },
  sizes: [{ server: [3, 7], client: [1, 9] }],
  searchClusters: [
    { server: 3, client: 2 },
    { server: 3, client: 1 },
    { server: 5, client: 1 },
  ],
});
