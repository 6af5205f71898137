/** A mark that several views share. */
import type { ReactElement } from 'react';

/** In a box of 36 by 18. */
export const DAGGER_PATH =
  'M0 9a3 3 0 0 1 5.2-2H10V2.5a1.5 1.5 0 0 1 3 0v13a1.5 1.5 0 0 1-3 0V11H5.2A3 3 0 0 1 0 9Zm14-3.5h12L36 9l-10 3.5H14Z';

/** Marks a Byzantine node, as it marks a traitor among the generals. */
export function Dagger(): ReactElement {
  return (
    <svg className="mark-dagger" viewBox="0 0 36 18" width="36" height="18" aria-hidden="true">
      <path d={DAGGER_PATH} fill="currentColor" />
    </svg>
  );
}
