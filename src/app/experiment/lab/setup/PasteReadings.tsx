/** How pasted text was read: the notation, the other readings that fit, and what was assumed or left out. */
import { type ReactElement, useId } from 'react';
import type { PasteReading } from './paste/cells.ts';

interface PasteReadingsProps {
  readonly readings: readonly PasteReading[];
  readonly chosen: number;
  readonly onChoose: (chosen: number) => void;
}

export function PasteReadings({ readings, chosen, onChoose }: PasteReadingsProps): ReactElement {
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
