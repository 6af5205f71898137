/** A labeled control with its help or error text. */
import { type ComponentProps, type ReactElement, useId } from 'react';

interface FieldProps {
  readonly label: string;
  readonly help?: string | undefined;
  readonly problem?: string | undefined;
  /** Renders the control with the attributes that connect it to the label and the text. */
  readonly children: (
    attributes: Pick<ComponentProps<'input'>, 'id' | 'aria-invalid' | 'aria-describedby'>,
  ) => ReactElement;
}

export function Field({ label, help, problem, children }: FieldProps): ReactElement {
  const id = useId();
  return (
    <div className="setup-field">
      <label htmlFor={id}>{label}</label>
      {children({ id, 'aria-invalid': problem !== undefined, 'aria-describedby': `${id}text` })}
      <p id={`${id}text`} className={problem === undefined ? 'setup-help' : 'setup-problem'}>
        {problem ?? help}
      </p>
    </div>
  );
}
