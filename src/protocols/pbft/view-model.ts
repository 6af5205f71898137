/** The view model of PBFT. */
import type {
  NodeDisplay,
  RunEvent,
  LogDisplay,
  AgreementInstance,
  ViewModel,
  Quorum,
} from '../../engine/view-model.ts';
import type { Message, Node, World } from '../../engine/world.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import type { ClientState } from '../kit/client.ts';
import { committedRow } from '../kit/committed.ts';
import { clientDisplay } from '../kit/client-view-model.ts';
import { clientFields } from '../kit/client-fields.ts';
import { fieldsFrom, sessionsIn } from '../kit/replica-view-model.ts';
import type { ServiceHistory } from '../kit/service.ts';
import { certificatesAt, votesAt } from './certificates.ts';
import { conflictingQuorums } from './conflict.ts';
import { replicaFacts } from './facts.ts';
import { messageDisplay, nameOf, names, requestCell } from './messages.ts';
import { primaryOf } from './quorums.ts';
import { type PbftBody, type ReplicaState } from './state.ts';
import type { OwnViewModel } from '../kit/definition.ts';
import { declaredLog } from '../kit/declared-display.ts';
import { fields, fieldValues, logFields, tentativeOf } from './fields.ts';
import { toneOf } from '../kit/value-tone.ts';

const facts = declaredFacts({ server: replicaFacts });

type Replica = Node<ReplicaState>;
const isReplica = (node: Node): node is Replica => node.kind === 'server';

function replicaDisplay({ id, up, state }: Replica, { byzantine }: World): Partial<NodeDisplay> {
  if (!up) return { role: 'crashed' };
  // This timer runs only while a replica is waiting, which is worth showing even when timers are held.
  const ring = { timer: 'patience' };
  if (!state.active) return { role: id in byzantine ? 'replica' : 'view change', ...ring };
  const [early] = tentativeOf(state);
  if (early) return { ...ring, badge: `tentative ${nameOf(early.request)}` };
  const last = state.committed.find(({ n }) => n === state.executed);
  if (last) return { ...ring, badge: `executed ${nameOf(last.request)}` };
  return {
    ...ring,
    isRoutine: true,
    ...(state.executed > 0 && { badge: `executed through ${state.executed}` }),
  };
}

/** Shows the result that the client accepted, since a Byzantine replica may have made it up. */
function displayWithResult(state: ClientState): NodeDisplay {
  const last = state.pending ? undefined : state.answers.at(-1);
  // A compact node has no room for a long key, so `ticket=1` becomes `got 1`.
  const value = last && /^\w{4,}=(.+)$/.exec(last.response)?.[1];
  return {
    ...clientDisplay(state),
    ...(last && { badge: `got ${last.response}` }),
    ...(value && { result: `got ${value}` }),
  };
}

function logOf(replica: Replica): LogDisplay {
  const { stable, proof, executed } = replica.state;
  const [early] = tentativeOf(replica.state);
  return {
    ...declaredLog(facts.log(replica)!, (index, { value, isKnown: known = false, isProvisional }) => {
      const cell = { ...requestCell((value as string | null) ?? 'null'), known };
      if (value === null) return { ...cell, kind: 'noop' };
      if (known || index <= executed) return cell;
      return { ...cell, kind: isProvisional ? 'pre-prepared' : 'prepared' };
    }),
    commitName: 'last executed',
    ...(early && { tentative: early.n }),
    bySlot: true,
    ...(proof && {
      snapshot: {
        isCheckpoint: true,
        index: stable,
        epoch: 0,
        values: Object.entries(proof.says.state.machine),
        sessions: sessionsIn(proof.says.state.sessions),
        members: [],
      },
    }),
  };
}

/** The certificates completed in this step. */
const completedQuorums = ({ fired, after }: RunEvent): readonly Quorum[] =>
  fired.flatMap(({ node, rule, proof }): readonly Quorum[] => {
    if (!proof || proof.length < 2 || !['PR.2', 'CM.3', 'NV.1', 'CK.2', 'CL.2', 'CL.2e'].includes(rule))
      return [];
    const members = proof.map(({ by }) => by);
    const body = proof[0]!.body as PbftBody;
    const says = {
      Prepare: () => `${node} is prepared`,
      Commit: () => `${node} has a commit certificate`,
      ViewChange: () => `${node} starts the new view`,
      Checkpoint: () => `${node} has a stable checkpoint`,
      ClientReply: () => `${node} has ${members.length} matching replies`,
      EarlyReply: () => `${node} has ${members.length} matching replies`,
    }[body.type as 'Prepare']();
    if (body.type !== 'Prepare')
      return [{ members, says, decides: true, isCertificate: body.type === 'Commit' }];
    // The primary's PRE-PREPARE is part of a prepared certificate.
    const primary = primaryOf(body.view, after.setup.cluster.byKind.get('server')!);
    return [{ members: [primary, ...members], says, decides: true, tone: 'accent', isCertificate: true }];
  });

/** Once replicas have diverged, the quorums that caused it stay in the figure instead of later certificates. */
const quorumsOf: ViewModel['quorums'] = (event, history) => {
  const conflict = conflictingQuorums(event.after, (history as ServiceHistory | undefined)?.disputed ?? []);
  return conflict.length > 0 ? conflict : completedQuorums(event);
};

/** What a message is about: a client's request, by its number, or a view. */
function instanceOf({
  from,
  to,
  body,
}: Pick<Message<PbftBody>, 'from' | 'to' | 'body'>): AgreementInstance | undefined {
  switch (body.type) {
    case 'ClientRequest':
    case 'Read':
      return { label: `${from} ${body.seq}`, value: body.command };
    case 'ClientReply':
    case 'EarlyReply':
      return { label: `${to} ${body.seq}` };
    case 'Relay':
      return { label: `${body.request.client} ${body.request.seq}`, value: body.request.command };
    case 'PrePrepare':
    case 'Prepare':
    case 'Commit': {
      const { n, view, request } = body;
      const on = request.noop ? `nothing at ${n}` : `${request.client} ${request.seq}`;
      return {
        label: on,
        sequenceNumber: n,
        epoch: view,
        value: nameOf(request),
        tone: toneOf(nameOf(request)),
      };
    }
    case 'ViewChange':
    case 'NewView':
      return { label: `view ${body.view}` };
    case 'Checkpoint':
    case 'Status':
      return undefined;
  }
}

export const viewModel = {
  firstEpoch: 0,
  names: { ...names, patience: 'view-change' },
  embedded(sent) {
    const body = sent as PbftBody;
    return body.type === 'NewView' ? body.orders.map((order) => ({ type: 'PrePrepare', ...order })) : [];
  },
  phases: [
    { title: 'request', types: ['ClientRequest', 'Relay', 'Read'] },
    { title: 'pre-prepare', types: ['PrePrepare'], perSequenceNumber: true },
    { title: 'prepare', types: ['Prepare'], perSequenceNumber: true },
    { title: 'commit', types: ['Commit'], perSequenceNumber: true },
    { title: 'reply', types: ['ClientReply', 'EarlyReply'] },
    { title: 'view change', types: ['ViewChange'] },
    { title: 'new view', types: ['NewView'] },
  ],
  instanceOf: (said) => instanceOf(said as Message<PbftBody>),
  nodeDisplay: (node, world) =>
    isReplica(node) ? replicaDisplay(node, world) : displayWithResult(node.state as ClientState),
  messageDisplay,
  log: (node) => (isReplica(node) ? logOf(node) : undefined),
  decided(world, history) {
    const row = committedRow(world, history);
    return {
      ...row,
      at(index) {
        const cell = row.at(index);
        return cell && { ...cell, ...requestCell(cell.kind === 'noop' ? 'null' : cell.text) };
      },
    };
  },
  votes: (node, index, world) => votesAt(node as Replica, index, world),
  certificates: (node, index, world) => certificatesAt(node as Replica, index, world),
  fields: (node, { setup }) =>
    isReplica(node)
      ? fieldsFrom({ ...fields, ...logFields }, fieldValues(node)).filter(
          ({ name }) => name !== 'tentative' || setup.options.answers === 'prepare',
        )
      : clientFields(node.state as ClientState),
  machine: (node) => (isReplica(node) ? Object.entries(node.state.machine) : []),
  quorums: quorumsOf,
  positionName: 'sequence number',
  keyEventText({ kind, value, by, position, count }) {
    const request = value as string | null;
    if (kind === 'executed') return `${request} is executed by at least f + 1 = ${count} correct replicas.`;
    return kind === 'committed locally'
      ? `${request} is committed-local first at ${by}, sequence number ${position}.`
      : undefined;
  },
} satisfies OwnViewModel;
