/** Keeps what nobody sees, such as a description for screen readers, out of the frames in which the reader seeks. */
import { type ReactNode, useEffect, useState } from 'react';

/** A drag or a held key has ended after this many ms without a change. */
export const SETTLING_MS = 200;

/** Renders its first children at once, and later ones when they have stopped changing. */
export function Settled({ children }: { readonly children: ReactNode }): ReactNode {
  const [shown, setShown] = useState(children);
  useEffect(() => {
    const timer = setTimeout(() => setShown(children), SETTLING_MS);
    return () => clearTimeout(timer);
  }, [children]);
  return shown;
}
