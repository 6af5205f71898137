/** Shows where a rule that is switched off would have applied in a counterexample. */
import { type ReactElement, useId } from 'react';
import { Button } from '../../views/ui/Button.tsx';
import type { RuleEffect } from '../../app/workbench/rule-effects.ts';
import type { RevealingStep } from './missing-rule.ts';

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
        <p className="checker-note">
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
export function RuleExplanation({
  reasons,
  step,
  onShow,
}: {
  readonly reasons: readonly string[];
  readonly step: RevealingStep | undefined;
  readonly onShow: ((at: number) => void) | undefined;
}): ReactElement | null {
  const heading = useId();
  if (reasons.length === 0 && !step) return null;
  return (
    <section className="checker-stepped checker-example" aria-labelledby={heading}>
      <h2 id={heading} className="label">
        Why the rule is needed
      </h2>
      {reasons.map((reason) => (
        <p key={reason}>{reason}</p>
      ))}
      {step && (
        <details className="checker-more">
          <summary>{RULE_STEP_LABEL}</summary>
          <p>{step.says}</p>
          <p>{step.instead}</p>
          {onShow && (
            <Button size="small" onClick={() => onShow(step.index)}>
              Show this step
            </Button>
          )}
        </details>
      )}
    </section>
  );
}
