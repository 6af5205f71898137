/** Claims about a protocol that decides once, and had decided before the action. */
import { latest } from '../../../simulator/drivers/run.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { capitalized, listInWords } from '../../../engine/words.ts';
import { runStart } from '../../../simulator/timeline/messages.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { actionsInWords } from '../actions.ts';
import { awaitsOrders, choiceIn } from '../analysis/decided.ts';
import { keyEventsBetween } from '../analysis/events.ts';
import { isGuaranteed } from '../analysis/guarantees.ts';
import type { Result } from '../analysis/results.ts';
import { decisionText } from '../display-text.ts';
import { valueInWords } from '../phrases.ts';
import { claimKind, type RunContext } from './claim.ts';
import { resultInWords } from './result-text.ts';
import type { Tolerated } from './tolerance.ts';

/** What a protocol that decides once has settled by moment `index`: the chosen value, or else what correct nodes decided. */
function settledAt(
  context: RunContext,
  index: number,
): { readonly chosen: readonly Result['value'][]; readonly groups: readonly (readonly Result[])[] } | false {
  const { protocol, branch } = context;
  if (!decidesOnce(protocol)) return false;
  const { world } = branch.moments[index]!;
  const groups = new Map<string, readonly Result[]>();
  for (const node of world.nodes) {
    const { decision: value } = protocol.facts.node(node, world);
    if (value === undefined || node.id in world.byzantine) continue;
    const text = decisionText(protocol, node, world);
    groups.set(text, [
      ...(groups.get(text) ?? []),
      { kind: 'decided', id: node.id, index, owner: node.id, value },
    ]);
  }
  const choices = keyEventsBetween(context, runStart(branch, index), index).filter(
    ({ kind }) => kind === 'chosen',
  );
  const chosen = [...new Set(choices.map(({ value }) => value))];
  return (chosen.length > 0 || groups.size > 0) && { chosen, groups: [...groups.values()] };
}

export const settled = claimKind(
  'settled',
  (context) => settledAt(context, context.index),
  ({ chosen, groups }, context) =>
    chosen.length === 0
      ? `${groups.map((group) => resultInWords(context, group, 'had')).join(', and ')}.`
      : `The ${chosen.length > 1 ? 'values' : 'value'} ${listInWords(chosen.map(valueInWords))} had already been chosen.`,
);

/** The theorem of Paxos. A mere decision may be lost with the node that made it. */
export const cannotChange = claimKind(
  'cannot change',
  (context) => choiceIn(context, context.index) !== undefined && isGuaranteed(context, context.index),
  () => 'No crash, delay or lost message can change that.',
);

export const tooLate = claimKind(
  'too late',
  (context, { compared: { futures, effects, costs, unchanged } }: Tolerated) =>
    futures.actions.length > 0 &&
    effects.length + costs.length + unchanged.length === 0 &&
    decidesOnce(context.protocol) &&
    !awaitsOrders(context, context.index) &&
    (settledAt(context, futures.fork.index) !== false ||
      (context.protocol.inRounds === true &&
        futures.baseline()!.forecast.isIdle &&
        !teachingOf(context.protocol).idle &&
        latest(futures.baseline()!.forecast.run).index <= futures.fork.index + 1)),
  ({ compared: { futures } }) =>
    `${capitalized(actionsInWords(futures.actions))} ${futures.actions.length > 1 ? 'come' : 'comes'} too late to change the result`,
);
