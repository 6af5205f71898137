/** The parts of the view model that OM and SM share. */
import type { MessageDisplay, NodeDisplay, Field, ViewModel, ValueDisplay } from '../../engine/view-model.ts';
import type { Body, Message, Node, World } from '../../engine/world.ts';
import { field } from '../kit/field.ts';
import { faultyIn } from './faulty.ts';
import { leftOutOf } from './paths.ts';
import { valueDisplay } from './orders.ts';
import type { Decider } from './interactive-consistency.ts';
import type { CommanderState, RoundState } from './state.ts';
import { commanderThought } from './thoughts.ts';

/** `round 1 of 2`, `rounds over`, or no badge before round 1. */
function roundBadge({ round }: RoundState, rounds: number): Pick<NodeDisplay, 'badge'> {
  if (round === 0) return {};
  return { badge: round > rounds ? 'rounds over' : `round ${round} of ${rounds}` };
}

/** What all faces have in common. */
function baseDisplay(
  { id, kind, up, state, timers }: Node<RoundState>,
  world: World,
  rounds: number,
  thought: string | undefined,
): NodeDisplay {
  return {
    role: up ? kind : 'crashed',
    mark: world.byzantine[id] === undefined ? 'none' : 'mask',
    epoch: { word: 'round', isRound: true, number: Math.min(state.round, rounds), hue: 0 },
    ...(up && roundBadge(state, rounds)),
    ...(up && timers.round && !world.held && { timer: 'round' }),
    ...(thought !== undefined && { thought }),
  };
}

export const commanderDisplay = (node: Node<CommanderState>, world: World, rounds: number): NodeDisplay =>
  baseDisplay(node, world, rounds, commanderThought(node, world));

export function lieutenantDisplay(
  node: Node<Decider>,
  world: World,
  rounds: number,
  { thought, received }: { readonly thought: string | undefined; readonly received: readonly ValueDisplay[] },
): NodeDisplay {
  const { decision } = node.state;
  return {
    ...baseDisplay(node, world, rounds, thought),
    received,
    ...(decision !== null && { decision: valueDisplay(decision) }),
  };
}

const clockField = (round: number, rounds: number): Field =>
  field('round', round, true, `The current round, out of ${rounds}.`);

/** The commander's inspector fields. */
export const commanderFields = (
  { state: { round, order } }: Node<CommanderState>,
  rounds: number,
): readonly Field[] => [
  clockField(round, rounds),
  field('order', order, true, 'The order that it sends if it is loyal.'),
];

/** A lieutenant's inspector fields; `knows` are the protocol's own. */
export const lieutenantFields = (
  rounds: number,
  { round, decision }: Decider,
  knows: readonly Field[],
): readonly Field[] => [
  clockField(round, rounds),
  ...knows,
  field('decision', decision, true, 'The order that it obeys.'),
];

/** A message's appearance, with the honest value if it is a lie. */
export function orderMessageDisplay({
  body,
  meant,
}: Message<Body & { readonly value: string }>): Omit<MessageDisplay, 'says' | 'route'> {
  const word = valueDisplay(body.value);
  const isLie = meant !== undefined && meant.value !== body.value;
  return {
    label: body.value,
    glyph: body.value,
    shape: 'request',
    tone: word.tone,
    value: word,
    ...(isLie && { original: valueDisplay(meant.value) }),
  };
}

/** The generals use the camp figure and have no log or state machine. */
export const campViewModel = {
  keyEventText: ({ kind, subject, value }) =>
    kind === 'decided while faulty'
      ? `${subject} decides ${value as string}: faulty, so IC1 does not cover it.`
      : undefined,
  scenery: 'camp',
  faulty: faultyIn,
  absentNode: leftOutOf,
  log: () => undefined,
  pointers: () => [],
  machine: () => [],
  quorums: () => [],
} satisfies Partial<ViewModel>;
