/** A native select. */
import type { ComponentProps, KeyboardEvent, ReactElement } from 'react';
import type { Choice } from './Segmented.tsx';

/** On Windows and Linux, these change the value of a closed select at once. */
const CHOOSING_KEY = /^(Arrow\w+|Page\w+|Home|End|\S)$/;

function openInstead(event: KeyboardEvent<HTMLSelectElement>): void {
  if (!CHOOSING_KEY.test(event.key) || event.altKey || event.ctrlKey || event.metaKey) return;
  try {
    event.currentTarget.showPicker();
    event.preventDefault();
  } catch {
    // Safari lacks the method but opens the list itself, and a frame from another origin may not call it.
  }
}

/** A plain string choice is its own label. */
export function Select<V extends string>({
  choices,
  onChoose,
  isAction,
  ...rest
}: {
  readonly value: V;
  readonly choices: readonly (V | Choice<V>)[];
  readonly onChoose: (value: V) => void;
  /** Choosing does something, so the keys that browse the choices open the list first. */
  readonly isAction?: boolean;
} & Pick<ComponentProps<'select'>, 'aria-label' | 'className' | 'disabled'>): ReactElement {
  return (
    <select
      {...rest}
      onKeyDown={isAction ? openInstead : undefined}
      onChange={(event) => onChoose(event.target.value as V)}
    >
      {choices
        .map((choice) => (typeof choice === 'string' ? { value: choice, label: choice } : choice))
        .map(({ value, label }) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
    </select>
  );
}
