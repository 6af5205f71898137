/** The starting state in the setup form: a grid, a box to paste into, and whether the state can arise. */
import { type ClipboardEvent, type ReactElement, useId, useState } from 'react';
import { plural } from '../../engine/words.ts';
import { isBlank, rowName, sizeProblem } from '../../playback/lab/grid.ts';
import type { Grid, StateModel } from '../../protocols/kit/states/model.ts';
import { Button } from '../../views/ui/Button.tsx';
import { type DraftProps, typedGrid } from './draft.ts';
import { Field } from './Field.tsx';
import { MAX_PASTE, type Paste, readPaste } from './paste/read-paste.ts';
import type { StateOrigin } from '../../playback/lab/reach-state.ts';
import { PLAIN_TEXT, StateGrid } from './StateGrid.tsx';
import { Verdict } from './Verdict.tsx';
import type { PasteReading } from './paste/cells.ts';

interface StateFieldsProps extends DraftProps {
  readonly model: StateModel;
  readonly origin: StateOrigin | undefined;
}

interface Pasted extends Paste {
  readonly text: string;
  /** The reading that fills the grid. */
  readonly chosen: number;
}

const NOTHING_PASTED: Pasted = { text: '', readings: [], chosen: 0 };

export function StateFields({
  lab: { protocol, player },
  draft,
  onChange,
  model,
  origin,
}: StateFieldsProps): ReactElement {
  const [pasted, setPasted] = useState(NOTHING_PASTED);
  const [showsAll, setShowsAll] = useState(false);
  const grid = typedGrid(model, draft);
  const fill = (rows: Grid, size = rows.length || grid.length): void =>
    onChange({ rows, nodes: { ...draft.nodes, [model.kind]: size } });
  const replace = (rows: Grid): void => {
    setPasted(NOTHING_PASTED);
    fill(rows);
  };
  const choose = (next: Pasted, size?: number): void => {
    setPasted(next);
    const reading = next.readings[next.chosen];
    if (reading) fill(reading.grid, size);
  };
  const read = (text: string, size = grid.length): void =>
    choose({
      ...NOTHING_PASTED,
      ...(text.trim() !== '' && readPaste(text, protocol, size)),
      text: text.slice(0, MAX_PASTE + 1),
    });
  // Several lines pasted into one cell are a whole state.
  const onPaste = (event: ClipboardEvent): void => {
    const text = event.clipboardData.getData('text');
    if (!/[\r\n]/.test(text.trim())) return;
    event.preventDefault();
    read(text);
  };
  const edit = (row: number, column: number, text: string): void => {
    // The pasted text stays visible, but no longer describes the grid or blocks the form.
    setPasted({ ...NOTHING_PASTED, text: pasted.text });
    // Emptying a cell must not hide its column.
    if (model.columns[column]!.isOptional) setShowsAll(true);
    onChange({ rows: [...grid.with(row, grid[row]!.with(column, text)), ...draft.rows.slice(grid.length)] });
  };
  const shown = model.columns.flatMap(({ isOptional }, i) =>
    !isOptional || showsAll || grid.some((row) => row[i] !== '') ? [i] : [],
  );
  const { extent = grid.length } = pasted;
  const cutOff = draft.rows.flatMap((cells, row) =>
    row < grid.length || isBlank([cells]) ? [] : `the row of ${rowName(protocol, model, row)}`,
  );
  const unchecked = [...(pasted.readings[pasted.chosen]?.unchecked ?? []), ...cutOff];

  return (
    <fieldset>
      <legend>Starting state</legend>
      <p className="setup-help">{model.help} Leave the grid blank to start from the scenario.</p>
      <div className="setup-state">
        <div>
          <Field label={`Paste one line per ${model.kind}`} problem={pasted.problem}>
            {(attributes) => (
              <textarea
                {...attributes}
                {...PLAIN_TEXT}
                rows={5}
                placeholder={model.example}
                value={pasted.text}
                onChange={({ target }) => read(target.value)}
              />
            )}
          </Field>
          <div className="flow">
            <Button size="small" onClick={() => read(model.example, 0)}>
              Example
            </Button>
            <Button size="small" onClick={() => replace(model.gridOf(player.moment().world))}>
              Use current state
            </Button>
            <Button size="small" onClick={() => replace([])}>
              Clear
            </Button>
          </div>
        </div>
        <PasteReadings {...pasted} onChoose={(chosen) => choose({ ...pasted, chosen }, grid.length)} />
        <div>
          <StateGrid
            protocol={protocol}
            model={model}
            grid={grid}
            shown={shown}
            cited={origin?.kind === 'impossible' && pasted.problem === undefined ? origin.rows : []}
            onEdit={edit}
            onPaste={onPaste}
          />
          {(showsAll || shown.length < model.columns.length) && (
            <Button size="small" variant="quiet" onClick={() => setShowsAll(!showsAll)}>
              {showsAll ? 'Hide unused columns' : 'More columns'}
            </Button>
          )}
        </div>
      </div>
      <div role="status">
        {origin && pasted.problem === undefined && <Verdict {...{ origin, unchecked }} />}
      </div>
      {extent < grid.length && sizeProblem(protocol, model, extent) === undefined && (
        <Button size="small" onClick={() => read(pasted.text, 0)}>
          Use a cluster of {plural(extent, model.kind)}
        </Button>
      )}
    </fieldset>
  );
}

interface PasteReadingsProps {
  readonly readings: readonly PasteReading[];
  readonly chosen: number;
  readonly onChoose: (chosen: number) => void;
}

/** How pasted text was read: the notation, the other readings that fit, and what was assumed or left out. */
function PasteReadings({ readings, chosen, onChoose }: PasteReadingsProps): ReactElement {
  const group = useId();
  const reading = readings[chosen];
  return (
    <div className="setup-readings" aria-live="polite">
      {readings.length > 1 ? (
        <fieldset>
          <legend>Your text can be read in {readings.length} ways. Which do you mean?</legend>
          {readings.map(({ label }, i) => (
            <label key={label}>
              <input type="radio" name={group} checked={i === chosen} onChange={() => onChoose(i)} />
              {label}
            </label>
          ))}
        </fieldset>
      ) : (
        reading?.label !== undefined && (
          <p>
            Read as <b>{reading.label}</b>.
          </p>
        )
      )}
      {reading?.notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
    </div>
  );
}
