/** Chooses between the global view and one node's viewpoint. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../engine/world.ts';
import { Menu, MenuItem } from '../../views/ui/Menu.tsx';

const ALL = 'All nodes';

/** A lesson redraws this control, so it is no native select, to which Orca would move its reader each time. */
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
    <div className="figure-viewpoint" data-viewer={value} translate={value === undefined ? undefined : 'no'}>
      <svg width="18" height="12" viewBox="0 0 18 12" aria-hidden="true">
        <path d="M1 6c4-6.4 12-6.4 16 0-4 6.4-12 6.4-16 0z" />
        <circle cx="9" cy="6" r="2.4" />
      </svg>
      <span aria-hidden="true" translate="yes">
        Viewpoint
      </span>
      <Menu name="Viewpoint" label={value ?? ALL}>
        {[undefined, ...viewers].map((viewer) => (
          <MenuItem key={viewer ?? ALL} isCurrent={viewer === value} onClick={() => onChoose(viewer)}>
            <span translate={viewer === undefined ? 'yes' : 'no'}>{viewer ?? ALL}</span>
          </MenuItem>
        ))}
      </Menu>
    </div>
  );
}
