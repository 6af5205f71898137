/** The properties of OM(m), and the invariants of its proof. */
import type { Property } from '../../engine/property.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import {
  aboutOf,
  commanderOf,
  depthIn,
  idsIn,
  lieutenantsOf,
  namesOn,
  type Path,
  pathsOf,
  senderOf,
} from './paths.ts';
import type { GeneralsHistory } from './history.ts';
import { orDefault } from './orders.ts';
import { onDecision, onLieutenant, interactiveConsistency, violation } from './interactive-consistency.ts';
import type { CommanderState, LieutenantState, Order } from './state.ts';
import { valueAt } from './tree.ts';

/** The value that a loyal sender sends along a path: its order, or the value it received. */
function honestWord(world: World, path: Path): string {
  const { state } = nodeOf(world, senderOf(path));
  const about = aboutOf(path);
  return about === ''
    ? (state as CommanderState).order
    : orDefault(valueAt((state as LieutenantState).tree, about));
}

/**
 * Lemma 1 applies if the path's sender is loyal and its subinstance has enough generals for the traitors in
 * it.
 */
function isCovered(world: World, path: Path, { faulty, unreliableSenders }: GeneralsHistory): boolean {
  // A message still in flight at the decision counts as late.
  const isOff = (id: NodeId): boolean =>
    faulty.includes(id) || unreliableSenders.includes(id) || world.inFlight.some(({ from }) => from === id);
  if (isOff(senderOf(path))) return false;
  const lieutenants = lieutenantsOf(idsIn(world));
  const on = namesOn(path);
  const liars = lieutenants.filter((id) => !on.includes(id) && isOff(id)).length;
  const players = lieutenants.length + 2 - on.length;
  return players > 2 * liars + depthIn(world) + 1 - on.length;
}

export const properties: Readonly<Record<string, Property<GeneralsHistory>>> = {
  ...interactiveConsistency,

  RELAY: onLieutenant<LieutenantState>(
    'RELAY',
    {
      name: 'Correct relaying',
      cite: 'BGP §3, OM(m)(2)',
      says: 'A loyal lieutenant relays exactly the value that it received.',
    },
    ({ is: { id, state } }, { after, action }) => {
      if (action.kind !== 'fire') return undefined;
      for (const { from, body, meant = body } of after.inFlight) {
        if (from !== id) continue;
        const { path, value } = meant as Order;
        const told = orDefault(valueAt(state.tree, aboutOf(path)));
        if (value !== told)
          return violation(`${id} relays ${value} on path ${path}, but received ${told}.`, [id]);
      }
      return undefined;
    },
  ),

  TREE: onLieutenant<LieutenantState>(
    'TREE',
    {
      name: 'Absence detection',
      cite: 'BGP §3, A3',
      says: 'After each round, a loyal lieutenant has a value or a detected absence for every path.',
    },
    ({ was, is: { id, state } }, { after, action }) => {
      const { round } = was.state;
      if (action.kind !== 'fire' || round === 0) return undefined;
      const hole = pathsOf(idsIn(after), round, id).find((path) => valueAt(state.tree, path) === undefined);
      return hole === undefined
        ? undefined
        : violation(`Round ${round} is over, but ${id} has no entry for path ${hole}.`, [id]);
    },
  ),

  'SUB-IC2': onDecision<LieutenantState>(
    'SUB-IC2',
    {
      name: 'Lemma 1',
      cite: 'BGP §3, Lemma 1',
      says: 'Every recursive call OM(m) with at most k traitors among more than 2k + m generals satisfies IC2.',
    },
    ({ id, state }, { after }, is) => {
      const idsOf = idsIn(after);
      const rounds = depthIn(after) + 1;
      for (let length = 1; length <= rounds; length++) {
        for (const path of pathsOf(idsOf, length, id)) {
          // Without voting, only the commander's direct order is resolved.
          const counts = state.resolved[path] ?? (path === commanderOf(idsOf) ? state.decision : undefined);
          if (!counts || counts === honestWord(after, path) || !isCovered(after, path, is)) continue;
          const what = path === commanderOf(idsOf) ? 'the order' : `path ${path}`;
          return violation(
            `${id} computes ${counts} for ${what}, but its loyal sender sent ${honestWord(after, path)}.`,
            [id],
          );
        }
      }
      return undefined;
    },
  ),
};
