/** What a press on the figure does while the reader has a move to make. */
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import { LINK_MOVES } from '../../course/lesson/task/moves.ts';
import type { Action } from '../../engine/action.ts';
import { isLie, joins } from '../../playback/player/invited-move.ts';
import type { Player } from '../../playback/player/player.ts';
import { isReplayed } from '../../playback/player/position.ts';
import type { Selection } from '../../views/shared/input/selection.ts';
import { movesAllowedBy, pressedMove } from './task-input.ts';
import { findInFlight } from '../../engine/world.ts';

/** The move that acts on what the reader has pressed. */
export const moveOn = ({ moves }: Invitation, pressed: Selection): Action | undefined =>
  moves.find((move) =>
    pressed.kind === 'link'
      ? 'links' in move && joins(move.links ?? [], pressed.from, pressed.to)
      : pressed.kind === 'node'
        ? 'node' in move && move.node === pressed.id
        : pressed.kind === 'message' && 'message' in move && move.message === pressed.id,
  );

function pressInManual(player: Player, pressed: Selection): Selection | undefined {
  // A replay takes no moves, so the reader wants a closer look.
  if (isReplayed(player.position().stage)) player.pause();
  else player.finish();
  const may = movesAllowedBy(player);
  if (pressed.kind === 'link' && may && !LINK_MOVES.some(may)) return undefined;
  const { world } = player.moment();
  const message = pressed.kind === 'message' && !pressed.crowd ? findInFlight(world, pressed.id) : undefined;
  const move = message && pressedMove(player, message);
  if (!move) return pressed;
  player.act(move);
  return undefined;
}

/** Pressing the target of an invited move makes that move. Returns what is selected otherwise. */
export function press(player: Player, pressed: Selection | undefined): Selection | undefined {
  if (pressed && player.store.getState().mode === 'manual') return pressInManual(player, pressed);
  const invitation = player.invitation();
  const move = pressed && invitation && moveOn(invitation, pressed);
  if (!move) return pressed;
  player.finish();
  if (isLie(move)) return pressed;
  player.act(move);
  return undefined;
}
