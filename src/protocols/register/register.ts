/**
 * The ABD register, which uses quorums without a leader or consensus: Attiya, Bar-Noy and Dolev, “Sharing
 * Memory Robustly in Message-Passing Systems” (JACM 1995), with multiple writers after Lynch and Shvartsman
 * (1997).
 */
import { sizeContext } from '../../engine/quorum.ts';
import type { Kind } from '../../engine/rule.ts';
import { nextWrite } from '../../engine/workload.ts';
import { type Node, nodeOf } from '../../engine/world.ts';
import { changedNode, propertyOf } from '../kit/judging.ts';
import { messagesSent } from '../kit/phrases.ts';
import { defineProtocol } from '../kit/protocol.ts';
import { fieldsFrom } from '../kit/replica-view-model.ts';
import { withText } from '../kit/rule-text.ts';
import { fieldClaims, type FieldValues } from '../kit/field-claims.ts';
import { cite, clientRules, replicaRules, needed } from './abd.ts';
import { clientDisplay, queueRules, rows, clientRequests } from './client-queue.ts';
import { endsOperation, history, linearizability, sometimes } from './history.ts';
import { registerMessageDisplay, registerNames } from './message-display.ts';
import { toneOf } from '../kit/value-tone.ts';
import { clientClaims, keyEventText, operations } from './operations.ts';
import { pseudocode } from './pseudocode.ts';
import { scenarios } from './scenarios.ts';
import { type ClientState, FIRST, type RegisterBody, type ServerState, type Versioned } from './state.ts';
import { switches } from './switches.ts';
import { clientText, replicaText } from './text/abd.ts';
import { queueText } from './text/client-queue.ts';
import { keyEvent, replicaFacts } from './facts.ts';
const { enqueue, resume } = withText(queueRules<ClientState, RegisterBody>(cite, 'again'), queueText);

const server: Kind<ServerState, RegisterBody> = {
  letter: 'S',
  initial: () => ({ held: FIRST }),
  durable: () => ['held'],
  timers: () => ({}),
  rules: withText(replicaRules, replicaText),
};

const client: Kind<ClientState, RegisterBody> = {
  letter: 'C',
  initial: () => ({ seq: 0, t: 0, now: null, queue: [], last: '' }),
  durable: () => ['seq', 't', 'now', 'queue', 'last'],
  timers: ({ patience }) => ({ again: Number(patience) }),
  rules: {
    'C.0': enqueue,
    ...withText(clientRules, clientText),
    'C.6': resume,
  },
};

const fields = {
  holds: 'The value with the highest timestamp received.',
  version: 'The counter and writer id of that value.',
};

const isClient = (node: Node): boolean => node.kind === 'client';
const heldBy = (node: Node): Versioned => (node.state as ServerState).held;

const fieldValues = (node: Node): FieldValues<typeof fields> => ({
  holds: heldBy(node).value,
  version: `${heldBy(node).t} ${heldBy(node).by}`.trim(),
});

const fieldNames = { holds: 'value', version: 'timestamp' };

export const register = defineProtocol({
  id: 'register',
  title: 'Quorum register (ABD)',
  epoch: 'version',
  cite,
  kinds: { server: { ...server, ...replicaFacts }, client },
  options: {
    reads: {
      label: 'Read quorum size',
      says: 'R, the number of replies to a Query. A write quorum has N − R + 1 replicas. 0 uses majorities.',
      value: 0,
      min: 0,
      max: 9,
      tries: [0, 1, 2, 3],
    },
    patience: {
      spelling: 'timeout',
      label: 'Retry timeout',
      says: 'Simulated ms before a client resends a request.',
      value: 120,
      min: 20,
      max: 5000,
    },
  },
  switches,
  history,
  sometimes,
  properties: {
    ONE: linearizability,
    FORWARD: propertyOf(
      'FORWARD',
      {
        name: 'Monotonic timestamps',
        cite,
        says: 'A replica’s timestamp never decreases.',
      },
      (event) => {
        const { was, is } = changedNode(event) ?? {};
        if (!is || isClient(is)) return undefined;
        const [before, after] = [heldBy(was!), heldBy(is)];
        return after.t < before.t || (after.t === before.t && after.by < before.by)
          ? { says: `${is.id} replaced ${before.value} with the older ${after.value}.`, nodes: [is.id] }
          : undefined;
      },
    ),
  },
  keyEvent,
  viewModel: {
    nodeDisplay(node) {
      if (isClient(node)) return clientDisplay(node);
      const { t, by, value } = heldBy(node);
      return {
        role: node.up ? 'replica' : 'crashed',
        mark: 'none',
        tone: toneOf(value),
        card: [
          { text: value, strong: true },
          by ? { text: `ts ${t},${by}`, short: `${t},${by}` } : { text: 'ts 0' },
        ],
      };
    },
    messageDisplay: registerMessageDisplay,
    fields: (node) => (isClient(node) ? [] : fieldsFrom(fields, fieldValues(node))),
    names: registerNames,
    rows,
    quorums: ({ fired, before, message }) =>
      fired
        .filter((one) => one.rule === 'C.3' && endsOperation(one))
        .map(({ node }) => {
          const { kind, from } = (nodeOf(before, node).state as ClientState).now!;
          return {
            members: [...from, message!.from].sort(),
            says: `quorum for ${node}’s ${kind}`,
            decides: true,
          };
        }),
    operations,
    keyEventText,
  },
  teaching: async () => (await import('./teaching.ts')).register,
  workload: { next: nextWrite },
  quorum(world, { kind }) {
    if (kind !== 'client') return undefined;
    const c = sizeContext(world);
    const [reads, writes] = [needed(c, 'reads'), needed(c, 'writes')];
    const says = `A read quorum is ${reads}, and a write quorum ${writes}.`;
    return { voters: c.idsOf('server'), needed: Math.max(reads, writes), noun: 'replica', says };
  },
  scenarios,
  fieldNames,
  claims: [...clientClaims, messagesSent, ...fieldClaims(fields, fieldValues, fieldNames)],
  pseudocode,
  ruleGroups: { S: 'Replicas', C: 'Clients' },
  sizes: [{ server: [1, 9], client: [1, 4] }],
  searchClusters: [
    { server: 3, client: 2 },
    { server: 5, client: 3 },
  ],
  ...clientRequests,
});
