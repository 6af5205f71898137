/** Shows the reader's place among a lesson's main steps, or among its optional ones. */
import type { ReactElement } from 'react';
import type { Step } from '../../course/lesson/lesson.ts';

interface StepMarksProps {
  readonly steps: readonly Step[];
  readonly index: number;
  readonly onClick: () => void;
}

export function StepMarks({ steps, index, onClick }: StepMarksProps): ReactElement {
  const step = steps[index]!;
  const shown = steps.filter(({ isOptional }) => isOptional === step.isOptional);
  const here = shown.indexOf(step);
  const place = `${step.isOptional ? 'Go deeper:' : 'Step'} ${here + 1} of ${shown.length}`;
  return (
    <button type="button" className="lesson-progress" onClick={onClick} aria-label={`${place}: all steps`}>
      {shown.map(({ id }, i) => (
        <i key={id} className={i < here ? 'done' : i === here ? 'here' : ''} />
      ))}
      <span>{place}</span>
    </button>
  );
}
