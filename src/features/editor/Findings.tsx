/** Lists the results of checking a lesson. Each finding links to its line. */
import { type ReactElement, useState } from 'react';
import type { Problem } from '../../course/lesson/problem.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Icon } from '../../views/ui/icons.tsx';
import type { CheckOutcome } from './check-text.ts';
import { plural } from '../../engine/words.ts';

export interface FindingsProps {
  /** Undefined until the first check finishes. */
  readonly outcome: CheckOutcome | undefined;
  /** Whether a newer version is being checked. */
  readonly isReading: boolean;
  readonly onGoTo: (line: number, column: number) => void;
  readonly onInsert: (above: number, text: string) => void;
}

/** Later errors are usually caused by the first ones. */
const MAX_SHOWN = 30;

export function Findings({ outcome, isReading, onGoTo, onInsert }: FindingsProps): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const problems = outcome?.problems ?? [];
  const hints = outcome?.hints ?? [];
  // Line numbers are valid only for the text that was checked.
  const handlers = { onGoTo, onInsert: isReading ? undefined : onInsert };
  const lesson = problems.length === 0 ? outcome?.lesson : undefined;
  return (
    <section className="findings" aria-busy={isReading}>
      <p className={`findings-head ${problems.length > 0 ? 'findings-bad' : ''}`} role="status">
        {!outcome ? (
          <span>Checking…</span>
        ) : lesson ? (
          <>
            <Icon name="check" />
            <span>{`${plural(lesson.steps.length, 'step')}, ${plural(outcome.claims, 'claim')}, all true`}</span>
          </>
        ) : (
          <>
            <Icon name="cross" />
            <span>{problems.length === 1 ? '1 error' : `${problems.length} errors`}</span>
          </>
        )}
      </p>
      {hints.length > 0 && (
        <button
          type="button"
          className="button button-quiet button-small findings-hints"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {hints.length === 1 ? '1 teaching hint' : `${hints.length} teaching hints`}{' '}
          <Icon name="chevron-down" size={12} />
        </button>
      )}
      {problems.length > 0 && <List problems={problems} kind="mistake" {...handlers} />}
      {outcome?.notices && <List problems={outcome.notices} kind="warning" {...handlers} />}
      {isOpen && hints.length > 0 && <List problems={hints} kind="hint" {...handlers} />}
    </section>
  );
}

function List({
  problems,
  kind,
  onGoTo,
  onInsert,
}: {
  readonly problems: readonly Problem[];
  readonly kind: 'mistake' | 'warning' | 'hint';
  readonly onGoTo: FindingsProps['onGoTo'];
  readonly onInsert: FindingsProps['onInsert'] | undefined;
}): ReactElement {
  return (
    <ul className={`findings-list findings-${kind}`}>
      {problems.slice(0, MAX_SHOWN).map(({ line, column, message, hint, insert }, i) => (
        <li key={i}>
          <button type="button" onClick={() => onGoTo(line, column)}>
            <span className="findings-line">{`line ${line}`}</span>
            <span>
              {kind === 'warning' && 'Warning: '}
              {message}
              {hint !== undefined && <em> {hint}</em>}
            </span>
          </button>
          {insert && (
            <Button size="small" disabled={!onInsert} onClick={() => onInsert?.(insert.line, insert.text)}>
              Insert “{insert.text}”
            </Button>
          )}
        </li>
      ))}
      {problems.length > MAX_SHOWN && (
        <li className="findings-more">and {problems.length - MAX_SHOWN} more</li>
      )}
    </ul>
  );
}
