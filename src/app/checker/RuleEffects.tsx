/** Shows where a rule that is switched off would have applied in a counterexample. */
import type { ReactElement } from 'react';
import { Button } from '../../ui/Button.tsx';
import type { RuleEffect } from '../workbench/rule-effects.ts';
import type { TellingStep } from './missing-rule.ts';

const RULE_STEP_LABEL = 'Where the rule would have applied';

/** Links to the steps at which the disabled rules would have applied. */
export function RuleEffectLinks({
  effects,
  base,
  onShow,
}: {
  readonly effects: readonly RuleEffect[];
  readonly base: number;
  readonly onShow: ((at: number) => void) | undefined;
}): ReactElement {
  const steps = [...new Set(effects.map(({ index }) => index))];
  return (
    <section className="checker-stepped" aria-label={RULE_STEP_LABEL}>
      <h2 className="label">{RULE_STEP_LABEL}</h2>
      {steps.length === 0 ? (
        <p className="checker-quiet">
          The rule would not have changed any single step. It would have preserved state that was lost
          earlier.
        </p>
      ) : (
        <ul className="checker-jumps">
          {steps.map((index) => (
            <li key={index}>
              {onShow ? (
                <Button size="small" onClick={() => onShow(index)}>
                  {`Step ${index - base}`}
                </Button>
              ) : (
                `Step ${index - base}`
              )}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

/** A stalled run repeats itself, so one step stands for all. */
export function RuleEffectExample({
  step: { index, says, instead },
  onShow,
}: {
  readonly step: TellingStep;
  readonly onShow: ((at: number) => void) | undefined;
}): ReactElement {
  return (
    <section className="checker-stepped checker-example" aria-label={RULE_STEP_LABEL}>
      <h2 className="label">{RULE_STEP_LABEL}</h2>
      <p>{says}</p>
      <p>{instead}</p>
      {onShow && (
        <Button size="small" onClick={() => onShow(index)}>
          Show this step
        </Button>
      )}
    </section>
  );
}
