/** What a trace asks of the nodes, grouped by what is done: power, requests and timeouts. */
import type { Action } from '../../../engine/action.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { nodeActionsOf } from '../node-actions.ts';

export interface NodeMove {
  /** As in the nodes' menus. */
  readonly label: string;
  /** For the nodes that can make it. */
  readonly actions: ReadonlyMap<NodeId, Action>;
}

/** The moves that come and go most often are last, so that the others keep their places. */
const ORDER: readonly Action['kind'][] = ['crash', 'command', 'fire', 'restart', 'resume'];

interface NodeOffer {
  readonly label: string;
  readonly action: Action;
  readonly isClient: boolean;
}

/** The order of the timers does not depend on which node runs which. */
const inOrder = (a: NodeOffer, b: NodeOffer): number =>
  ORDER.indexOf(a.action.kind) - ORDER.indexOf(b.action.kind) ||
  (a.action.kind === 'fire'
    ? Number(a.isClient) - Number(b.isClient) || a.label.localeCompare(b.label, 'en')
    : 0);

export function nodeMovesOf(
  run: Run,
  world: World,
  accepts: (action: Action) => boolean,
): readonly NodeMove[] {
  const offers = world.nodes
    .flatMap((node) => {
      const { power, resume, others } = nodeActionsOf(run, world, node);
      const usual = others.filter(({ isMain, action }) => isMain || action.kind === 'fire');
      return [power, ...(resume ? [resume] : []), ...usual].map((item) => ({
        ...item,
        id: node.id,
        isClient: node.kind === 'client',
      }));
    })
    .filter(({ action }) => ORDER.includes(action.kind) && accepts(action))
    .sort(inOrder);
  return [...new Set(offers.map(({ label }) => label))].map((label) => ({
    label,
    actions: new Map(offers.filter((offer) => offer.label === label).map(({ id, action }) => [id, action])),
  }));
}
