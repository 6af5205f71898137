/** Translates an action from one run of a side-by-side pair to the other. */
import type { Action } from '../../engine/action.ts';
import { isPaused } from '../../engine/node-faults.ts';
import { findInFlight, nodeOf, type World } from '../../engine/world.ts';

/**
 * The equivalent in `there` of an action in `here`, if any. Nodes are matched by id. Rule switches are never
 * mirrored, because they are what is being compared.
 */
export function mirrored(action: Action, here: World, there: World): Action | undefined {
  const known = (id: string): boolean => there.setup.cluster.index.has(id);
  if (action.kind === 'switch' || action.kind === 'lose') return undefined;
  if ('message' in action) return isSameMessage(action.message, here, there) ? action : undefined;
  if ('links' in action && action.links) {
    const links = action.links.filter(([from, to]) => known(from) && known(to));
    return links.length > 0 ? { ...action, links } : undefined;
  }
  if (!('node' in action)) return action;
  if (!known(action.node)) return undefined;
  const node = nodeOf(there, action.node);
  switch (action.kind) {
    case 'crash':
    case 'restart':
      return node.up === (action.kind === 'crash') ? action : undefined;
    case 'pause':
    case 'resume':
      return node.up && isPaused(node) === (action.kind === 'resume') ? action : undefined;
    case 'fire':
      return node.timers[action.timer] ? action : undefined;
    case 'command': {
      const { to, ...rest } = action;
      return to === undefined || known(to) ? action : rest;
    }
    case 'turn':
    case 'forge':
    case 'given':
      return here.setup.protocol === there.setup.protocol ? action : undefined;
    default:
      return action;
  }
}

/** Whether a message id has the same link and type in both runs. */
function isSameMessage(id: number, here: World, there: World): boolean {
  const [a, b] = [findInFlight(here, id), findInFlight(there, id)];
  if (!a || !b) return false;
  return a.from === b.from && a.to === b.to && a.body.type === b.body.type;
}
