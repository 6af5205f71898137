/** The entry point of an exported assignment, which runs instead of the course. */
import { type ReactElement, StrictMode, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { messageOf } from '../../../../engine/words.ts';
import { ErrorBoundary, Loading } from '../../../../views/ui/lazy.tsx';
import { IsAssignedContext } from '../../../../app/stop/EditionNote.tsx';
import { IN_THIS_FILE } from '../../lectures/address.ts';
import { loadLecture } from '../../lectures/content/load-lecture.ts';
import { type Assignment, assignmentFor } from './assignment.ts';
import { AssignmentView } from './AssignmentView.tsx';
import { findApi, lmsStorage } from './scorm.ts';
import { resumeInLms } from './resume.ts';
import type { AssignmentSession } from './session.ts';
import { StartForm } from './StartForm.tsx';
import '../../lectures/lectures.css';
import '../assign.css';

/** Links into the course, such as glossary entries, must not replace the assignment. */
function openInNewTab({ target }: Event): void {
  if (target instanceof Element) target.closest('a[href^="#/"]')?.setAttribute('target', '_blank');
}

const failure = (error: unknown): ReactElement => (
  <main className="error-page" id="main">
    <h1>This assignment cannot be shown</h1>
    <p role="alert">{messageOf(error)}</p>
  </main>
);

function WithoutLms(props: { readonly assignment: Assignment; readonly expectsLms: boolean }): ReactElement {
  const [session, setSession] = useState<AssignmentSession>();
  return session ? (
    <AssignmentView session={session} closed={<StartForm {...props} onStart={setSession} />} />
  ) : (
    <StartForm {...props} onStart={setSession} />
  );
}

async function open(expectsLms: boolean): Promise<ReactElement> {
  const assignment = await assignmentFor(await loadLecture(IN_THIS_FILE));
  const api = expectsLms && findApi();
  if (!api) return <WithoutLms assignment={assignment} expectsLms={expectsLms} />;
  const closed = (
    <main className="error-page" id="main">
      <h1>You can close this page</h1>
      <p role="alert">To continue, open the assignment again from your course page.</p>
    </main>
  );
  return <AssignmentView session={await resumeInLms(assignment, lmsStorage(api))} closed={closed} />;
}

export async function startAssignment(expectsLms: boolean): Promise<void> {
  const root = createRoot(document.getElementById('root')!);
  root.render(<Loading />);
  document.addEventListener('click', openInNewTab, true);
  root.render(
    <StrictMode>
      <IsAssignedContext value>
        <ErrorBoundary instead={failure}>{await open(expectsLms).catch(failure)}</ErrorBoundary>
      </IsAssignedContext>
    </StrictMode>,
  );
}
