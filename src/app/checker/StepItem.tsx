/** One step in a list. It shows its moment in the figure if the counterexample is in this lab. */
import type { ReactElement, ReactNode } from 'react';

export function StepItem({
  index,
  says,
  isCurrent,
  isLit = false,
  onShow,
  children,
}: {
  readonly index: number;
  readonly says: string;
  readonly isCurrent: boolean;
  readonly isLit?: boolean;
  readonly onShow: ((at: number) => void) | undefined;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <li
      className={isLit ? 'checker-step checker-step-lit' : 'checker-step'}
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
