/** The words with which every picture marks a node that is up but not healthy. */
import { clockRateOf, isPaused } from '../../../engine/node-faults.ts';
import { plural } from '../../../engine/words.ts';
import type { Node } from '../../../engine/world.ts';

export const clockLabel = (rate: number): string => (rate > 1 ? 'fast clock' : 'slow clock');

export const NO_FSYNC = 'no fsync';

/** The gravest first. */
export function faultLabels(node: Node): readonly string[] {
  const { faults } = node;
  if (!faults) return [];
  const rate = clockRateOf(node);
  return [
    isPaused(node) && 'paused',
    faults.synced !== undefined && NO_FSYNC,
    rate !== 1 && clockLabel(rate),
    faults.off && `${plural(faults.off.length, 'rule')} off`,
  ].filter((label) => typeof label === 'string');
}

/** For a place with room for one label: `paused, …`. The node's menu lists them all. */
export function shortFaultLabel(node: Node): string | undefined {
  const [first, ...rest] = faultLabels(node);
  return rest.length > 0 ? `${first}, …` : first;
}
