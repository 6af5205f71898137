/** IC1, IC2 and termination: the properties that OM and SM share. */
import type { RunEvent } from '../../engine/view-model.ts';
import type { Property } from '../../engine/property.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import { changedNode, type Finding, propertyOf } from '../kit/judging.ts';
import { leftOutOf, commanderOf, idsIn } from './paths.ts';
import type { GeneralsHistory } from './history.ts';
import type { CommanderState, RoundState } from './state.ts';

/** The lieutenant state that both protocols have. */
export interface Decider extends RoundState {
  readonly decision: string | null;
}

type Found = Finding | undefined;

/** The lieutenants that are not faulty. */
export const loyalIn = <S = Decider>(world: World, { faulty }: GeneralsHistory): readonly Node<S>[] =>
  world.nodes.filter(
    ({ kind, id }) => kind === 'lieutenant' && !faulty.includes(id) && id !== leftOutOf(world),
  ) as readonly Node<S>[];

/** The commander's order, or undefined if it is not loyal. */
export function loyalOrder(world: World, { faulty }: GeneralsHistory): string | undefined {
  const id = commanderOf(idsIn(world));
  if (faulty.includes(id)) return undefined;
  return (world.nodes[world.setup.cluster.index.get(id)!]!.state as CommanderState).order;
}

/** The loyal lieutenant that has just changed, before and after. */
export function changedLieutenant<S extends Decider>(
  event: RunEvent,
  { faulty }: GeneralsHistory,
): { readonly was: Node<S>; readonly is: Node<S> } | undefined {
  const change = changedNode(event);
  if (change?.is.kind !== 'lieutenant' || faulty.includes(change.is.id)) return undefined;
  return change as { readonly was: Node<S>; readonly is: Node<S> };
}

type PropertySpec = Omit<Property<GeneralsHistory>, 'judge'>;

/** A property checked whenever a loyal lieutenant changes. */
export function onLieutenant<S extends Decider>(
  id: string,
  spec: PropertySpec,
  judge: (
    change: { readonly was: Node<S>; readonly is: Node<S> },
    event: RunEvent,
    is: GeneralsHistory,
  ) => Found,
): Property<GeneralsHistory> {
  return propertyOf(id, spec, (event, is) => {
    const change = changedLieutenant<S>(event, is);
    return change && judge(change, event, is);
  });
}

/** A property checked when a loyal lieutenant decides. */
export const onDecision = <S extends Decider>(
  id: string,
  spec: PropertySpec,
  judge: (node: Node<S>, event: RunEvent, is: GeneralsHistory) => Found,
): Property<GeneralsHistory> =>
  onLieutenant<S>(id, spec, ({ was, is: node }, event, is) =>
    was.state.decision === null && node.state.decision !== null ? judge(node, event, is) : undefined,
  );

export const violation = (says: string, nodes: readonly NodeId[]): Found => ({ says, nodes });

/** The property is pending while a loyal lieutenant is undecided. */
const isOpen = (world: World, history: GeneralsHistory): string | undefined =>
  loyalIn(world, history).some(({ state, up }) => up && state.decision === null) ? 'not yet' : undefined;

export const interactiveConsistency: Readonly<Record<string, Property<GeneralsHistory>>> = {
  IC1: onDecision(
    'IC1',
    {
      name: 'IC1 agreement',
      cite: 'BGP §1, IC1',
      says: 'All loyal lieutenants obey the same order.',
      open: isOpen,
    },
    ({ id, state: { decision } }, { after }, is) => {
      const odd = loyalIn(after, is).find(
        ({ state }) => state.decision !== null && state.decision !== decision,
      );
      return (
        odd &&
        violation(`${odd.id} decides ${odd.state.decision}, but ${id} decides ${decision}.`, [odd.id, id])
      );
    },
  ),

  IC2: onDecision(
    'IC2',
    {
      name: 'IC2 validity',
      cite: 'BGP §1, IC2',
      says: 'If the commander is loyal, every loyal lieutenant obeys the order it sent.',
      open: (world, history) =>
        loyalOrder(world, history) === undefined ? 'vacuous: no loyal commander' : isOpen(world, history),
    },
    ({ id, state: { decision } }, { after }, is) => {
      const order = loyalOrder(after, is);
      if (order === undefined || order === decision) return undefined;
      return violation(`The commander is loyal and ordered ${order}; ${id} decides ${decision}.`, [id]);
    },
  ),

  TERM: onLieutenant(
    'TERM',
    {
      name: 'Termination',
      cite: 'BGP §1',
      says: 'When the last round is over, every loyal lieutenant has decided.',
      open: isOpen,
    },
    ({ was, is: { id, state, timers } }) => {
      const isOver = was.timers.round !== undefined && timers.round === undefined;
      return isOver && state.decision === null && state.leftOut !== id
        ? violation(`The rounds are over, but ${id} is still waiting for a message.`, [id])
        : undefined;
    },
  ),
};
