/** Chooses between the global view and one node's viewpoint. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { Select } from '../../../views/ui/Select.tsx';

export function ViewpointMenu({
  viewers,
  value,
  onChoose,
}: {
  readonly viewers: readonly NodeId[];
  readonly value: NodeId | undefined;
  readonly onChoose: (viewer: NodeId | undefined) => void;
}): ReactElement {
  return (
    <label className="figure-viewpoint">
      <svg width="18" height="12" viewBox="0 0 18 12" aria-hidden="true">
        <path d="M1 6c4-6.4 12-6.4 16 0-4 6.4-12 6.4-16 0z" />
        <circle cx="9" cy="6" r="2.4" />
      </svg>
      <span aria-hidden="true">Viewpoint</span>
      <Select
        aria-label="Viewpoint"
        value={value ?? ''}
        choices={[{ value: '', label: 'All nodes' }, ...viewers]}
        onChoose={(id) => onChoose(id || undefined)}
      />
    </label>
  );
}
