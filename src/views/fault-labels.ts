/** The words with which every picture marks a node that is up but not healthy. */
import { clockRateOf, isPaused } from '../engine/node-faults.ts';
import type { ViewModel } from '../engine/view-model.ts';
import { plural } from '../engine/words.ts';
import type { Node } from '../engine/world.ts';

export const clockLabel = (rate: number): string => (rate > 1 ? 'fast clock' : 'slow clock');

export const NO_FSYNC = 'no fsync';

type RuleNames = Pick<ViewModel, 'ruleNames'>;

function ruleLabels(off: readonly string[], { ruleNames }: RuleNames): readonly string[] {
  const named = off.flatMap((rule) => ruleNames?.[rule] ?? []);
  const others = off.length - named.length;
  return [...named.map((name) => `no ${name}`), ...(others > 0 ? [`${plural(others, 'rule')} off`] : [])];
}

/** The gravest first. */
export function faultLabels(node: Node, viewModel: RuleNames = {}): readonly string[] {
  const { faults } = node;
  if (!faults) return [];
  const rate = clockRateOf(node);
  return [
    isPaused(node) && 'paused',
    faults.synced !== undefined && NO_FSYNC,
    rate !== 1 && clockLabel(rate),
    ...ruleLabels(faults.off ?? [], viewModel),
  ].filter((label) => typeof label === 'string');
}

/** For a place with room for one label: `paused, …`. The node's menu lists them all. */
export function shortFaultLabel(node: Node, viewModel: RuleNames): string | undefined {
  const [first, ...rest] = faultLabels(node, viewModel);
  return rest.length > 0 ? `${first}, …` : first;
}
