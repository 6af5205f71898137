/** Lesson claims and verbs for signed messages. */
import type { ClaimSpec, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { claim, unless } from '../kit/phrases.ts';
import { commanderOf, idsIn } from './paths.ts';
import { sharedVerbs } from './shared-verbs.ts';
import { readOrder, readOrders } from './orders.ts';
import { findAttack } from './signed-attack.ts';
import { provenIn, type SignedState } from './signed-state.ts';
import { lieutenantAt, sharedClaims } from './shared-claims.ts';

const stateAt = (world: World, id: NodeId): SignedState => lieutenantAt<SignedState>(world, id).state;

/** The orders accepted from one sender. */
const ordersFrom = ({ seen }: SignedState, sender: NodeId): readonly string[] =>
  seen.filter(({ chain }) => chain.at(-1)!.by === sender).map(({ value }) => value);

type Names = Readonly<Record<'node' | 'node2' | 'word', string>>;

export const signedClaims: readonly ClaimSpec[] = [
  ...sharedClaims(findAttack),
  claim<Names>(
    '{node} received {word} from {node}',
    'L1 received RETREAT from L2',
    ({ world }, { node, word, node2 }) => {
      const brought = ordersFrom(stateAt(world, node), node2);
      return unless(brought.includes(readOrder(word)), `it received ${listInWords(brought) || 'nothing'}`);
    },
    ['{node} heard {word} from {node}'],
  ),
  claim<Names>(
    '{node} received nothing from {node}',
    'L1 received nothing from L2',
    ({ world }, { node, node2 }) => {
      const brought = ordersFrom(stateAt(world, node), node2);
      return unless(brought.length === 0, `it received ${listInWords(brought)}`);
    },
    ['{node} heard nothing from {node}'],
  ),
  claim<{ node: NodeId; text: string }>(
    '{node} holds {text}',
    'L1 holds ATTACK RETREAT',
    ({ world }, { node, text }) => {
      const { orders } = stateAt(world, node);
      return unless(
        [...orders].sort().join(' ') === [...readOrders(text)].sort().join(' '),
        `it holds ${orders.join(' ') || 'nothing'}`,
      );
    },
  ),
  claim<Names>(
    '{node} can prove that {node} lies',
    'L1 can prove that C lies',
    ({ world }, { node, node2 }) => {
      const proven = provenIn(stateAt(world, node));
      if (node2 !== commanderOf(idsIn(world)))
        return `only two orders signed by the commander are proof, and ${node2} is a lieutenant`;
      return unless(
        proven.length > 1,
        `it has seen ${listInWords(proven) || 'no order'} with that signature`,
      );
    },
  ),
];

export const signedVerbs: readonly VerbSpec[] = sharedVerbs(findAttack, 'EAT, EAT via L2');
