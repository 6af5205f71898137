/** A toggle switch. */
import type { ReactElement, ReactNode } from 'react';

/** `says` is a secondary description. */
export function Switch(props: {
  readonly on: boolean;
  readonly label: ReactNode;
  readonly says?: ReactNode;
  readonly onSwitch: (on: boolean) => void;
}): ReactElement {
  return (
    <label className="switch">
      <input
        type="checkbox"
        role="switch"
        className="visually-hidden"
        checked={props.on}
        aria-checked={props.on}
        onChange={(event) => {
          props.onSwitch(event.target.checked);
        }}
      />
      <span className="switch-track" aria-hidden="true">
        <span className="switch-knob" />
      </span>
      <span className="switch-words">
        {props.label}
        {props.says !== undefined && <span className="switch-says">{props.says}</span>}
      </span>
    </label>
  );
}
