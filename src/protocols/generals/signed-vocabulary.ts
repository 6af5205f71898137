/** Lesson claims and verbs for signed messages. */
import type { ClaimSpec, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { claim, unless } from '../kit/phrases.ts';
import { type Receipt, receivedClaims } from '../kit/received-claims.ts';
import { commanderOf, idsIn } from './paths.ts';
import { sharedVerbs } from './shared-verbs.ts';
import { readOrder } from './orders.ts';
import { findAttack } from './signed-attack.ts';
import { provenIn, type SignedState } from './signed-state.ts';
import { lieutenantAt, sharedClaims, holdsClaim } from './shared-claims.ts';

const stateAt = (world: World, id: NodeId): SignedState => lieutenantAt<SignedState>(world, id).state;

/** The orders accepted from one sender. */
const ordersFrom = (world: World, { node, node2: sender }: Receipt): readonly string[] =>
  stateAt(world, node)
    .seen.filter(({ chain }) => chain.at(-1)!.by === sender)
    .map(({ value }) => value);

export const signedClaims: readonly ClaimSpec[] = [
  ...sharedClaims(findAttack),
  ...receivedClaims('from {node}', 'L1 received RETREAT from L2', ordersFrom, readOrder),
  holdsClaim('ATTACK RETREAT', (world, node) => stateAt(world, node).orders),
  claim<{ node: NodeId; node2: NodeId }>(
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
