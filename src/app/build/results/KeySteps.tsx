/** Links to the steps that a violation is about. The mistake is often at an earlier one than the last. */
import { type ReactElement, useMemo } from 'react';
import { latest, type Run } from '../../../drivers/run.ts';
import { eventAt } from '../../../timeline/timeline.ts';
import { keyEventTitle } from '../../../views/narration/key-event-text.ts';

const MOST = 3;

/** The last key event of each server and value that the violation involves. */
function keyStepsOf(run: Run, property: string): readonly (readonly [index: number, says: string])[] {
  const { protocol, branch } = run;
  const violation = latest(run).broken.find((one) => one.property === property);
  const involved = new Set(violation?.subjects ?? violation?.nodes);
  const newest = new Map<string, readonly [number, string]>();
  for (const { index, history } of branch.moments.slice(1)) {
    const event = protocol.facts.keyEvent(
      eventAt(branch, index)!,
      history,
      branch.moments[index - 1]!.history,
    );
    if (!event || event.kind === 'deposed') continue;
    const subject = event.subject ?? event.value;
    if (typeof subject === 'string' && involved.has(subject))
      newest.set(subject, [index, keyEventTitle(protocol, branch, index, event)]);
  }
  return [...newest.values()].sort(([a], [b]) => a - b).slice(-MOST);
}

interface Props {
  readonly run: Run;
  readonly property: string;
  readonly onChoose: (index: number) => void;
}

export function KeySteps({ run, property, onChoose }: Props): ReactElement {
  const steps = useMemo(() => keyStepsOf(run, property), [run, property]);
  return (
    <p className="build-key-steps">
      {steps.map(([index, says]) => (
        <button key={index} type="button" className="build-link" onClick={() => onChoose(index)}>
          {`Step ${index}: ${says}`}
        </button>
      ))}
    </p>
  );
}
