/** A problem's statement and data, on screen and on paper. */
import type { ReactElement } from 'react';
import { inlineOf } from './logic/inline.ts';
import type { PracticeProblem } from './logic/problem.ts';
import { hueOf } from '../../views/shared/drawing/epoch.ts';
import { HistoryChart } from '../../views/panels/operations/Chart.tsx';
import { Cell } from '../../views/shared/value/Cell.tsx';
import { InlineText } from '../../app/stop/ProseView.tsx';
import './practice.css';

export const ProblemText = ({ text }: { readonly text: string }): ReactElement => (
  <InlineText text={inlineOf(text)} />
);

export function Statement({
  statement,
  table,
  history,
}: Pick<PracticeProblem, 'statement' | 'table' | 'history'>): ReactElement {
  const { caption, columns, rows, termsFrom = Infinity } = table;
  return (
    <div className="problem-statement">
      <p>
        <ProblemText text={statement} />
      </p>
      {history && (
        <div className="problem-history" aria-hidden="true">
          <HistoryChart
            bars={history}
            clients={[...new Set(history.map(({ client }) => client))].sort()}
            until={Infinity}
            nameOf={(client) => <b>{client}</b>}
          />
        </div>
      )}
      <table data-logs={termsFrom < Infinity || undefined}>
        <caption>{caption}</caption>
        <thead>
          <tr>
            {columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, ...cells]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {cells.map((cell, i) => (
                <td key={i}>
                  {i + 1 >= termsFrom && cell ? (
                    <Cell cell={{ text: '', corner: cell, hue: hueOf(Number(cell)) }} />
                  ) : (
                    cell
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
