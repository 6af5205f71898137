/** The input and the verdict for one part of a problem. */
import { type ReactElement, useId } from 'react';
import { NONE, type Grading } from './logic/grade.ts';
import { without } from './logic/lists.ts';
import type { Part } from './logic/problem.ts';
import { ProblemText } from './Statement.tsx';

const VERDICTS = { correct: '✓ Correct. ', incorrect: '✕ Incorrect. ', unreadable: '' };

interface PartFieldProps {
  readonly part: Part;
  readonly value: string;
  readonly verdict: Grading | undefined;
  readonly onChange: (value: string) => void;
}

export function PartField({ part, value, verdict, onChange }: PartFieldProps): ReactElement {
  const id = useId();
  const selected = value.split(' ').filter(Boolean);
  const toggled = (item: string): readonly string[] =>
    selected.includes(item)
      ? without(selected, item)
      : item === NONE
        ? [NONE]
        : [...without(selected, NONE), item];
  const state = {
    'aria-describedby': `${id}-verdict`,
    'aria-invalid': verdict && verdict.result !== 'correct',
  };
  return (
    <fieldset className="problem-part">
      <legend id={id}>
        <ProblemText text={part.prompt} />
      </legend>
      {part.shape === 'set' ? (
        <div className="problem-items">
          {[...(part.items ?? []), NONE].map((item) => (
            <label key={item}>
              <input
                type="checkbox"
                {...state}
                checked={selected.includes(item)}
                onChange={() => onChange(toggled(item).join(' '))}
              />
              {item}
            </label>
          ))}
        </div>
      ) : (
        <input
          type="text"
          {...state}
          aria-labelledby={id}
          size={part.shape === 'one' ? 8 : 34}
          inputMode={part.shape === 'one' && !part.items ? 'numeric' : 'text'}
          placeholder={part.shape === 'one' ? undefined : 'Separate with spaces'}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
      <p id={`${id}-verdict`} className="problem-verdict" data-result={verdict?.result}>
        {verdict && (
          <>
            <b>{VERDICTS[verdict.result]}</b>
            <ProblemText text={verdict.message} />
          </>
        )}
      </p>
    </fieldset>
  );
}
