/** Lets a page hide nextIndex and matchIndex in its logs until the reader asks for them. */
import { createContext, type ReactElement, type ReactNode, use, useMemo, useState } from 'react';

interface PointerChoice {
  readonly isShown: boolean;
  readonly toggle: () => void;
}

const Choice = createContext<PointerChoice | undefined>(undefined);

/** Undefined where the pointers are always shown. */
export const usePointerChoice = (): PointerChoice | undefined => use(Choice);

export function PointersOnRequest({ children }: { readonly children: ReactNode }): ReactElement {
  const [isShown, setShown] = useState(false);
  const choice = useMemo(() => ({ isShown, toggle: () => setShown(!isShown) }), [isShown]);
  return <Choice value={choice}>{children}</Choice>;
}
