/** PBFT as in section 4 of the 1999 paper, without retransmission and optimizations. */
import {
  atLeast,
  type CodeInput,
  type Condition,
  type Procedure,
  pseudocodeFor,
} from '../../engine/pseudocode.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { nameOf } from './messages.ts';
import { assumedFaults, primaryOf } from './quorums.ts';
import {
  isSameOrder,
  type Commit,
  type Order,
  type PbftBody,
  type Prepare,
  type ReplicaState,
} from './state.ts';

const procedure = pseudocodeFor<ReplicaState, PbftBody>();

type Input = CodeInput<ReplicaState>;

const replicasIn = ({ setup }: World): readonly NodeId[] => setup.cluster.byKind.get('server')!;
const quorumIn = (world: World): number =>
  replicasIn(world).length - assumedFaults(world.setup, replicasIn(world).length);

const signers = ({ fired }: Input): string => fired[0]!.proof!.map(({ by }) => by).join(', ');
const inWords = ({ n, request }: Order): string => `${nameOf(request)} at ${n}`;

/** What the rule fired for or, if it did not, what the message is about. */
const orderIn = ({ fired, message }: Input): Order =>
  (fired[0]?.proof?.[0] ?? message).body as Prepare | Commit;

const hasReceived = ({ message, id, world }: Input, type: PbftBody['type']): boolean =>
  (message as Input['message'] | undefined)?.body.type === type && replicasIn(world).includes(id);

const isPrepared = ({ prepared }: ReplicaState, order: Order): boolean =>
  prepared.some(({ says }) => isSameOrder(says, order));

/** Counts the replicas whose statement about the order is in the log, or was before a checkpoint removed it. */
function votesFor(input: Input, type: 'Prepare' | 'Commit', needed: number): Condition {
  const order = orderIn(input);
  const excluded = type === 'Prepare' ? primaryOf(order.view, replicasIn(input.world)) : undefined;
  const votes = [...input.heard, ...(input.fired[0]?.proof ?? [])].filter(
    ({ by, body }) => body.type === type && by !== excluded && isSameOrder(body as Prepare | Commit, order),
  );
  return atLeast(new Set(votes.map(({ by }) => by)).size, needed);
}

const NORMAL = 'Normal case';
const CHANGE = 'View change';

export const pseudocode: readonly Procedure[] = [
  procedure({
    role: NORMAL,
    header: 'on REQUEST m, at the primary of view v:',
    lines: [
      {
        text: 'n ← the next sequence number',
        rule: 'PP.1',
        values: ({ fired }) =>
          fired.map(({ notes }) => notes.find(({ what }) => what === 'assigned')!.at).join(', '),
      },
      { text: 'multicast PRE-PREPARE(v, n, m)', values: ({ after }) => `v = ${after.view}` },
    ],
  }),
  procedure({
    role: NORMAL,
    header: 'on PRE-PREPARE(v, n, m) from the primary:',
    when: (input) =>
      hasReceived(input, 'PrePrepare') &&
      input.before.active &&
      input.before.view === orderIn({ ...input, fired: [] }).view &&
      input.message.from === primaryOf(input.before.view, replicasIn(input.world)),
    lines: [
      {
        text: 'if n is between the water marks',
        rule: 'PP.2',
        switch: 'BSW-WINDOW',
        values: (input) => `n = ${orderIn(input).n}`,
      },
      {
        text: 'and is not yet used in view v:',
        switch: 'BSW-ONE',
        condition: (input) => {
          const used = input.before.orders.find(
            ({ n, view }) => n === orderIn(input).n && view === orderIn(input).view,
          );
          return { holds: !used, values: used ? `has ${inWords(used)}` : '' };
        },
      },
      { text: '  accept it', values: (input) => inWords(orderIn(input)) },
      { text: '  multicast PREPARE(v, n, digest of m)', switch: 'BSW-PHASES' },
    ],
  }),
  procedure({
    role: NORMAL,
    header: 'for a request whose PRE-PREPARE it accepted:',
    when: (input) => {
      if (!hasReceived(input, 'Prepare') || !input.after.active) return false;
      const order = orderIn({ ...input, fired: [] });
      return input.after.orders.some((one) => isSameOrder(one, order)) && !isPrepared(input.before, order);
    },
    lines: [
      {
        text: 'if a quorum minus the primary sent matching PREPAREs:',
        rule: 'PR.2',
        switch: 'BSW-PREPARED',
        condition: (input) => votesFor(input, 'Prepare', quorumIn(input.world) - 1),
      },
      { text: '  it is prepared', values: (input) => inWords(orderIn(input)) },
      { text: '  multicast COMMIT(v, n, digest)', switch: 'BSW-COMMIT' },
    ],
  }),
  procedure({
    role: NORMAL,
    header: 'for a prepared request:',
    when: (input) => {
      if (!hasReceived(input, 'Commit')) return false;
      const order = orderIn({ ...input, fired: [] });
      const { executed, committed } = input.before;
      return (
        isPrepared(input.before, order) && order.n > executed && committed.every(({ n }) => n !== order.n)
      );
    },
    lines: [
      {
        text: 'if a quorum sent matching COMMITs:',
        rule: 'CM.3',
        switch: 'BSW-COMMITTED',
        condition: (input) => votesFor(input, 'Commit', quorumIn(input.world)),
      },
      { text: '  it is committed locally', values: (input) => inWords(orderIn(input)) },
    ],
  }),
  procedure({
    role: NORMAL,
    header: 'when n and all before it are committed:',
    switch: ['BSW-TURN', 'BSW-COMMIT'],
    lines: [
      {
        text: 'execute it; reply to the client',
        rule: 'EX.1',
        values: ({ after }) => `n = ${after.executed}`,
      },
    ],
  }),
  procedure({
    role: NORMAL,
    header: 'at the client, with f + 1 matching replies:',
    switch: 'BSW-REPLIES',
    lines: [{ text: 'accept the result', rule: 'CL.2', values: (input) => `from ${signers(input)}` }],
  }),
  procedure({
    role: 'Checkpoints',
    header: 'with a quorum of matching CHECKPOINTs for n:',
    switch: 'BSW-STABLE',
    lines: [
      { text: 'the checkpoint is stable', rule: 'CK.2', values: ({ after }) => `n = ${after.stable}` },
      { text: 'discard the log up to n; move the water marks' },
    ],
  }),
  procedure({
    role: CHANGE,
    header: 'on a timeout, or when f + 1 others have left the view:',
    lines: [
      {
        text: 'leave the view',
        rule: ['VC.1', 'VC.2'],
        values: ({ before, after }) => `${before.view} → ${after.view}`,
      },
      { text: 'multicast VIEW-CHANGE with its checkpoint', values: ({ before }) => `${before.stable}` },
      {
        text: 'include its prepared certificates, P',
        switch: 'BSW-CARRY',
        values: ({ before }) => before.prepared.map(({ says }) => inWords(says)).join(', ') || 'none',
      },
    ],
  }),
  procedure({
    role: CHANGE,
    header: 'with a quorum of VIEW-CHANGEs, at the new primary:',
    switch: 'BSW-VIEW',
    lines: [
      {
        text: 'O ← for each n, the request prepared in the highest view',
        rule: 'NV.1',
        switch: 'BSW-HIGHEST',
        values: ({ after }) =>
          after
            .started!.message.orders.filter(({ request }) => !request.noop)
            .map(inWords)
            .join(', ') || 'none',
      },
      {
        text: 'fill the gaps in O with null requests',
        switch: 'BSW-NULL',
        ran: ({ after }) => after.started!.message.orders.some(({ request }) => request.noop),
      },
      { text: 'multicast NEW-VIEW(V, O)', values: (input) => `V from ${signers(input)}` },
    ],
  }),
  procedure({
    role: CHANGE,
    header: 'on NEW-VIEW(V, O):',
    lines: [
      {
        text: 'if V is invalid, or O does not follow from V: reject',
        rule: 'NV.3',
        switch: ['BSW-PROOF', 'BSW-CHECK'],
        returns: true,
      },
      { text: 'enter the view', rule: 'NV.2', values: ({ after }) => `${after.view}` },
      { text: 'multicast PREPARE for each request in O' },
    ],
  }),
];
