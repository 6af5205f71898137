/** Translates an action from one run of a side-by-side pair to the other. */
import type { Action, Link } from '../../engine/action.ts';
import { isPaused } from '../../engine/node-faults.ts';
import { findInFlight, type World } from '../../engine/world.ts';

/**
 * The equivalent in `there` of an action in `here`, if any. Nodes are matched by id. Rule switches are never
 * mirrored, because they are what is being compared.
 */
export function mirrored(action: Action, here: World, there: World): Action | undefined {
  const known = (id: string): boolean => there.setup.cluster.index.has(id);
  const linksOf = (links: readonly Link[]): readonly Link[] =>
    links.filter(([from, to]) => known(from) && known(to));
  switch (action.kind) {
    case 'crash':
    case 'restart': {
      const node = there.nodes.find(({ id }) => id === action.node);
      return node?.up === (action.kind === 'crash') ? action : undefined;
    }
    case 'pause':
    case 'resume': {
      const node = there.nodes.find(({ id }) => id === action.node);
      return node?.up && isPaused(node) === (action.kind === 'resume') ? action : undefined;
    }
    case 'clock':
    case 'disk':
      return known(action.node) ? action : undefined;
    case 'slow':
    case 'cut': {
      const links = linksOf(action.links);
      return links.length > 0 ? { ...action, links } : undefined;
    }
    case 'heal': {
      if (!action.links) return action;
      const links = linksOf(action.links);
      return links.length > 0 ? { ...action, links } : undefined;
    }
    case 'fire': {
      const node = there.nodes.find(({ id }) => id === action.node);
      return node?.timers[action.timer] ? action : undefined;
    }
    case 'command': {
      if (!known(action.node)) return undefined;
      const { to, ...rest } = action;
      return to === undefined || known(to) ? action : rest;
    }
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'tamper':
      return isSameMessage(action.message, here, there) ? action : undefined;
    case 'turn':
    case 'forge':
    case 'given':
      return here.setup.protocol === there.setup.protocol && known(action.node) ? action : undefined;
    case 'again':
    case 'hold':
    case 'network':
    case 'wait':
      return action;
    case 'switch':
    case 'lose':
      return undefined;
  }
}

/** Whether a message id has the same link and type in both runs. */
function isSameMessage(id: number, here: World, there: World): boolean {
  const [a, b] = [findInFlight(here, id), findInFlight(there, id)];
  if (!a || !b) return false;
  return a.from === b.from && a.to === b.to && a.body.type === b.body.type;
}
