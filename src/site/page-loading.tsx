/** Loads a page together with its content. */
import { type ReactElement, useEffect, useState } from 'react';
import { LoadFailureNotice } from '../views/ui/lazy.tsx';
import { NoticePage } from '../app/workbench/NoticePage.tsx';

/** Whether the app is embedded in an iframe. */
export const isFramed = (): boolean => 'embed' in document.documentElement.dataset;

/** Loads named content together with the page that shows it. */
export function useLoaded<T>(
  name: string,
  load: (name: string) => Promise<T | undefined>,
  { fetch }: { readonly fetch: () => Promise<void> },
): T | 'failed' | undefined {
  const [loaded, setLoaded] = useState<T | 'failed'>();
  useEffect(() => {
    let isCurrent = true;
    Promise.all([load(name), fetch()]).then(
      ([found]) => isCurrent && setLoaded(found),
      () => isCurrent && setLoaded('failed'),
    );
    return () => {
      isCurrent = false;
    };
  }, [name, load, fetch]);
  return loaded;
}

/** Shown when a page's code cannot be fetched. */
export function LoadFailure({ what }: { readonly what: string }): ReactElement {
  return (
    <NoticePage title={`${what} could not be loaded`}>
      <LoadFailureNotice />
      <p>
        <a href="#/">Go to the home page</a>
      </p>
    </NoticePage>
  );
}
