/** The labels and descriptions of PBFT's messages, under the names that the paper gives them. */
import type { ValueCell } from '../../engine/view-model.ts';
import type { Body, Message, World } from '../../engine/world.ts';
import type { ServiceRequest } from '../kit/machine.ts';
import { messageDisplayFrom, type MessageTable } from '../kit/message-display.ts';
import { refusesClient } from '../kit/client-facts.ts';
import { orderAt } from './facts.ts';
import { orderInWords } from './words.ts';
import type { Order, PbftBody, ReplicaState, ViewChange } from './state.ts';
import { toneOf } from '../kit/value-tone.ts';

export const nameOf = ({ command, noop }: ServiceRequest): string => (noop ? 'null' : command);

export const names: Readonly<Record<PbftBody['type'], string>> = {
  ClientRequest: 'REQUEST',
  Relay: 'RELAY',
  Read: 'READ-ONLY',
  PrePrepare: 'PRE-PREPARE',
  Prepare: 'PREPARE',
  Commit: 'COMMIT',
  ClientReply: 'REPLY',
  EarlyReply: 'TENTATIVE-REPLY',
  Checkpoint: 'CHECKPOINT',
  ViewChange: 'VIEW-CHANGE',
  NewView: 'NEW-VIEW',
  Status: 'STATUS',
};

/** A faulty primary can propose rival requests in one view, so a request has a color of its own. */
export const requestCell = (text: string): ValueCell => ({ text, hue: toneOf(text) });

const orderCell = ({ n, view, request }: Order): ValueCell => ({
  ...requestCell(nameOf(request)),
  index: n,
  epoch: view,
});

const phase = (glyph: string, order: Order) => ({
  subject: nameOf(order.request),
  glyph,
  tone: toneOf(nameOf(order.request)),
  contents: `view ${order.view}, ${orderInWords(order)}`,
});

/** A figure asks for each message in flight. */
const rivalries = new WeakMap<World, boolean>();

/** Whether the votes and proposals in flight, and the replicas' entries at their numbers, name several requests. */
function hasRivals(world: World): boolean {
  if (!rivalries.has(world)) {
    const flying = world.inFlight.flatMap(({ body }) =>
      'n' in body && 'request' in body ? (body as Body & Order) : [],
    );
    const held = [...new Set(flying.map(({ n }) => n))].flatMap((n) =>
      world.nodes.flatMap(({ kind, state }) =>
        kind === 'server' ? (orderAt(state as ReplicaState, n) ?? []) : [],
      ),
    );
    rivalries.set(world, new Set([...flying, ...held].map(({ request }) => nameOf(request))).size > 1);
  }
  return rivalries.get(world)!;
}

function vote(glyph: string, order: Order, { meant }: Message, world: World) {
  const row = phase(glyph, order);
  // Color alone must not tell requests apart, so among several a vote shows its request instead of its signer.
  const isSeal = !meant && !hasRivals(world);
  return { ...row, isAllToAll: true, isSeal, value: { text: row.subject, tone: row.tone } };
}

const fromClient =
  (glyph: string) =>
  ({ command, seq }: ServiceRequest) =>
    ({
      subject: command,
      cells: [requestCell(command)],
      glyph,
      tone: 'gold',
      contents: `${command}, timestamp ${seq}`,
    }) as const;

const setOf = (items: readonly string[]): string => (items.length > 0 ? `{${items.join('; ')}}` : '∅');
const assignment = ({ n, request }: Order): string =>
  `${request.noop ? 'the null request' : request.command} at ${n}`;

function evidenceIn({ stable, prepared }: ViewChange): string {
  const certificates = prepared.map(
    ({ says, by }) => `${assignment(says)}, view ${says.view}, signed ${by.toSorted().join(' ')}`,
  );
  return `checkpoint ${stable?.says.n ?? 0}, P = ${setOf(certificates)}`;
}

const MESSAGES: MessageTable<PbftBody> = {
  ClientRequest: fromClient('!'),
  Read: fromClient('?'),
  Relay: ({ request: { command, client, seq } }) => ({
    subject: command,
    cells: [requestCell(command)],
    glyph: '↪',
    tone: 'gold',
    contents: `${command} from ${client}, timestamp ${seq}`,
  }),
  PrePrepare: (order) => ({ ...phase('pre-prepare', order), cells: [orderCell(order)] }),
  // A PREPARE is outlined and a COMMIT is solid.
  Prepare: (order, message, world) => ({ ...vote('prepare', order, message, world), shape: 'success' }),
  Commit: (order, message, world) => vote('commit', order, message, world),
  ClientReply: ({ response, seq }) => ({
    subject: response,
    face: `✓ ${response}`,
    shape: 'success',
    tone: 'gold',
    // A false result must still show where there is little room.
    glyph: response.length <= 3 ? response : 'reply',
    contents: `${response}, timestamp ${seq}`,
  }),
  EarlyReply: ({ response, view, seq }) => ({
    label: `TENTATIVE ${response}`,
    glyph: 'tentative',
    tone: 'plain',
    contents: `${response}, view ${view}, timestamp ${seq}`,
  }),
  Checkpoint({ n, state }) {
    const values = Object.entries(state.machine).map((pair) => pair.join('='));
    return {
      subject: n,
      glyph: 'checkpoint',
      isAllToAll: true,
      contents: `sequence number ${n}, state ${setOf(values)}`,
    };
  },
  ViewChange: (body) => ({
    subject: body.view,
    isAllToAll: true,
    face: `VIEW-CHANGE ${body.view}`,
    cells: body.prepared.map(({ says }) => orderCell(says)),
    glyph: `view ${body.view}?`,
    contents: `view ${body.view}, ${body.reminder ? 'resent as a reminder' : evidenceIn(body)}`,
  }),
  NewView({ view, changes, orders }) {
    const senders = changes.map(({ by }) => by).sort();
    const proof = senders.length > 0 ? `{VIEW-CHANGEs of ${senders.join(' ')}}` : '∅';
    const contents = `view ${view}, V = ${proof}, O = ${setOf(orders.map(assignment))}`;
    return {
      subject: orders.length === 1 ? `${view}: ${nameOf(orders[0]!.request)}` : view,
      face: `NEW-VIEW ${view}`,
      cells: orders.map(orderCell),
      glyph: `view ${view}`,
      contents,
    };
  },
  Status: ({ active, view, stable, executed }) => ({
    subject: executed,
    isAllToAll: true,
    glyph: 'status',
    tone: 'plain',
    contents: `${active ? 'in' : 'waiting for'} view ${view}, checkpoint ${stable}, executed through ${executed}`,
  }),
};

export const messageDisplay = messageDisplayFrom<PbftBody>(MESSAGES, {
  names,
  isRefusal: refusesClient,
  epochOf: (body) => ('view' in body ? body.view : undefined),
});
