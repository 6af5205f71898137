/** Says what a rule that is switched off would have changed in a counterexample. */
import type { Protocol } from '../../engine/protocol.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { narrate } from '../../views/narration/narration.ts';
import type { RuleEffect } from '../../app/workbench/rule-effects.ts';
import type { FoundRun } from './counterexample-run.ts';

const sentencesOf = (text: string): readonly string[] => text.split(/(?<=\.) /);

/** How a step that reads `says` would have ended with the rule on. Empty if its narration would be the same. */
export function outcomeWithRule(protocol: Protocol, { instead }: RuleEffect, says: string): string {
  if (!instead) return 'This step would not have been possible at all.';
  const [without, withRule] = [sentencesOf(says), sentencesOf(narrate(protocol, instead).happened)];
  const differs = withRule.findIndex((sentence, i) => sentence !== without[i]);
  if (differs >= 0) return `With the rule on: ${withRule.slice(differs).join(' ')}`;
  return withRule.length < without.length ? `With the rule on, only this happens: ${withRule.join(' ')}` : '';
}

export interface RevealingStep {
  readonly index: number;
  readonly says: string;
  readonly instead: string;
}

/** The step of a correct node that best shows the missing rule: the first after moment `from`, or else the last before it. */
export function revealingStepOf(
  protocol: Protocol,
  { run, effects }: FoundRun,
  from: number,
): RevealingStep | undefined {
  const steps = effects.flatMap((effect): readonly RevealingStep[] => {
    const event = eventAt(run.branch, effect.index)!;
    if (effect.rules.some(({ node }) => node in event.after.byzantine)) return [];
    const says = narrate(protocol, event).happened;
    const instead = outcomeWithRule(protocol, effect, says);
    return instead === '' ? [] : [{ index: effect.index, says, instead }];
  });
  return steps.find(({ index }) => index > from) ?? steps.at(-1);
}
