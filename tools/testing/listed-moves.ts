/** Tells whether a reader who uses only the list of moves can make a move. */
import { choicesOf } from '../../src/app/workbench/choices.ts';
import { LINK_MOVES, MENU_MOVES, type Move } from '../../src/course/lesson/task/moves.ts';
import { findInFlight } from '../../src/engine/world.ts';
import type { Player } from '../../src/playback/player/player.ts';

/** Lies and the finer faults are in the node's menu, and cuts in the dialog, which the list opens. */
export function isListed(player: Player, move: Move): boolean {
  if (['settle', 'cut', ...LINK_MOVES.map(({ kind }) => kind)].includes(move.kind)) return true;
  const nodes = choicesOf(player);
  if (MENU_MOVES.some(({ kind }) => kind === move.kind))
    return nodes.some(({ node, hasMore }) => hasMore && 'node' in move && move.node === node);
  const offered = nodes.flatMap(({ arrivals, choices }) => [
    ...arrivals.flatMap((one) => one.choices),
    ...choices,
  ]);
  const textOf = (one: Move): string => JSON.stringify(Object.entries(one).sort());
  // A message that is going to be lost ends in the same way if it is dropped.
  const isDoomed = move.kind === 'lose' && findInFlight(player.moment().world, move.message)?.lost !== '';
  const wanted = isDoomed ? ({ kind: 'drop', message: move.message } as const) : move;
  return offered.some(({ actions }) => textOf(actions.at(-1)!) === textOf(wanted));
}
