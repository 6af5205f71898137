/** A planned time, which is typed in minutes and kept in seconds. */
import type { ReactElement } from 'react';
import { clamp } from '../../../../views/ui/clamp.ts';

interface MinutesFieldProps {
  readonly label: string;
  readonly seconds: number | undefined;
  /** What an empty field stands for. */
  readonly usual: number | undefined;
  readonly onChange: (seconds: number | undefined) => void;
}

const MAX_MINUTES = 600;
const inMinutes = (seconds: number | undefined): string =>
  seconds === undefined ? '' : String(Number((seconds / 60).toFixed(2)));

export const MinutesField = ({ label, seconds, usual, onChange }: MinutesFieldProps): ReactElement => (
  <label>
    {label}
    <input
      type="number"
      min={0}
      max={MAX_MINUTES}
      step="any"
      value={seconds === undefined ? '' : Number(inMinutes(seconds))}
      placeholder={inMinutes(usual)}
      onChange={({ target }) =>
        onChange(
          target.value === '' ? undefined : Math.round(clamp(target.valueAsNumber, 0, MAX_MINUTES) * 60),
        )
      }
    />
  </label>
);
