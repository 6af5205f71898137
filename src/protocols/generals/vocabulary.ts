/** Lesson claims and verbs for oral messages. */
import type { ClaimSpec, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { claim, type ClaimResult, unless } from '../kit/phrases.ts';
import { commanderOf, idsIn, lieutenantsOf, extendPath, type Path } from './paths.ts';
import { sharedVerbs } from './shared-verbs.ts';
import { readOrder, readOrders, orDefault } from './orders.ts';
import { findAttack } from './attack.ts';
import type { LieutenantState } from './state.ts';
import { lieutenantAt, sharedClaims } from './shared-claims.ts';
import { valueAt } from './tree.ts';

/** The path from the commander through `by` to the given sender. */
function pathFrom(world: World, sender: NodeId, ...by: readonly NodeId[]): Path {
  const commander = commanderOf(idsIn(world));
  return [...by, sender].reduce((path, id) => (id === commander ? path : extendPath(path, id)), commander);
}

/** Describes the value received along a path. */
function describeReceived(world: World, node: NodeId, path: Path): string {
  const said = valueAt(lieutenantAt<LieutenantState>(world, node).state.tree, path);
  if (said === undefined) return 'no message has arrived yet';
  return said === null ? 'no message arrived' : `it was ${said}`;
}

function heard(world: World, node: NodeId, path: Path, word: string): ClaimResult {
  const { tree } = lieutenantAt<LieutenantState>(world, node).state;
  return unless(valueAt(tree, path) === readOrder(word), describeReceived(world, node, path));
}

function heardNothing(world: World, node: NodeId, path: Path): ClaimResult {
  const { tree } = lieutenantAt<LieutenantState>(world, node).state;
  return unless(typeof valueAt(tree, path) !== 'string', describeReceived(world, node, path));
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

const sorted = (words: readonly string[]): string => [...words].sort().join(' ');

type RelayedValue = Readonly<Record<'node' | 'word' | 'node2' | 'node3', string>>;

export const claims: readonly ClaimSpec[] = [
  ...sharedClaims(findAttack),
  claim<RelayedValue>(
    '{node} received {word} from {node}',
    'L1 received EAT from L3',
    ({ world }, { node, word, node2 }) => heard(world, node, pathFrom(world, node2), word),
    ['{node} heard {word} from {node}'],
  ),
  claim<RelayedValue>(
    '{node} received nothing from {node}',
    'L1 received nothing from L3',
    ({ world }, { node, node2 }) => heardNothing(world, node, pathFrom(world, node2)),
    ['{node} heard nothing from {node}'],
  ),
  claim<RelayedValue>(
    '{node} received {word} from {node} about {node}',
    'L1 received EAT from L3 about L2',
    ({ world }, { node, word, node2, node3 }) => heard(world, node, pathFrom(world, node2, node3), word),
    ['{node} heard {word} from {node} about {node}'],
  ),
  claim<RelayedValue>(
    '{node} received nothing from {node} about {node}',
    'L1 received nothing from L3 about L2',
    ({ world }, { node, node2, node3 }) => heardNothing(world, node, pathFrom(world, node2, node3)),
    ['{node} heard nothing from {node} about {node}'],
  ),
  claim<{ node: NodeId; text: string }>(
    '{node} holds {text}',
    'L1 holds ATTACK ATTACK EAT',
    ({ world }, { node, text }) => {
      const has = votesOf(world, node);
      return unless(sorted(has) === sorted(readOrders(text)), `it holds ${has.join(' ') || 'nothing'}`);
    },
  ),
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
  claim<RelayedValue>(
    '{node} uses {word} for {node}',
    'L1 uses RETREAT for L2',
    ({ world }, { node, word, node2 }) => {
      const value = lieutenantAt<LieutenantState>(world, node).state.resolved[pathFrom(world, node2)];
      return unless(value === readOrder(word), `it uses ${value ?? 'no value yet'}`);
    },
  ),
];

export const verbs: readonly VerbSpec[] = sharedVerbs(findAttack, 'EAT, EAT as L2, EAT about C.L2');
