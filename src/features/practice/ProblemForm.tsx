/** A problem with its answer form. */
import { type ReactElement, type ReactNode, useState } from 'react';
import { flushSync } from 'react-dom';
import { grade, type Grading } from './logic/grade.ts';
import type { PracticeProblem } from './logic/problem.ts';
import { Button } from '../../views/ui/Button.tsx';
import type { Attempt } from './attempts.ts';
import { PartField } from './PartField.tsx';
import { Statement } from './Statement.tsx';

interface ProblemFormProps {
  readonly problem: PracticeProblem;
  readonly initialAnswers: readonly string[];
  /** Called after each edit, and with the score after each complete check. */
  readonly onChange: (attempt: Omit<Attempt, 'when'>) => void;
  /** Further buttons. */
  readonly children?: ReactNode;
}

const countOf = (verdicts: readonly (Grading | undefined)[], result: Grading['result']): number =>
  verdicts.filter((verdict) => verdict?.result === result).length;

export function ProblemForm({ problem, initialAnswers, onChange, children }: ProblemFormProps): ReactElement {
  const { parts } = problem;
  const [answers, setAnswers] = useState(() => parts.map((_, i) => initialAnswers[i] ?? ''));
  const [verdicts, setVerdicts] = useState<readonly (Grading | undefined)[]>(() =>
    parts.map(() => undefined),
  );

  function check(form: HTMLFormElement): void {
    const all = parts.map((part, i) => grade(part, answers[i]!));
    const isComplete = countOf(all, 'unreadable') === 0;
    // Grading some parts early would reveal them before the attempt counts.
    flushSync(() =>
      setVerdicts(
        all.map((verdict) => (isComplete || verdict.result === 'unreadable' ? verdict : undefined)),
      ),
    );
    form.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
    const score = countOf(all, 'correct');
    if (isComplete) onChange({ answers, score, solved: score === parts.length });
  }

  function edit(index: number, value: string): void {
    setAnswers(answers.with(index, value));
    setVerdicts(verdicts.with(index, undefined));
    onChange({ answers: answers.with(index, value) });
  }

  const correct = countOf(verdicts, 'correct');
  return (
    <div className="problem">
      <Statement {...problem} />
      <form
        onSubmit={(event) => {
          event.preventDefault();
          check(event.currentTarget);
        }}
      >
        {parts.map((part, i) => (
          <PartField
            key={i}
            part={part}
            value={answers[i]!}
            verdict={verdicts[i]}
            onChange={(value) => edit(i, value)}
          />
        ))}
        <div className="flow">
          <Button type="submit" variant="primary">
            Check answers
          </Button>
          {children}
        </div>
        <p role="status">
          {correct + countOf(verdicts, 'incorrect') === parts.length &&
            `${correct} of ${parts.length} parts correct.`}
        </p>
      </form>
    </div>
  );
}
