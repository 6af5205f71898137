/** A practice problem as prose, for slides, notes and handouts. */
import type { Prose } from '../../../../course/lesson/lesson.ts';
import { answerText } from '../../../practice/logic/grade.ts';
import { inlineOf } from '../../../practice/logic/inline.ts';
import type { PracticeProblem } from '../../../practice/logic/problem.ts';

export const statementProse = ({ statement }: PracticeProblem): Prose => [
  { kind: 'paragraph', text: inlineOf(statement) },
];

export const dataProse = ({ table: { caption, columns, rows } }: PracticeProblem): Prose => [
  { kind: 'paragraph', text: [{ kind: 'emphasis', text: inlineOf(caption) }] },
  {
    kind: 'table',
    align: columns.map(() => 'center'),
    rows: [columns, ...rows].map((row) => row.map(inlineOf)),
  },
];

export const promptsProse = ({ parts }: PracticeProblem): Prose => [
  { kind: 'list', ordered: true, items: parts.map(({ prompt }) => inlineOf(prompt)) },
];

export const answersProse = ({ parts }: PracticeProblem): Prose => [
  {
    kind: 'list',
    ordered: true,
    items: parts.map((part) => [
      { kind: 'strong', text: inlineOf(answerText(part)) },
      ...inlineOf(`. ${part.explanation}`),
    ]),
  },
];
