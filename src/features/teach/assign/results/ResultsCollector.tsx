/** Collects the files that students handed in. */
import { type ReactElement, useMemo } from 'react';
import { createStore, useStore } from 'zustand';
import { plural } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { useFileDrop } from '../../../editor/useFileDrop.ts';
import { FileButton } from '../../lectures/FileButton.tsx';
import { gradebooksOf } from './gradebook.ts';
import { GradebookTable } from './GradebookTable.tsx';
import { readSubmissions, type SubmissionBatch } from './read-submissions.ts';

const EMPTY: SubmissionBatch = { submissions: [], errors: [] };

/** Outlasts a visit to another page, but is never stored, because it holds personal data. */
const collected = createStore(() => ({ ...EMPTY, pending: 0 }));

function add(files: readonly File[]): void {
  collected.setState(({ pending }) => ({ pending: pending + 1 }));
  void readSubmissions(files).then((batch) =>
    collected.setState(({ submissions, errors, pending }) => ({
      submissions: [...submissions, ...batch.submissions],
      errors: [...new Set([...errors, ...batch.errors])],
      pending: pending - 1,
    })),
  );
}

export function ResultsCollector(): ReactElement {
  const { submissions, errors, pending } = useStore(collected);
  const books = useMemo(() => gradebooksOf(submissions), [submissions]);
  const isDropping = useFileDrop(add);
  const hasFiles = submissions.length + errors.length > 0;
  return (
    <>
      <div className="assign-drop lecture-form" data-active={isDropping || undefined}>
        <p>
          Drop the students’ results files here, or the ZIP archive of submissions from your LMS. They are
          neither uploaded nor stored, so export the CSV before you close this page.
        </p>
        <div className="flow">
          <FileButton label="Add files" accept=".json,.txt,.zip" onFiles={add} />
          <Button disabled={!hasFiles} onClick={() => collected.setState(EMPTY)}>
            Clear
          </Button>
          <span role="status">
            {pending > 0
              ? 'Reading…'
              : hasFiles && `${plural(submissions.length, 'results file')} read, ${errors.length} skipped.`}
          </span>
        </div>
      </div>
      {errors.length > 0 && (
        <details className="lecture-error assign-skipped" open={errors.length <= 10}>
          <summary>{plural(errors.length, 'skipped file')}</summary>
          <ul>
            {errors.map((error) => (
              <li key={error}>{error}</li>
            ))}
          </ul>
        </details>
      )}
      {books.length > 1 && (
        <Notice tone="gold">
          These files belong to {books.length} different assignments or versions. Each has its own table and
          CSV.
        </Notice>
      )}
      {books.map((book) => (
        <GradebookTable
          key={book.version}
          book={book}
          title={
            books.some((other) => other !== book && other.title === book.title)
              ? `${book.title} (version ${book.version})`
              : book.title
          }
        />
      ))}
    </>
  );
}
