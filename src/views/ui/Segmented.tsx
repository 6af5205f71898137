/** A segmented control. */
import { memo, type ReactElement, type ReactNode, useId } from 'react';

/** An option's value and label. */
export interface Choice<V extends string> {
  readonly value: V;
  readonly label: ReactNode;
}

interface Props<V extends string> {
  readonly label: string;
  readonly value: V;
  readonly choices: readonly Choice<V>[];
  readonly onChoose: (value: V) => void;
  /** Shows the label, which is otherwise only for screen readers. */
  readonly labelled?: boolean | undefined;
}

function SegmentedView<V extends string>(props: Props<V>): ReactElement {
  const group = useId();
  return (
    <fieldset className="segmented">
      <legend className={props.labelled ? 'label' : 'visually-hidden'}>{props.label}</legend>
      <div className="segmented-row">
        {props.choices.map(({ value, label }) => (
          <label key={value} className={value === props.value ? 'segment segment-chosen' : 'segment'}>
            <input
              type="radio"
              className="visually-hidden"
              name={group}
              value={value}
              checked={value === props.value}
              onChange={() => {
                props.onChoose(value);
              }}
            />
            <span>{label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

const isSame = (a: readonly Choice<string>[], b: readonly Choice<string>[]): boolean =>
  a.length === b.length && a.every(({ value, label }, i) => value === b[i]!.value && label === b[i]!.label);

/**
 * Uses native radio buttons, so arrow keys work. Memoized because React resets every radio on each render,
 * which is costly during playback.
 */
export const Segmented = memo(
  SegmentedView,
  (a, b) => a.value === b.value && a.onChoose === b.onChoose && isSame(a.choices, b.choices),
) as typeof SegmentedView;
