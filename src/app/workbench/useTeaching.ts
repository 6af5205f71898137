/** A lesson opens before the reasons behind its protocol's rules have loaded, so an explanation waits for them. */
import { use } from 'react';
import { isLoaded, load } from '../../engine/on-demand.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { LoadError } from '../../views/ui/lazy.tsx';

const requests = new WeakMap<object, Promise<unknown>>();

export function useTeaching({ teaching }: Protocol): void {
  // React requires a component that has suspended to call `use` again.
  if (!teaching || (isLoaded(teaching) && !requests.has(teaching))) return;
  const request =
    requests.get(teaching) ??
    load(teaching).catch((cause: unknown) => Promise.reject(new LoadError(String(cause), { cause })));
  requests.set(teaching, request);
  use(request);
}
