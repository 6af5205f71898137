/** Lists the steps of a counterexample. */
import { memo, type ReactElement, useMemo } from 'react';
import type { Counterexample } from './logic/search.ts';
import { shownTitle } from './logic/timed/listed-steps.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { narrate } from '../../views/narration/narration.ts';
import type { RuleEffect } from '../../app/workbench/rule-effects.ts';
import { type ListedStep, markAt } from '../../app/workbench/steps/listed-step.ts';
import { StepList, type StepListProps } from '../../app/workbench/steps/StepList.tsx';
import { useFolding } from '../../app/workbench/steps/useFolding.tsx';
import type { FoundRun } from './counterexample-run.ts';
import { outcomeWithRule } from './missing-rule.ts';

/** What the rules that would have applied say. */
const rulesIn = ({ kinds }: Protocol, { rules }: RuleEffect): string =>
  rules
    .flatMap(({ rule }) => Object.values(kinds).find((kind) => rule in kind.rules)?.rules[rule]!.says ?? [])
    .map((says) => `“${says}”`)
    .join(' ');

const narrationAt = ({ protocol, branch }: Run, at: number): string =>
  narrate(protocol, eventAt(branch, at)!).happened;

/** A component, so that the many folded events of a timed run are not narrated. */
const Narration = memo(({ run, at }: { readonly run: Run; readonly at: number }) => narrationAt(run, at));

/** Narrates each step, and how a disabled rule would have changed it. Routine events have no number. */
const stepsOf = (
  { wrongStep }: Counterexample,
  { run, base, end, listed, effects }: FoundRun,
): readonly ListedStep[] =>
  run.branch.moments.slice(base + 1, end + 1).map(({ index: at }) => {
    const missing = effects.filter(({ index }) => index === at);
    return {
      at,
      number: listed.indexOf(at) + 1,
      says: <Narration run={run} at={at} />,
      mark: markAt(wrongStep, at),
      isHighlighted: missing.length > 0,
      details:
        missing.length > 0 &&
        missing.map((effect) => (
          <p key={effect.off} className="checker-instead">
            <b>Here the missing rule would have applied.</b> {rulesIn(run.protocol, effect)}{' '}
            {outcomeWithRule(run.protocol, effect, narrationAt(run, at))}
          </p>
        )),
    };
  });

interface Props extends Pick<StepListProps, 'current' | 'follows' | 'onChoose'> {
  readonly found: Counterexample;
  readonly opened: FoundRun;
}

export function CounterexampleSteps({ found, opened, ...position }: Props): ReactElement {
  const steps = useMemo(() => stepsOf(found, opened), [found, opened]);
  const [listed, foldingSwitch] = useFolding(steps, position.current, ({ number }) => number === 0);
  const before = listed.filter(({ at }) => at <= (found.timed?.shown[0] ?? opened.end));
  const shown = listed.slice(before.length);
  return (
    <section className="checker-steps" aria-label="Step by step" data-step-group>
      <h2 className="label">Step by step</h2>
      {foldingSwitch}
      {before.length > 0 && <StepList label="Steps" steps={before} {...position} />}
      {found.timed && shown.length > 0 && (
        <>
          <h2 className="label checker-shown">{shownTitle(found.timed)}</h2>
          <StepList label={shownTitle(found.timed)} steps={shown} {...position} />
        </>
      )}
    </section>
  );
}
