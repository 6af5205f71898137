/** What an invited move acts on, and whether the reader has made it. */
import type { Invitation } from '../../course/lesson/playback/invitation.ts';
import { type Action, hasRole, type Link } from '../../engine/action.ts';
import { sameContent } from '../../engine/fingerprint.ts';
import { groupsOf } from '../../engine/groups.ts';
import type { NodeId } from '../../engine/world.ts';
import type { MoveTarget } from '../../simulator/timeline/subject.ts';

export const joins = (links: readonly Link[], a: NodeId, b: NodeId): boolean =>
  a !== b && links.some((link) => link.includes(a) && link.includes(b));

/** A traitor has many lies, so pressing it opens its menu instead of making the move. */
export const isLie = (move: Action): boolean => hasRole(move, 'lie');

export function targetOf({ moves }: Invitation): MoveTarget {
  const links = moves.flatMap((move) => (move.kind === 'cut' ? move.links : []));
  return {
    nodes: [...new Set(moves.flatMap((move) => ('node' in move ? move.node : [])))],
    messages: moves.flatMap((move) => ('message' in move ? move.message : [])),
    groups: links[0] && groupsOf([...new Set(links.flat())], (a, b) => !joins(links, a, b)),
    heals: moves[0]!.kind === 'heal',
  };
}

/** A dragged line puts every node on one side, so a cut is compared only among the nodes that the script names. */
export const isInvited = ({ moves }: Invitation, action: Action): boolean =>
  moves.some((move) => {
    if (move.kind === 'heal' && action.kind === 'heal' && !action.links) return true;
    if (move.kind !== action.kind || !('links' in move && move.links && 'links' in action && action.links))
      return sameContent(move, action);
    const [wanted, made] = [move.links, action.links];
    const nodes = [...new Set(wanted.flat())];
    return nodes.every((a) => nodes.every((b) => joins(wanted, a, b) === joins(made, a, b)));
  });
