/** Lists steps of a run. Choosing one, by a click or with ↑, ↓, Home and End, shows its moment. */
import { type KeyboardEvent, type ReactElement, useEffect, useRef } from 'react';
import { useStableCallback } from '../../../views/shared/drawing/memo.ts';
import type { ListedStep, StepMark } from './listed-step.ts';
import './step-list.css';

/** Scrolls an element into view within its panel. `scrollIntoView` would also move the page, and with it the figure. */
function scrollWithin(element: Element): void {
  let panel = element.parentElement;
  while (panel && !/auto|scroll/.test(getComputedStyle(panel).overflowY)) panel = panel.parentElement;
  if (!panel || panel === document.documentElement || panel === document.body) return;
  const [inner, outer] = [element.getBoundingClientRect(), panel.getBoundingClientRect()];
  // An element that is taller than the panel shows its top.
  panel.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
}

const MARK_LABELS: Readonly<Record<StepMark, string>> = {
  evidence: 'Evidence',
  wrong: 'First wrong step',
  harm: 'Harm',
};

export interface StepListProps {
  readonly label: string;
  readonly steps: readonly ListedStep[];
  /** The moment in the figure, if that shows this run. */
  readonly current: number | undefined;
  /** Without it, the steps are only text. */
  readonly onChoose: ((at: number) => void) | undefined;
  /** Scrolls to each step that becomes current. A summary does not, or it would compete with the full list. */
  readonly follows?: boolean;
  /** Lets short steps share a line. */
  readonly isCompact?: boolean;
}

function chooseByKey(event: KeyboardEvent<HTMLElement>): void {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  // The lists in a group are parts of one run.
  const run = event.currentTarget.closest('[data-step-group]') ?? event.currentTarget.closest('ol')!;
  const buttons = [...run.querySelectorAll<HTMLElement>('.step-line')];
  const from = buttons.indexOf(event.currentTarget);
  const to = { ArrowUp: from - 1, ArrowDown: from + 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  // A click may scroll to the figure, so the focus comes second.
  buttons[to]?.click();
  buttons[to]?.focus();
}

export function StepList({
  label,
  steps,
  current,
  onChoose,
  follows,
  isCompact,
}: StepListProps): ReactElement {
  const list = useRef<HTMLOListElement>(null);
  const follow = useStableCallback(() => {
    const item = list.current?.querySelector('[data-current]');
    if (!follows || !item || item.closest('details:not([open])')) return;
    // Its neighbors come into view too, as far as they fit. A list that is alone in its panel shows more of what follows.
    const ahead = list.current!.matches(':only-child')
      ? list.current!.lastElementChild
      : item.nextElementSibling;
    for (const one of [ahead, item.previousElementSibling, item]) if (one) scrollWithin(one);
  });
  useEffect(follow, [follow, current, steps.length]);
  // A step is keyed by its moment, so that it keeps the focus when others are folded.
  const positions = new Map(steps.map(({ at }, i) => [at, i]));
  const Line = onChoose ? 'button' : 'span';
  return (
    <ol className="step-list" aria-label={label} data-compact={isCompact || undefined} ref={list}>
      {steps.map(({ at, says, number, mark, isHighlighted, details }, i) => (
        <li
          key={`${at} ${positions.get(at)! - i}`}
          data-mark={mark}
          data-highlighted={isHighlighted || undefined}
          data-current={at === current || undefined}
        >
          <Line
            className="step-line"
            aria-current={at === current ? 'step' : undefined}
            {...(onChoose && { type: 'button', onClick: () => onChoose(at), onKeyDown: chooseByKey })}
          >
            <span className="step-number">{number !== 0 && (number ?? i + 1)}</span>{' '}
            <span>
              {mark && <b className="step-mark">{`${MARK_LABELS[mark]}: `}</b>}
              {says}
            </span>
          </Line>
          {details && <div className="step-details">{details}</div>}
        </li>
      ))}
    </ol>
  );
}
