/** Lesson claims shared by OM and SM: decisions, traitors, attacks and message counts. */
import type { WorstCase } from '../../engine/adversary.ts';
import type { ClaimContext, ClaimSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { claim, each, type ClaimResult, unless } from '../kit/phrases.ts';
import { hasNoted } from '../kit/fact-claims.ts';
import { commanderOf, idsIn } from './paths.ts';
import type { GeneralsHistory } from './history.ts';
import { readOrder, readOrders } from './orders.ts';
import { type Decider, loyalIn, loyalOrder } from './interactive-consistency.ts';
import type { CommanderState } from './state.ts';

const past = ({ history }: ClaimContext): GeneralsHistory => history as GeneralsHistory;

/** Throws if the node is the commander. */
export function lieutenantAt<S = Decider>(world: World, id: NodeId): Node<S> {
  const node = nodeOf(world, id);
  if (node.kind !== 'lieutenant') throw new Error(`${id} is the commander, not a lieutenant`);
  return node as Node<S>;
}

/** The lieutenants that a phrase names; every node means every loyal one. */
function named(context: ClaimContext, nodes: unknown): readonly Node<Decider>[] {
  if (nodes === 'all' || nodes === 'live')
    return loyalIn(context.world, past(context)).filter(({ up }) => up || nodes === 'all');
  return (nodes as readonly NodeId[]).map((id) => lieutenantAt(context.world, id));
}

const decides = ({ id, state: { decision } }: Node<Decider>): string =>
  decision === null ? `${id} has not decided` : `${id} decides ${decision}`;

const allDecide = (nodes: readonly Node<Decider>[], word: string): ClaimResult => {
  const wanted = readOrder(word);
  return each(nodes, ({ state }) => state.decision === wanted, decides);
};

const inList = (nodes: readonly Node<Decider>[]): string =>
  listInWords(nodes.map(decides)) || 'nobody is loyal';

function agree(context: ClaimContext): { readonly nodes: readonly Node<Decider>[]; readonly does: boolean } {
  const nodes = loyalIn(context.world, past(context));
  const [first] = nodes;
  return {
    nodes,
    does: nodes.every(({ state }) => state.decision !== null && state.decision === first!.state.decision),
  };
}

/** The global state with exactly these traitors. */
const withByzantine = (world: World, nodes: readonly NodeId[]): World => ({
  ...world,
  byzantine: Object.fromEntries(nodes.map((id) => [id, 'honest'])),
});

const namesOf = (world: World, nodes: unknown): readonly NodeId[] =>
  nodes === 'all' || nodes === 'live' ? world.setup.cluster.ids : (nodes as readonly NodeId[]);

/** `findAttack` is the protocol's attack search. */
export const sharedClaims = (findAttack: (world: World) => WorstCase): readonly ClaimSpec[] => [
  claim<{ node: NodeId; word: string }>(
    '{node} decides {word}',
    'L1 decides ATTACK',
    (context, { node, word }) => allDecide([lieutenantAt(context.world, node)], word),
  ),
  claim<{ nodes: unknown; word: string }>(
    '{nodes} decide {word}',
    'L1 L2 decide ATTACK',
    (context, { nodes, word }) => allDecide(named(context, nodes), word),
  ),
  claim<{ word: string }>('the loyal decide {word}', 'the loyal decide RETREAT', (context, { word }) =>
    allDecide(loyalIn(context.world, past(context)), word),
  ),
  claim<{ node: NodeId }>('{node} has not decided', 'L1 has not decided', ({ world }, { node }) => {
    const found = lieutenantAt(world, node);
    return unless(found.state.decision === null, decides(found));
  }),
  claim('nobody has decided', 'nobody has decided', ({ world }) => {
    const found = (world.nodes as readonly Node<Decider>[]).find(
      ({ kind, state }) => kind === 'lieutenant' && state.decision !== null,
    );
    return unless(!found, found ? decides(found) : '');
  }),

  claim('the loyal agree', 'the loyal agree', (context) => {
    const { nodes, does } = agree(context);
    return unless(does, inList(nodes));
  }),
  claim('the loyal disagree', 'the loyal disagree', (context) => {
    const { nodes, does } = agree(context);
    return unless(!does && nodes.every(({ state }) => state.decision !== null), inList(nodes));
  }),
  claim('the loyal obey', 'the loyal obey', (context) => {
    const order = loyalOrder(context.world, past(context));
    if (order === undefined) return 'the commander is a traitor, so IC2 does not apply';
    return allDecide(loyalIn(context.world, past(context)), order);
  }),
  ...(['IC1', 'IC2'] as const).map((id) =>
    claim(`${id} holds`, `${id} holds`, ({ broken }) => unless(!broken.includes(id), `${id} is violated`)),
  ),

  claim<{ node: NodeId }>('{node} is a traitor', 'L3 is a traitor', ({ world }, { node }) =>
    unless(world.byzantine[nodeOf(world, node).id] !== undefined, `${node} is loyal`),
  ),
  claim<{ node: NodeId }>('{node} is loyal', 'L1 is loyal', ({ world }, { node }) =>
    unless(world.byzantine[nodeOf(world, node).id] === undefined, `${node} is a traitor`),
  ),
  claim<{ word: string }>('the order is {word}', 'the order is ATTACK', ({ world }, { word }) => {
    const { order } = nodeOf(world, commanderOf(idsIn(world))).state as CommanderState;
    return unless(order === readOrder(word), `it is ${order}`);
  }),
  claim<{ number: number }>('the round is {number}', 'the round is 2', ({ world }, { number }) => {
    const rounds = world.nodes.filter(({ up }) => up).map(({ state }) => (state as Decider).round);
    const round = Math.max(...rounds);
    return unless(round === number, `it is round ${round}`);
  }),

  claim('{node} discarded a message from {node}', 'L1 discarded a message from L2', hasNoted('refused')),

  claim<{ number: number }>('{number} messages were sent', '9 messages were sent', (context, { number }) => {
    const count = past(context).sent.reduce((sum, some) => sum + some, 0);
    return unless(count === number, `there were ${count}`);
  }),
  claim<{ number: number; number2: number }>(
    'round {number} took {number} messages',
    'round 2 took 6 messages',
    (context, { number, number2 }) => {
      const count = past(context).sent[number - 1] ?? 0;
      return unless(count === number2, `it took ${count}`);
    },
  ),

  claim<{ nodes: unknown }>(
    'no strategy of {nodes} violates anything',
    'no strategy of L3 violates anything',
    ({ world }, { nodes }) => {
      const { breaks, says } = findAttack(withByzantine(world, namesOf(world, nodes)));
      return unless(!breaks, says);
    },
  ),
  claim<{ nodes: unknown; word: string }>(
    'some strategy of {nodes} violates {word}',
    'some strategy of L2 violates IC2',
    ({ world }, { nodes, word }) => {
      const liars = namesOf(world, nodes);
      const { breaks, says } = findAttack(withByzantine(world, liars));
      const promise = liars.includes(commanderOf(idsIn(world))) ? 'IC1' : 'IC2';
      const wanted = word.toUpperCase();
      return unless(
        breaks && (wanted === 'ANYTHING' || wanted === promise),
        breaks ? `it violates ${promise}` : says,
      );
    },
  ),
];

/** The claim that a lieutenant holds exactly these orders, in any sequence. */
export const holdsClaim = (
  example: string,
  ordersOf: (world: World, node: NodeId) => readonly string[],
): ClaimSpec =>
  claim<{ node: NodeId; text: string }>(
    '{node} holds {text}',
    `L1 holds ${example}`,
    ({ world }, { node, text }) => {
      const held = ordersOf(world, node).toSorted().join(' ');
      return unless(held === readOrders(text).toSorted().join(' '), `it holds ${held || 'nothing'}`);
    },
  );
