/** The grid of a starting state, with each cell's problem below its row. */
import { type ClipboardEventHandler, Fragment, type ReactElement, useId } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import type { Grid, StateModel } from '../../protocols/kit/states/model.ts';
import { cleanGrid } from './draft.ts';
import { rowName } from '../../playback/lab/grid.ts';
import { MAX_PASTE } from './paste/read-paste.ts';

export const PLAIN_TEXT = { spellCheck: false, autoComplete: 'off', autoCapitalize: 'off' } as const;

interface StateGridProps {
  readonly protocol: Protocol;
  readonly model: StateModel;
  readonly grid: Grid;
  /** The columns to show, and the rows that violate an invariant. */
  readonly shown: readonly number[];
  readonly cited: readonly number[];
  readonly onEdit: (row: number, column: number, text: string) => void;
  readonly onPaste: ClipboardEventHandler;
}

export function StateGrid({
  protocol,
  model,
  grid,
  shown,
  cited,
  onEdit,
  onPaste,
}: StateGridProps): ReactElement {
  const id = useId();
  const { columns } = model;
  const clean = cleanGrid(model, grid);
  return (
    <div className="setup-grid">
      <table>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">Node</span>
            </th>
            {shown.map((i) => (
              <th key={i} scope="col" className={columns[i]!.isList && 'setup-wide'}>
                {columns[i]!.label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {grid.map((cells, row) => {
            const name = rowName(protocol, model, row);
            const problems = columns.map((column, i) =>
              column.problem(clean[row]![i]!, clean[row]!, grid.length),
            );
            return (
              <Fragment key={name}>
                <tr className={cited.includes(row) ? 'setup-cited' : undefined}>
                  <th scope="row">{name}</th>
                  {shown.map((i) => (
                    <td key={i}>
                      <input
                        {...PLAIN_TEXT}
                        aria-label={`${columns[i]!.label} of ${name}`}
                        aria-invalid={problems[i] !== undefined}
                        aria-describedby={problems[i] && `${id}${row}-${i}`}
                        placeholder={columns[i]!.blank}
                        maxLength={MAX_PASTE}
                        value={cells[i]}
                        onChange={({ target }) => onEdit(row, i, target.value)}
                        onPaste={onPaste}
                      />
                    </td>
                  ))}
                </tr>
                {columns.map(
                  ({ label }, i) =>
                    problems[i] !== undefined && (
                      <tr key={label}>
                        <td colSpan={shown.length + 1} id={`${id}${row}-${i}`} className="setup-problem">
                          {label} of {name}: {problems[i]}
                        </td>
                      </tr>
                    ),
                )}
              </Fragment>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
