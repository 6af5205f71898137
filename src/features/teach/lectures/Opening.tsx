/** Opens a lecture for a page, or says why it cannot. */
import { type ReactElement, useState } from 'react';
import { Loading } from '../../../views/ui/lazy.tsx';
import { useAsync } from '../../../app/shell/useAsync.ts';
import { NoticePage } from '../../../app/workbench/NoticePage.tsx';

/** `load` runs once. */
export function Opening<T>({
  load,
  children,
}: {
  readonly load: () => Promise<T>;
  readonly children: (value: T) => ReactElement;
}): ReactElement {
  const [first] = useState(() => load);
  const { value, error } = useAsync(first);
  if (error === undefined) return value === undefined ? <Loading /> : children(value);
  return (
    <NoticePage title="This lecture could not be opened">
      <p role="alert">{error}</p>
      <p>
        <a href="#/lectures">Go to the lectures</a>
      </p>
    </NoticePage>
  );
}
