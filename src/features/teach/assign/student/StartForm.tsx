/** Asks who is working. It appears on every visit, because the computer may be shared. */
import { type ReactElement, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { FileButton } from '../../lectures/FileButton.tsx';
import { readSubmissions } from '../results/read-submissions.ts';
import type { Assignment } from './assignment.ts';
import { NO_WORK, PRACTICE_ONLY } from '../../../../stored/grades/scoring.ts';
import { resumeFromFile, resumeInBrowser, workInBrowser } from './resume.ts';
import type { AssignmentSession } from './session.ts';

interface StartFormProps {
  readonly assignment: Assignment;
  readonly expectsLms: boolean;
  readonly onStart: (session: AssignmentSession) => void;
}

const FIELDS = [
  ['name', 'Full name'],
  ['id', 'Student ID or email'],
] as const;

export function StartForm({ assignment, expectsLms, onStart }: StartFormProps): ReactElement {
  const { lecture } = assignment;
  const [student, setStudent] = useState({ name: '', id: '' });
  const [error, setError] = useState('');
  const [isOpening, setOpening] = useState(false);
  const named = { name: student.name.trim(), id: student.id.trim() };

  function start(open: () => Promise<AssignmentSession>): void {
    if (isOpening) return;
    setOpening(true);
    open()
      .finally(() => setOpening(false))
      .then(onStart, (cause: unknown) => setError(messageOf(cause)));
  }

  async function fromFile(files: readonly File[]): Promise<AssignmentSession> {
    const { submissions, errors } = await readSubmissions(files);
    if (submissions.length !== 1) throw new Error(errors[0] ?? 'Choose a single results file.');
    return resumeFromFile(assignment, submissions[0]!);
  }

  return (
    <main id="main" className="lecture-page assign-narrow">
      <h1 dir="auto">{lecture.title}</h1>
      {expectsLms && (
        <Notice tone="gold">
          This page is not connected to your course site, so no score will be reported. Open it from the
          course page, or work here and hand in a results file.
        </Notice>
      )}
      <p>
        Your first answer to each question counts. When you are done, save your results file and hand it in.
        To continue later in this browser, enter the same name and ID.
      </p>
      <form
        className="lecture-form"
        onSubmit={(event) => {
          event.preventDefault();
          start(() => resumeInBrowser(assignment, named));
        }}
      >
        {FIELDS.map(([field, label]) => (
          <label key={field}>
            {label}
            <input
              required
              pattern=".*\S.*"
              maxLength={200}
              dir="auto"
              autoComplete={field === 'name' ? 'name' : 'off'}
              value={student[field]}
              onChange={({ target }) => setStudent({ ...student, [field]: target.value })}
            />
          </label>
        ))}
        <div className="flow">
          <Button type="submit" variant="primary">
            {workInBrowser(lecture.id, named) === NO_WORK ? 'Start' : 'Continue'}
          </Button>
          <FileButton
            label="Open a results file"
            accept=".json,.txt"
            onFiles={(files) => start(() => fromFile(files))}
          />
        </div>
      </form>
      {error && (
        <p role="alert" className="lecture-error">
          {error}
        </p>
      )}
      <p className="mute">{PRACTICE_ONLY}</p>
    </main>
  );
}
