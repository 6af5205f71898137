/** Lesson claims and verbs for oral messages. */
import type { ClaimSpec, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { claim, unless } from '../kit/phrases.ts';
import { type Receipt, receivedClaims } from '../kit/received-claims.ts';
import { commanderOf, idsIn, lieutenantsOf, extendPath, type Path } from './paths.ts';
import { sharedVerbs } from './shared-verbs.ts';
import { readOrder, readOrders, orDefault } from './orders.ts';
import { findAttack } from './attack.ts';
import type { LieutenantState } from './state.ts';
import { lieutenantAt, sharedClaims, holdsClaim } from './shared-claims.ts';
import { valueAt } from './tree.ts';

/** The path from the commander through `by` to the given sender. */
function pathFrom(world: World, sender: NodeId, ...by: readonly NodeId[]): Path {
  const commander = commanderOf(idsIn(world));
  return [...by, sender].reduce((path, id) => (id === commander ? path : extendPath(path, id)), commander);
}

function received(world: World, { node, node2, node3 }: Receipt): readonly string[] {
  const path = node3 === undefined ? pathFrom(world, node2) : pathFrom(world, node2, node3);
  const value = valueAt(lieutenantAt<LieutenantState>(world, node).state.tree, path);
  return typeof value === 'string' ? [value] : [];
}

/** A lieutenant's final votes or, before it decides, the values received so far. */
function votesOf(world: World, node: NodeId): readonly string[] {
  const { votes, tree } = lieutenantAt<LieutenantState>(world, node).state;
  if (votes.length > 0) return votes.map(({ word }) => word);
  const commander = commanderOf(idsIn(world));
  return lieutenantsOf(idsIn(world)).flatMap((id) => {
    const said = valueAt(tree, id === node ? commander : extendPath(commander, id));
    return said === undefined ? [] : [orDefault(said)];
  });
}

export const claims: readonly ClaimSpec[] = [
  ...sharedClaims(findAttack),
  ...receivedClaims('from {node}', 'L1 received EAT from L3', received, readOrder),
  ...receivedClaims('from {node} about {node}', 'L1 received EAT from L3 about L2', received, readOrder),
  holdsClaim('ATTACK ATTACK EAT', votesOf),
  claim<{ node: NodeId; text: string }>(
    'votes of {node} are {text}',
    'votes of L1 are ATTACK RETREAT EAT',
    ({ world }, { node, text }) => {
      const has = votesOf(world, node);
      return unless(
        has.join(' ') === readOrders(text).join(' '),
        `they are ${listInWords(has) || 'none yet'}`,
      );
    },
  ),
  claim<{ node: NodeId; word: string; node2: NodeId }>(
    '{node} uses {word} for {node}',
    'L1 uses RETREAT for L2',
    ({ world }, { node, word, node2 }) => {
      const value = lieutenantAt<LieutenantState>(world, node).state.resolved[pathFrom(world, node2)];
      return unless(value === readOrder(word), `it uses ${value ?? 'no value yet'}`);
    },
  ),
];

export const verbs: readonly VerbSpec[] = sharedVerbs(findAttack, 'EAT, EAT as L2, EAT about C.L2');
