/** The form for one question. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { OptionFields, QuestionFields } from '../../../../course/lecture/question-edits.ts';
import { QUESTION_LIMITS } from '../../../../course/lecture/slide-questions.ts';
import { Button, IconButton } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { newId } from '../../../../app/own-lessons/own-lessons.ts';

interface QuestionDialogProps {
  readonly title: string;
  readonly initial: QuestionFields;
  readonly onSave: (fields: QuestionFields) => void;
  /** Receives what was typed, so that a stray click outside the dialog loses nothing. */
  readonly onDismiss: (fields: QuestionFields) => void;
  readonly onCancel: () => void;
}

/** Random, so that an answer to a removed option never counts for a new one. */
const newOption = (): OptionFields => ({ id: newId().slice(-4), text: '', right: false });

export const newQuestion = (): QuestionFields => ({
  id: `q-${newId().slice(-4)}`,
  question: '',
  options: [newOption(), newOption(), newOption()],
  many: false,
  why: '',
});

const isFilled = ({ text }: OptionFields): boolean => text.trim() !== '';

function errorIn({ question, options }: QuestionFields): string | undefined {
  if (question.trim() === '') return 'Write the question.';
  const blank = options.findIndex((option) => option.right && !isFilled(option));
  if (blank >= 0) return `Option ${blank + 1} is marked as correct, but is empty. Fill it in or remove it.`;
  const { length } = options.filter(isFilled);
  if (length > QUESTION_LIMITS.options) return `Keep at most ${QUESTION_LIMITS.options} options.`;
  return length < 2 ? 'Write at least two options.' : undefined;
}

function kindOf(correct: number): string {
  if (correct === 0) return 'No option is marked as correct, so this is an opinion poll. It is not graded.';
  return correct === 1 ? 'One option is correct.' : `Students must select all ${correct} correct options.`;
}

export function QuestionDialog({
  title,
  initial,
  onSave,
  onDismiss,
  onCancel,
}: QuestionDialogProps): ReactElement {
  const [fields, setFields] = useState(initial);
  const [isSubmitted, setSubmitted] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current!.querySelector('textarea')!.focus(), []);
  const { question, options, many, why } = fields;
  const correct = options.filter(({ right }) => right).length;
  const error = errorIn(fields);
  const set = (change: Partial<QuestionFields>): void => setFields({ ...fields, ...change });
  const setOption = (i: number, change: Partial<OptionFields>): void =>
    set({ options: options.with(i, { ...options[i]!, ...change }) });
  const setOptions = (changed: readonly OptionFields[], focused: number): void => {
    flushSync(() => set({ options: changed }));
    form.current!.querySelectorAll<HTMLElement>('li > input')[focused]?.focus();
  };
  const canAdd = options.length < QUESTION_LIMITS.options;
  return (
    <Dialog title={title} onClose={() => onDismiss(fields)}>
      <form
        ref={form}
        className="lecture-form"
        onSubmit={(event) => {
          event.preventDefault();
          setSubmitted(true);
          if (error === undefined) onSave({ ...fields, options: options.filter(isFilled) });
        }}
      >
        <label>
          Question
          <textarea
            dir="auto"
            rows={2}
            maxLength={500}
            value={question}
            onChange={({ target }) => set({ question: target.value })}
          />
        </label>
        <ol className="question-options" aria-label="Options">
          {options.map(({ id, text, right }, i) => (
            <li key={id}>
              <input
                dir="auto"
                maxLength={200}
                aria-label={`Option ${i + 1}`}
                placeholder={`Option ${i + 1}`}
                value={text}
                onChange={({ target }) => setOption(i, { text: target.value })}
                onKeyDown={(event) => {
                  // Enter leads to the next option, as in a list. In an empty one it saves.
                  if (event.key !== 'Enter' || event.nativeEvent.isComposing || text === '') return;
                  event.preventDefault();
                  setOptions(options[i + 1] || !canAdd ? options : [...options, newOption()], i + 1);
                }}
              />
              <label className="hstack">
                <input
                  type="checkbox"
                  aria-label={`Option ${i + 1} is correct`}
                  checked={right}
                  onChange={({ target }) => setOption(i, { right: target.checked })}
                />
                Correct
              </label>
              <IconButton
                icon="close"
                name={`Remove option ${i + 1}`}
                disabled={options.length <= 2}
                onClick={() => setOptions(options.toSpliced(i, 1), Math.max(0, i - 1))}
              />
            </li>
          ))}
        </ol>
        <div className="flow">
          <Button disabled={!canAdd} onClick={() => setOptions([...options, newOption()], options.length)}>
            Add option
          </Button>
          <label className="hstack">
            <input
              type="checkbox"
              checked={many || correct > 1}
              disabled={correct > 1}
              onChange={({ target }) => set({ many: target.checked })}
            />
            Students can select several
          </label>
        </div>
        <p className="mute" role="status">
          {kindOf(correct)}
        </p>
        <label>
          Explanation (optional)
          <textarea
            dir="auto"
            rows={2}
            maxLength={1000}
            value={why}
            placeholder="Shown after the vote."
            onChange={({ target }) => set({ why: target.value })}
          />
        </label>
        {isSubmitted && error !== undefined && (
          <p role="alert" className="lecture-error">
            {error}
          </p>
        )}
        <div className="dialog-buttons flow">
          <Button type="submit" variant="primary">
            Save
          </Button>
          <Button onClick={onCancel}>Cancel</Button>
        </div>
      </form>
    </Dialog>
  );
}
