/** The questions of the selected item, and the commands that add, edit and remove them. */
import { type ReactElement, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { fieldsOf, type QuestionFields, writeQuestion } from '../../../../course/lecture/question-edits.ts';
import { QUESTION_LIMITS } from '../../../../course/lecture/slide-questions.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { newQuestion, QuestionDialog } from './QuestionDialog.tsx';
import './questions.css';

interface QuestionListProps {
  /** Each question as written. */
  readonly blocks: readonly string[];
  /** When the audience sees the first question. */
  readonly hint: string;
  readonly onChange: (blocks: readonly string[]) => void;
}

export function QuestionList({ blocks, hint, onChange }: QuestionListProps): ReactElement {
  const questions = useMemo(() => fieldsOf(blocks), [blocks]);
  const [edited, setEdited] = useState<QuestionFields>();
  /** The contents of a form that was closed without Save or Cancel. */
  const [unsaved, setUnsaved] = useState<QuestionFields>();
  const section = useRef<HTMLElement>(null);
  // By id, because another tab may change the list while the form is open.
  const indexOf = ({ id }: QuestionFields): number => questions.findIndex((other) => other.id === id);
  const close = (kept?: QuestionFields): void => {
    setUnsaved(kept);
    setEdited(undefined);
  };
  const save = (fields: QuestionFields): void => {
    onChange(
      blocks.toSpliced(indexOf(fields) < 0 ? blocks.length : indexOf(fields), 1, writeQuestion(fields)),
    );
    close();
  };
  const remove = (index: number): void => {
    flushSync(() => onChange(blocks.toSpliced(index, 1)));
    section.current!.querySelector<HTMLElement>(':scope > .flow > button')!.focus();
  };
  return (
    <section ref={section} className="builder-questions" aria-label="Questions">
      {questions.map((fields, i) => (
        <div key={i} className="builder-question">
          <b dir="auto">{fields.question}</b>
          <ol>
            {fields.options.map(({ text, right }, j) => (
              <li key={j} dir="auto">
                {text} {right && <span className="builder-correct">✓ Correct</span>}
              </li>
            ))}
          </ol>
          <div className="flow">
            <Button onClick={() => setEdited(unsaved?.id === fields.id ? unsaved : fields)}>
              Edit question
            </Button>
            <Button variant="quiet" onClick={() => remove(i)}>
              Remove question
            </Button>
            {!fields.options.some(({ right }) => right) && <span className="mute">Opinion poll</span>}
          </div>
        </div>
      ))}
      <div className="flow">
        <Button
          disabled={blocks.length >= QUESTION_LIMITS.perItem}
          onClick={() => setEdited(unsaved && indexOf(unsaved) < 0 ? unsaved : newQuestion())}
        >
          Add question
        </Button>
        <span className="mute">
          {blocks.length === 0 ? 'In class, count hands with the number keys, or let phones vote.' : hint}
        </span>
      </div>
      {edited && (
        <QuestionDialog
          title={indexOf(edited) < 0 ? 'Add question' : 'Edit question'}
          initial={edited}
          onSave={save}
          onDismiss={close}
          onCancel={() => close()}
        />
      )}
    </section>
  );
}
