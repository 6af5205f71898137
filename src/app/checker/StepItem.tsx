/** One step in a list. It shows its moment in the figure if the counterexample is in this lab. */
import type { ReactElement, ReactNode } from 'react';

export function StepItem({
  index,
  says,
  isCurrent,
  isHighlighted = false,
  onShow,
  children,
}: {
  readonly index: number;
  readonly says: string;
  readonly isCurrent: boolean;
  readonly isHighlighted?: boolean;
  readonly onShow: ((at: number) => void) | undefined;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <li
      className={isHighlighted ? 'checker-step checker-step-highlighted' : 'checker-step'}
      aria-current={isCurrent ? 'step' : undefined}
    >
      {onShow ? (
        <button type="button" className="checker-step-go" onClick={() => onShow(index)}>
          {says}
        </button>
      ) : (
        <span className="checker-step-go">{says}</span>
      )}
      {children}
    </li>
  );
}
