/** The table of received values for signed messages, with each lieutenant's set of orders. */
import type { Received, ReceivedCell, ReceivedRow } from '../../engine/view-model.ts';
import { listInWords } from '../../engine/words.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { type Discarded, discardedBy } from './discarded.ts';
import { faultyIn, notCovered } from './faulty.ts';
import { commanderOf, idsIn, lieutenantsOf, wantedDepth } from './paths.ts';
import { valueDisplay } from './orders.ts';
import { isValidSignature, provenIn, type SignedOrder, type SignedState } from './signed-state.ts';
import type { CommanderState } from './state.ts';
import { allDecideInWords, numberInWords } from './words.ts';

/** An order's signatures and their validity. */
export const signaturesOn = (
  order: SignedOrder,
): readonly { readonly signer: NodeId; readonly isValid: boolean }[] =>
  order.chain.map(({ by }, place) => ({ signer: by, isValid: isValidSignature(order, place) }));

export const signedRounds = (world: Pick<World, 'setup'>): number => wantedDepth(world.setup.options) + 1;

/** The cell for one sender. Further orders are nested below the first. */
function cellFrom(world: World, { state }: Node<SignedState>, sender: NodeId): ReceivedCell {
  const commander = commanderOf(idsIn(world));
  const [first, ...more] = state.seen.filter(({ chain }) => chain.at(-1)!.by === sender);
  const { order } = nodeOf(world, commander).state as CommanderState;
  if (!first) {
    const isOver = state.round > (sender === commander ? 1 : signedRounds(world));
    return {
      path: sender === commander ? [commander] : [commander, sender],
      missing: isOver,
      ...(isOver && sender === commander && { original: valueDisplay(order) }),
      relayed: [],
    };
  }
  const cell = (known: SignedOrder, relayed: readonly ReceivedCell[]): ReceivedCell => ({
    path: known.chain.map(({ by }) => by),
    value: valueDisplay(known.value),
    missing: false,
    ...(sender === commander && known.value !== order && { original: valueDisplay(order) }),
    ...(relayed.length > 0 && { moreValues: relayed.map(({ value: said }) => said!) }),
    signatures: signaturesOn(known),
    relayed,
  });
  return cell(
    first,
    more.map((known) => cell(known, [])),
  );
}

/** Adds the sender's discarded messages to its cell. */
function withDiscards(cell: ReceivedCell, sender: NodeId, all: readonly Discarded[]): ReceivedCell {
  const discarded = all
    .filter(({ from }) => from === sender)
    .map(({ body, why }) => ({
      value: valueDisplay(body.value),
      signatures: signaturesOn(body as SignedOrder),
      why,
    }));
  return discarded.length === 0 ? cell : { ...cell, discarded };
}

function whyOf({ orders, decision }: SignedState): string {
  if (decision === null) return '';
  if (orders.length === 0) return 'no order';
  return orders.length === 1 ? 'one order' : `${numberInWords(orders.length)} orders`;
}

function rowOf(
  world: World,
  reader: Node<SignedState>,
  columns: readonly NodeId[],
  history: unknown,
): ReceivedRow {
  const { id, state } = reader;
  const discarded = discardedBy(history, id);
  return {
    node: id,
    label: id,
    traitor: world.byzantine[id] !== undefined,
    cells: columns.map((sender) =>
      sender === id ? undefined : withDiscards(cellFrom(world, reader, sender), sender, discarded),
    ),
    // V is a set, so there is no majority to draw.
    votes: [],
    ...(state.decision !== null && { result: valueDisplay(state.decision) }),
    why: whyOf(state),
  };
}

/** A one-sentence summary of the table. */
function summaryOf(world: World, lieutenants: readonly Node<SignedState>[], history: unknown): string {
  const rounds = signedRounds(world);
  const round = Math.max(...world.nodes.map(({ state }) => (state as SignedState).round));
  const faulty = faultyIn(world, history);
  const loyal = lieutenants.filter(({ id }) => !faulty.includes(id));
  const decided = loyal.filter(({ state }) => state.decision !== null);
  if (decided.length === 0 || decided.length < loyal.length) {
    if (round === 0) return 'No order has been signed yet.';
    return round === 1
      ? `Round 1 of ${rounds}: the commander sends its signed order.`
      : `Round ${Math.min(round, rounds)} of ${rounds}: lieutenants sign and relay each new order.`;
  }
  const [first, ...others] = [...new Set(decided.map(({ state }) => state.decision!))];
  if (others.length > 0)
    return `The loyal lieutenants disagree: ${listInWords(decided.map(({ id, state }) => `${id} decides ${state.decision}`))}.`;
  const most = Math.max(...decided.map(({ state }) => provenIn(state).length));
  const proof =
    most > 1 ? `; ${numberInWords(most)} signed orders prove that the commander is a traitor` : '';
  return `${allDecideInWords(decided.length)} ${first}${proof}.`;
}

export function signedReceived(world: World, history?: unknown): Received {
  const idsOf = idsIn(world);
  const all = lieutenantsOf(idsOf);
  const commander = commanderOf(idsOf);
  const columns = signedRounds(world) > 1 ? [commander, ...all] : [commander];
  const lieutenants = all.map((id) => nodeOf(world, id) as Node<SignedState>);
  return {
    columns: columns.map((node) => ({
      node,
      label: node === commander ? 'from the commander' : `from ${node}`,
    })),
    rows: lieutenants.map((node) => rowOf(world, node, columns, history)),
    result: 'choice(V)',
    says: summaryOf(world, lieutenants, history) + notCovered(world, history),
  };
}
