/** The protocol's options in the setup form. */
import type { ReactElement } from 'react';
import { Select } from '../../views/ui/Select.tsx';
import { type DraftProps, optionProblem } from './draft.ts';
import { Field } from './Field.tsx';

export function OptionFields({
  lab: { protocol, scenario },
  draft,
  onChange,
}: DraftProps): ReactElement | null {
  const options = Object.entries(draft.options);
  if (options.length === 0) return null;
  return (
    <fieldset>
      <legend>Protocol options</legend>
      <div className="setup-options">
        {options.map(([name, value]) => {
          const { label, says, oneOf } = protocol.options[name]!;
          const disabled = scenario.settled?.includes(name) === true;
          const set = (next: string | boolean): void =>
            onChange({ options: { ...draft.options, [name]: next } });
          return (
            <Field
              key={name}
              label={label}
              help={
                disabled ? `${says} Fixed in this scenario, because its script depends on this value.` : says
              }
              problem={optionProblem(protocol, name, value)}
            >
              {(attributes) =>
                typeof value === 'boolean' ? (
                  <input
                    {...attributes}
                    type="checkbox"
                    disabled={disabled}
                    checked={value}
                    onChange={({ target }) => set(target.checked)}
                  />
                ) : oneOf ? (
                  <Select {...attributes} disabled={disabled} value={value} choices={oneOf} onChoose={set} />
                ) : (
                  <input
                    {...attributes}
                    type="number"
                    disabled={disabled}
                    value={value}
                    onChange={({ target }) => set(target.value)}
                  />
                )
              }
            </Field>
          );
        })}
      </div>
    </fieldset>
  );
}
