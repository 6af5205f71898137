/** The commands that change the membership or transfer leadership. */
import type { NodeId } from '../../engine/world.ts';
import { TAKE_SNAPSHOT } from './snapshots.ts';

export const HAND_OVER = 'hand over to';
const ADMIN_COMMAND = /^(change members to|add|remove|hand over to)((?: [\p{L}\d_]+)+)$/u;

/** Whether a command is administrative and not for the state machine. */
export const isAdminCommand = (command: string): boolean =>
  command === TAKE_SNAPSHOT || ADMIN_COMMAND.test(command);

/** Parses `change members to S1 S2 S4`, `add S4`, `remove S1` or `hand over to S2`. */
export function parseAdminCommand(
  command: string,
): { readonly what: string; readonly names: readonly NodeId[] } | undefined {
  const match = ADMIN_COMMAND.exec(command);
  return match ? { what: match[1]!, names: match[2]!.trim().split(' ') } : undefined;
}
