/**
 * A register with two-phase writes: propose, then commit at the highest time that a quorum proposed, or
 * abort. It follows Birman's lectures, with Skeen's timestamp rule (Birman and Joseph 1987). Reads usually
 * take one round trip, but members are locked between the phases, so a crashed writer blocks everyone.
 */
import { sizeContext } from '../../engine/quorum.ts';
import { nextWrite } from '../../engine/workload.ts';
import type { Node } from '../../engine/world.ts';
import { messagesSent, messagesWere } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { fieldsFrom } from '../kit/replica-view-model.ts';
import { fieldClaims, type FieldValues } from '../kit/field-claims.ts';
import { twoPhaseMessageDisplay, twoPhaseNames } from './message-display.ts';
import { toneOf } from '../kit/value-tone.ts';
import { clientDisplay, rows, clientRequests } from './client-queue.ts';
import { history, linearizability, sometimes } from './history.ts';
import { clientClaims, keyEventText, operations } from './operations.ts';
import { quorumSize } from './two-phase-client.ts';
import { client, server } from './two-phase-kinds.ts';
import { cite, type TwoPhaseMember, writerOf } from './two-phase-state.ts';
import { keyEvent, replicaFacts } from './facts.ts';

const fields = {
  holds: 'The latest value applied here.',
  time: 'The time at which that value was committed.',
  locked: 'The writers whose pending writes block reads here.',
  clock: 'Its logical clock: the highest time proposed or received.',
};
const memberOf = (node: Node): TwoPhaseMember => node.state as TwoPhaseMember;
const lockOf = (node: Node): string =>
  memberOf(node)
    .pending.map(({ write }) => writerOf(write))
    .join(' ');

const fieldValues = (node: Node): FieldValues<typeof fields> => ({
  holds: memberOf(node).held.value,
  time: `${memberOf(node).held.t} ${memberOf(node).held.by}`.trim(),
  locked: lockOf(node),
  clock: memberOf(node).clock,
});

const fieldNames = { holds: 'value' };

export const twoPhases = defineProtocol({
  id: 'two-phases',
  title: 'Two-phase quorum write',
  epoch: 'time',
  cite,
  kinds: { server: { ...server, ...replicaFacts }, client },
  options: {
    writes: {
      label: 'Write quorum size',
      says: 'W, at least a majority. A read quorum has N − W + 1 replicas.',
      value: 0,
      min: 0,
      max: 9,
      tries: [0, 3, 4],
    },
    patience: {
      spelling: 'timeout',
      label: 'Client timeout',
      says: 'Simulated ms before a client aborts or resends.',
      value: 150,
      min: 20,
      max: 5000,
    },
  },
  switches: {
    'QSW-LOCK': {
      says: 'Replicas answer reads while a write is pending.',
      rules: ['M.4'],
      breaks: ['ONE'],
    },
    'QSW-HIGHEST': { says: 'A writer commits at the lowest proposed time.', rules: ['W.2'], breaks: ['ONE'] },
    'QSW-ORDER': { says: 'Replicas apply writes in arrival order.', rules: ['M.2'], breaks: ['ONE'] },
    'QSW-DONE': {
      says: 'A writer returns before its Commit is acknowledged.',
      rules: ['W.2'],
      breaks: ['ONE'],
    },
    'QSW-ABORT': {
      says: 'A writer without a quorum never aborts.',
      rules: ['W.6'],
      breaks: [],
      stalls:
        'Two writers can each lock some of the servers. Unless one aborts and releases its locks, neither gets a quorum.',
    },
  },
  history,
  sometimes,
  properties: { ONE: linearizability },
  keyEvent,
  isRefusal: ({ body }) => body.type === 'Abort',
  viewModel: {
    nodeDisplay(node) {
      if (node.kind === 'client') return clientDisplay(node);
      const lock = lockOf(node);
      return {
        role: node.up ? 'replica' : 'crashed',
        mark: 'none',
        tone: toneOf(memberOf(node).held.value),
        card: [
          { text: memberOf(node).held.value, strong: true },
          lock ? { text: `lock: ${lock}`, short: 'locked' } : { text: 'unlocked' },
        ],
      };
    },
    messageDisplay: twoPhaseMessageDisplay,
    fields: (node) => (node.kind === 'client' ? [] : fieldsFrom(fields, fieldValues(node))),
    names: twoPhaseNames,
    rows,
    operations,
    keyEventText,
  },
  fieldNames,
  teaching: async () => (await import('./teaching.ts')).twoPhases,
  workload: { next: nextWrite },
  quorum(world, { kind }) {
    if (kind !== 'client') return undefined;
    const c = sizeContext(world);
    const [reads, writes] = [quorumSize(c, 'read'), quorumSize(c, 'write')];
    const says = `A read quorum is ${reads}, and a write quorum ${writes}.`;
    return { voters: c.idsOf('server'), needed: Math.max(reads, writes), noun: 'replica', says };
  },
  scenarios: [
    {
      id: 'three',
      title: 'Three replicas, two clients',
      says: 'C1 starts to write 7. Watch the locks, then crash C1 between the phases.',
      nodes: { server: 3, client: 2 },
      seed: 1,
      script: ['submit X=7 to C1'],
    },
    {
      id: 'five',
      title: 'Five replicas, W = 4',
      says: 'A write needs four replicas, so a read needs only two.',
      nodes: { server: 5, client: 3 },
      options: { writes: 4 },
      seed: 1,
      script: ['submit X=7 to C1'],
    },
  ],
  claims: [
    ...clientClaims,
    messagesSent,
    messagesWere('Commit'),
    ...fieldClaims(fields, fieldValues, fieldNames),
  ],
  ruleGroups: { M: 'Replicas', W: 'Clients' },
  sizes: [{ server: [1, 9], client: [1, 4] }],
  ...clientRequests,
});
