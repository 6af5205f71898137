/** The button that exports a CSV file, with the choice of its separator. */
import { type ComponentProps, type ReactElement, useState } from 'react';
import { Button } from '../../views/ui/Button.tsx';
import { Select } from '../../views/ui/Select.tsx';
import { recall, remember } from '../../app/shell/local-storage.ts';
import { type Separator, SEPARATORS } from '../../course/lesson/files/csv.ts';
import './csv-export.css';

const LABELS: Readonly<Record<Separator, string>> = {
  ',': 'with commas',
  ';': 'with semicolons',
  '\t': 'with tabs',
};

const isSeparator = (value: unknown): value is Separator => SEPARATORS.some((one) => one === value);

/** It may have been chosen in another window. */
const chosenSeparator = (): Separator => recall('csv-separator', isSeparator) ?? ',';

export function CsvExport({
  onExport,
  ...style
}: { readonly onExport: (separator: Separator) => void } & Pick<
  ComponentProps<typeof Button>,
  'variant'
>): ReactElement {
  const [separator, setSeparator] = useState(chosenSeparator);
  return (
    <span className="csv-export">
      <Button {...style} onClick={() => onExport(chosenSeparator())}>
        Export CSV
      </Button>
      <Select
        aria-label="CSV separator"
        value={separator}
        choices={SEPARATORS.map((value) => ({ value, label: LABELS[value] }))}
        onChoose={(chosen) => {
          setSeparator(chosen);
          remember('csv-separator', chosen);
        }}
      />
    </span>
  );
}
