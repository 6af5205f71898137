/** Keeps a student's own words off the projector: a move may say only what the lecturer's menus would. */
import { taskCommands } from '../../../../course/lesson/task/available-moves.ts';
import type { Move } from '../../../../course/lesson/task/moves.ts';
import { listedSolutions, type OpenTask } from '../../../../course/lesson/task/task.ts';
import type { Action } from '../../../../engine/action.ts';
import { forgeries } from '../../../../engine/enabled.ts';
import { adversaryOf } from '../../../../engine/equivocation.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { findInFlight, type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import { latest, type Run } from '../../../../simulator/drivers/run.ts';
import { nodeActionsOf } from '../../../../app/workbench/node-actions.ts';

function textOf(move: Move): string | undefined {
  if (move.kind === 'command') return move.command;
  if (move.kind === 'turn') return move.way;
  return 'text' in move ? move.text : undefined;
}

function commandsAt(open: OpenTask, run: Run, node: NodeId): readonly string[] {
  const { world, history } = latest(run);
  const { others, suggestion } = nodeActionsOf(run, world, nodeOf(world, node));
  const { protocol } = run;
  const listed = [
    ...protocol.requests(world),
    ...(protocol.adminCommands?.(world) ?? []),
    ...taskCommands(open, world),
  ];
  const actions = [
    ...others.map(({ action }) => action),
    ...listed.filter((one) => 'node' in one && one.node === node),
  ];
  return [
    ...actions.flatMap((one) => (one.kind === 'command' ? one.command : [])),
    ...(protocol.commands?.(world, node, history) ?? []),
    ...(suggestion ? [suggestion] : []),
  ];
}

const shapeOf = (command: string): string => command.replace(/[\p{L}\p{N}_]+/gu, 'x');

/** The ready-made strategies, and every change of one cell in them. */
function strategiesOf(protocol: Protocol, world: World, node: NodeId): readonly string[] {
  const adversary = adversaryOf(protocol);
  const ways = adversary.ways(node, world.setup).map(({ text }) => text);
  const changed = ways.flatMap((way) =>
    adversary
      .statements({ ...world, byzantine: { ...world.byzantine, [node]: way } }, node)
      .flatMap(({ choices, instead }) => [...choices, undefined].map((word) => instead(word))),
  );
  return [...ways, ...changed];
}

function liesLike(protocol: Protocol, world: World, lie: Action): readonly string[] {
  if (lie.kind === 'turn') return strategiesOf(protocol, world, lie.node);
  if (lie.kind === 'forge') return forgeries(protocol, world, lie.node).map(({ text }) => text);
  const message = 'message' in lie && findInFlight(world, lie.message);
  return (message && adversaryOf(protocol).tampering?.replacements(message, world)) || [];
}

const wordsIn = (text: string): readonly string[] => text.split(/[ ,;]+/).filter(Boolean);

const solutionWords = new WeakMap<OpenTask, readonly string[]>();

/**
 * The move to make for one from a phone, at the end of a run. A typed command gives way to a similar one from the menu.
 * Lies are put together from choices, so they are compared word by word. Undefined if one has any other word.
 */
export function offeredMove(open: OpenTask, run: Run, move: Move): Move | undefined {
  const text = textOf(move);
  if (text === undefined || move.kind === 'settle') return move;
  if (move.kind === 'command') {
    const offered = commandsAt(open, run, move.node);
    const command = offered.includes(text)
      ? text
      : (offered.find((one) => shapeOf(one) === shapeOf(text)) ?? offered[0]);
    return command === undefined ? undefined : { ...move, command };
  }
  if (!solutionWords.has(open))
    solutionWords.set(
      open,
      listedSolutions(open).flatMap((moves) => moves.flatMap((one) => wordsIn(textOf(one.move) ?? ''))),
    );
  const { world } = latest(run);
  const known = new Set([
    ...world.setup.cluster.ids,
    ...solutionWords.get(open)!,
    ...liesLike(run.protocol, world, move).flatMap(wordsIn),
  ]);
  return wordsIn(text).every((word) => known.has(word)) ? move : undefined;
}
