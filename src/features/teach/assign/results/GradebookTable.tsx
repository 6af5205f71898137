/** The results of one assignment, by student and by question. */
import type { ReactElement } from 'react';
import { plural } from '../../../../engine/words.ts';
import { fileStemFrom } from '../../../../course/lesson/ids/id.ts';
import { csvFile } from '../../../../course/lesson/files/csv.ts';
import { CsvExport } from '../../../export/CsvExport.tsx';
import { save } from '../../../../app/shell/download.ts';
import { totalsOf } from '../../../../stored/grades/scoring.ts';
import { csvRows, type Gradebook } from './gradebook.ts';

const TIME = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });

interface TableProps {
  readonly label: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

const Table = ({ label, columns, rows }: TableProps): ReactElement => (
  // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a keyboard must be able to scroll the table
  <section className="assign-table" aria-label={label} tabIndex={0}>
    <table>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([heading, ...cells], row) => (
          <tr key={row}>
            <th scope="row">
              <bdi>{heading}</bdi>
            </th>
            {cells.map((cell, i) => (
              <td key={i}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </section>
);

export function GradebookTable({
  book,
  title,
}: {
  readonly book: Gradebook;
  readonly title: string;
}): ReactElement {
  const { rows, exercises } = book;
  return (
    <div className="lecture-form">
      <h2 dir="auto">{title}</h2>
      <div className="flow">
        <CsvExport
          variant="primary"
          onExport={(separator) =>
            save(csvFile(csvRows(book), separator), `${fileStemFrom(title) || 'results'}.csv`)
          }
        />
        {plural(rows.length, 'student')}, mean{' '}
        {Math.round(rows.reduce((sum, { percent }) => sum + percent, 0) / rows.length)}%
      </div>
      {book.hasVersions && (
        <p>
          The questions changed between exports of this assignment. Each student’s total is for the questions
          in their own file.
        </p>
      )}
      <Table
        label={`${title} by student`}
        columns={['Name', 'ID', 'Points', 'Percent', 'Answered', 'Saved', 'File', 'Notes']}
        rows={rows.map((row) => [
          row.student.name,
          row.student.id,
          `${row.points} of ${row.outOf}`,
          `${row.percent}%`,
          `${row.answered} of ${row.questions}`,
          TIME.format(Date.parse(row.saved) || 0),
          row.file,
          row.notes,
        ])}
      />
      <details>
        <summary>Results by question</summary>
        <Table
          label={`${title} by question`}
          columns={['Question', 'Answered by', 'Their mean']}
          rows={exercises.map(({ label }, i) => {
            const { answered, percent } = totalsOf(
              rows.map((row) => row.exercises[i]!).filter(({ score }) => score !== null),
            );
            return [`Q${i + 1}: ${label}`, String(answered), answered > 0 ? `${Math.round(percent)}%` : ''];
          })}
        />
      </details>
    </div>
  );
}
