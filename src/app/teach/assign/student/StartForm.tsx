/** Asks who is working. It appears on every visit, because the computer may be shared. */
import { type ReactElement, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { FileButton } from '../../lectures/FileButton.tsx';
import { readSubmissions } from '../results/read-submissions.ts';
import { mergedWork, NO_WORK, PRACTICE_ONLY, withStartingRelease } from '../scoring.ts';
import { type Assignment, type AssignmentSession, startSession } from './session.ts';
import { browserStorage } from './storage.ts';
import { readWork } from './suspend-data.ts';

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
  const { lecture, exercises, editions } = assignment;
  const [student, setStudent] = useState({ name: '', id: '' });
  const [error, setError] = useState('');
  const storage = browserStorage(lecture.id, exercises, { name: student.name.trim(), id: student.id.trim() });

  async function resume(files: readonly File[]): Promise<void> {
    const { submissions, errors } = await readSubmissions(files);
    if (submissions.length !== 1) throw new Error(errors[0] ?? 'Choose a single results file.');
    const { file, results } = submissions[0]!;
    const work = readWork(results.work);
    if (!work || results.assignment.id !== lecture.id)
      throw new Error(
        `${file} belongs to another assignment, “${results.assignment.title}”. Choose the file that you saved from this one.`,
      );
    const theirs = browserStorage(lecture.id, exercises, results.student);
    const opened = withStartingRelease(work, editions, results.exercises);
    theirs.write(mergedWork(withStartingRelease(theirs.read(), editions), opened), false);
    onStart(startSession(assignment, theirs));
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
          onStart(startSession(assignment, storage));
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
              autoComplete="off"
              value={student[field]}
              onChange={({ target }) => setStudent({ ...student, [field]: target.value })}
            />
          </label>
        ))}
        <div className="flow">
          <Button type="submit" variant="primary">
            {storage.read() === NO_WORK ? 'Start' : 'Continue'}
          </Button>
          <FileButton
            label="Open a results file"
            accept=".json,.txt"
            onFiles={(files) => void resume(files).catch((cause: unknown) => setError(messageOf(cause)))}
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
