/** The few steps that a failure is about. The mistake is often at an earlier one than the last. */
import { type ReactElement, useMemo } from 'react';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { NO_HARM } from '../logic/no-harm.ts';
import type { Failure } from '../logic/testing/failure.ts';
import { eventAt } from '../../../simulator/timeline/timeline.ts';
import { keyEventTitle } from '../../../views/narration/key-event-text.ts';
import { causeSteps, type ListedStep } from '../../../app/workbench/steps/listed-step.ts';
import { StepList, type StepListProps } from '../../../app/workbench/steps/StepList.tsx';

const MOST = 3;

/** The last key event of each server and value that the violation involves. */
function keyEventsOf(run: Run, property: string): readonly ListedStep[] {
  const { protocol, branch } = run;
  const violation = latest(run).broken.find((one) => one.property === property);
  const involved = new Set(violation?.subjects ?? violation?.nodes);
  const newest = new Map<string, ListedStep>();
  for (const { index, history } of branch.moments.slice(1)) {
    const event = protocol.facts.keyEvent(
      eventAt(branch, index)!,
      history,
      branch.moments[index - 1]!.history,
    );
    if (!event || event.kind === 'deposed') continue;
    const subject = event.subject ?? event.value;
    if (typeof subject === 'string' && involved.has(subject))
      newest.set(subject, { at: index, says: keyEventTitle(protocol, branch, index, event) });
  }
  return [...newest.values()].sort((a, b) => a.at - b.at).slice(-MOST);
}

/** The evidence, the wrong step and its harm. If no step broke a rule, the key events of the violation. */
function keyStepsOf(run: Run, { wrong, property, line, steps, says }: Failure): readonly ListedStep[] {
  if (!wrong) return property !== undefined && line === undefined ? keyEventsOf(run, property) : [];
  const breach = (
    <>
      {wrong.handler ?? wrong.node} breaks the rule “{wrong.name}”.{' '}
      <span className="aside">{wrong.cite}</span>
    </>
  );
  const cause = causeSteps<ListedStep>({ ...wrong, says: breach });
  return property === undefined ? cause : [...cause, { at: steps.length, says, mark: 'harm' }];
}

interface Props extends Pick<StepListProps, 'current' | 'onChoose'> {
  readonly run: Run;
  readonly failure: Failure;
}

export function KeySteps({ run, failure, ...position }: Props): ReactElement | null {
  const steps = useMemo(
    () => keyStepsOf(run, failure).map((step) => ({ ...step, number: step.at })),
    [run, failure],
  );
  return steps.length === 0 ? null : (
    <div className="build-key-steps">
      <StepList label="Summary" steps={steps} {...position} isCompact />
      {failure.property === undefined && <p>Harm: {NO_HARM}</p>}
    </div>
  );
}
