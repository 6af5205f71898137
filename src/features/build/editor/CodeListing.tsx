/** Code to read. */
import type { ReactElement } from 'react';

export const CodeListing = ({
  label,
  code,
}: {
  readonly label: string;
  readonly code: string;
}): ReactElement => (
  // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, so the keyboard must reach it
  <pre translate="no" className="build-listing" role="group" aria-label={label} tabIndex={0}>
    {code}
  </pre>
);
