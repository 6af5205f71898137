/** Renders a key cap. */
import type { ReactElement, ReactNode } from 'react';

export function Kbd({ children }: { readonly children: ReactNode }): ReactElement {
  return <kbd className="kbd">{children}</kbd>;
}
