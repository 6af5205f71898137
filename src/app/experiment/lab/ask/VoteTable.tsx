/** Every candidate against every voter, on request. */
import { type ReactElement, useState } from 'react';
import type { Run } from '../../../../simulator/drivers/run.ts';
import { electable } from '../../../../views/panels/electable/panel.ts';

const ignore = (): void => undefined;

export function VoteTable({ run, index }: { readonly run: Run; readonly index: number }): ReactElement {
  const { protocol, branch } = run;
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="ask-votes" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Who would vote for whom?</summary>
      {isOpen && (
        <div className="panels">
          <electable.View
            {...{ protocol, branch }}
            viewModel={protocol.viewModel}
            epoch={protocol.epoch}
            moment={branch.moments[index]!}
            before={undefined}
            event={undefined}
            selection={undefined}
            onSelect={ignore}
          />
        </div>
      )}
    </details>
  );
}
