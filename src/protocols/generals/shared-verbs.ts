/** Lesson verbs shared by OM and SM: rounds, traitors, tampering and forgery. */
import type { WorstCase } from '../../engine/adversary.ts';
import type { ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import { deliverAllMatching, verb } from '../kit/phrases.ts';
import { leaveOutEverywhere } from './left-out.ts';
import { commanderOf, idsIn } from './paths.ts';
import { readOrder } from './orders.ts';
import type { CommanderState, RoundState } from './state.ts';

type General = Node<RoundState>;

/** The generals with a running round timer. */
const activeGenerals = (world: World): readonly General[] =>
  world.nodes.filter(({ up, timers }) => up && timers.round !== undefined) as readonly General[];

/** Starts the next round at every general, after delivering the messages that are due before it. */
export function nextRound(driver: ScriptDriver): void {
  const those = activeGenerals(driver.world);
  if (those.length === 0) throw new Error('the rounds are over');
  const goals = new Map(those.map(({ id, state }) => [id, state.round + 1]));
  if (!driver.world.held) {
    driver.runUntil((world) =>
      activeGenerals(world).every(({ id, state }) => state.round >= (goals.get(id) ?? 0)),
    );
    return;
  }
  const strikes = Math.max(driver.world.now, Math.min(...those.map(({ timers }) => timers.round!.dueAt)));
  driver.runUntil(({ inFlight }) => (inFlight[0]?.endsAt ?? Infinity) > strikes);
  for (const { id } of those) driver.perform({ kind: 'fire', node: id, timer: 'round' });
}

function finish(driver: ScriptDriver): void {
  if (activeGenerals(driver.world).length === 0) throw new Error('the rounds are already over');
  while (activeGenerals(driver.world).length > 0) nextRound(driver);
}

function begin(driver: ScriptDriver): void {
  const { state } = commander(driver.world);
  if (state.round > 0) throw new Error('the commander has already sent its order');
  nextRound(driver);
}

const commander = (world: World): Node<CommanderState> =>
  world.nodes[world.setup.cluster.index.get(commanderOf(idsIn(world)))!]! as Node<CommanderState>;

function order(driver: ScriptDriver, word: string): void {
  const { id, state } = commander(driver.world);
  const wanted = readOrder(word);
  if (state.round > 0) throw new Error(`${id} has already sent its order`);
  driver.perform({ kind: 'command', node: id, command: `order ${wanted}` });
}

/** The oldest message in flight on a link. */
function oldestMessage({ world }: ScriptDriver, from: NodeId, to: NodeId): World['inFlight'][number] {
  const found = world.inFlight
    .filter((message) => message.from === from && message.to === to)
    .sort((a, b) => a.id - b.id)[0];
  if (!found) throw new Error(`no message is in flight from ${from} to ${to}`);
  return found;
}

/** `findAttack` is the protocol's attack search, and `forged` an example of a forged message. */
export const sharedVerbs = (findAttack: (world: World) => WorstCase, forged: string): readonly VerbSpec[] => [
  verb<{ word: string }>('order {word}', 'Sets the commander’s order.', (driver, { word }) =>
    order(driver, word),
  ),
  verb<{ node: NodeId }>(
    'leave out {node}',
    'Before round 1: this lieutenant takes no part, and is not drawn, until the next reset.',
    (driver, { node }) => leaveOutEverywhere(driver, node),
  ),
  verb('begin', 'Starts round 1. The commander’s messages stay in flight.', begin),
  verb(
    'next round',
    'Delivers this round’s messages and starts the next round, whose messages stay in flight.',
    nextRound,
  ),
  verb('finish', 'Runs all remaining rounds.', finish),
  verb<{ node: NodeId }>(
    '{node} turns traitor',
    'The general becomes a traitor, but follows the algorithm for now.',
    (driver, { node }) => driver.perform({ kind: 'turn', node, way: 'honest' }),
  ),
  verb<{ node: NodeId; node2: NodeId; word: string }>(
    'tamper {node} -> {node} {word}',
    'Changes the order in the oldest message in flight on this link.',
    (driver, { node, node2, word }) =>
      driver.perform({ kind: 'tamper', message: oldestMessage(driver, node, node2).id, text: word }),
  ),
  verb<{ text: string; node: NodeId; node2: NodeId }>(
    'forge {text} by {node} to {node}',
    `The traitor sends a forged message: ${forged}.`,
    (driver, { text, node, node2 }) => driver.perform({ kind: 'forge', node, to: node2, text }),
  ),
  verb(
    'worst lies',
    'The current traitors adopt the most harmful strategy that a search finds.',
    (driver) => {
      const { ways, says } = findAttack(driver.world);
      if (ways.length === 0) throw new Error(says);
      for (const { node, way } of ways) driver.perform({ kind: 'turn', node, way });
    },
  ),
  verb<{ node: NodeId }>(
    'messengers of {node} arrive',
    'Delivers all of this general’s messages in flight.',
    (driver, { node }) => deliverAllMatching(driver, ({ from }) => from === node),
  ),
];
