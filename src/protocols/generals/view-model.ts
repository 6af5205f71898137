/** The view model for oral messages. */
import type {
  MessageDisplay,
  NodeDisplay,
  Field,
  RunEvent,
  ViewModel,
  Quorum,
} from '../../engine/view-model.ts';
import { type Message, type Node, nodeOf, type World } from '../../engine/world.ts';
import { field } from '../kit/field.ts';
import { oralBound } from './bound.ts';
import { faultyIn } from './faulty.ts';
import { depthIn, namesOn } from './paths.ts';
import { receivedValues, received } from './received-table.ts';
import {
  campViewModel,
  commanderDisplay,
  commanderFields,
  lieutenantDisplay,
  lieutenantFields,
  orderMessageDisplay,
} from './shared-view-model.ts';
import type { CommanderState, LieutenantState, Order } from './state.ts';
import { lieutenantThought } from './thoughts.ts';
import { votesInWords } from './words.ts';

const roundsIn = (world: World): number => depthIn(world) + 1;

function nodeDisplay(node: Node, world: World): NodeDisplay {
  const rounds = roundsIn(world);
  return node.kind === 'commander'
    ? commanderDisplay(node as Node<CommanderState>, world, rounds)
    : lieutenantDisplay(node as Node<LieutenantState>, world, rounds, {
        thought: lieutenantThought(node as Node<LieutenantState>, world),
        received: receivedValues(world, node.id),
      });
}

/** Describes a message: `L2 to L1: the commander told me EAT.` */
function speech({ from, to, body }: Message<Order>): string {
  const [, ...tellers] = namesOn(body.path);
  const others = tellers.slice(0, -1).reverse();
  if (tellers.length === 0) return `${from} to ${to}: the order is ${body.value}.`;
  if (others.length === 0) return `${from} to ${to}: the commander told me ${body.value}.`;
  const [first, ...rest] = others;
  const further = rest.map((id) => ` that ${id} told it`).join('');
  return `${from} to ${to}: ${first} told me${further} that the commander told it ${body.value}.`;
}

const messageDisplay = (message: Message<Order>): MessageDisplay => ({
  ...orderMessageDisplay(message),
  route: namesOn(message.body.path),
  says: speech(message),
});

function fields(node: Node, world: World): readonly Field[] {
  if (node.kind === 'commander') return commanderFields(node as Node<CommanderState>, roundsIn(world));
  const { round, tree, votes, decision } = node.state as LieutenantState;
  return lieutenantFields(roundsIn(world), { round, decision }, [
    field(
      'direct',
      tree.said === null ? 'nothing' : (tree.said ?? null),
      true,
      'The order received from the commander.',
    ),
    field(
      'relayed',
      Object.entries(tree.below)
        .map(([id, { said }]) => `${id} ${said ?? 'nothing'}`)
        .join('  '),
      true,
      'The order relayed by each other lieutenant.',
    ),
    field(
      'votes',
      votes.length > 0 ? votesInWords(votes) : null,
      true,
      'The values whose majority it obeys.',
    ),
  ]);
}

/** The votes behind a decision that has just been taken, if they are a majority. A faulty general's count does not matter. */
function quorums({ fired, after }: RunEvent, history?: unknown): readonly Quorum[] {
  const decided = fired.find(({ rule }) => rule === 'OM.8');
  if (!decided || faultyIn(after, history).includes(decided.node)) return [];
  const { votes, decision } = nodeOf(after, decided.node).state as LieutenantState;
  const members = votes.filter(({ word }) => word === decision).map(({ who }) => who);
  if (members.length * 2 <= votes.length || votes.length < 2) return [];
  return [
    {
      members,
      says: `${decided.node} counts ${members.length} of ${votes.length} for ${decision}`,
      decides: true,
    },
  ];
}

export const viewModel = {
  ...campViewModel,
  nodeDisplay,
  messageDisplay: messageDisplay as ViewModel['messageDisplay'],
  phaseOf: ({ body }) => `round ${namesOn((body as Order).path).length}`,
  fields,
  quorums,
  faultBound: oralBound,
  received,
} satisfies ViewModel;
