/** The parts of a protocol that load on demand. A figure is drawn without waiting for them. */
import { useEffect, useReducer } from 'react';

const loaded = new WeakMap<() => Promise<unknown>, unknown>();

/** Afterwards, `useLoaded` has the value in its first render, which a static page needs. */
export async function preload<T>(load: () => Promise<T>): Promise<T> {
  const value = await load();
  loaded.set(load, value);
  return value;
}

/** Undefined without `load`, until it resolves, and if it fails. */
export function useLoaded<T>(load: (() => Promise<T>) | undefined): T | undefined {
  const [, render] = useReducer((count: number) => count + 1, 0);
  const value = load && (loaded.get(load) as T | undefined);
  useEffect(() => {
    if (load && !value) preload(load).then(render, () => undefined);
  }, [load, value]);
  return value;
}
