/** Helpers that avoid renders: stable callbacks and structural memoization. */
import { memo, type ReactElement, useCallback, useLayoutEffect, useRef } from 'react';

/** A function that never changes and always calls the newest version of the one given. Not to be called while rendering. */
export function useStableCallback<A extends readonly unknown[]>(
  callback: (...args: A) => void,
): (...args: A) => void {
  const newest = useRef(callback);
  useLayoutEffect(() => {
    newest.current = callback;
  });
  return useCallback((...args: A) => {
    newest.current(...args);
  }, []);
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Deep equality for plain data, with a shortcut for identical references. */
export function sameShape(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (!isObject(a) || !isObject(b)) return false;
  if (Array.isArray(a)) return a.length === b.length && a.every((item, i) => sameShape(item, b[i]));
  let count = 0;
  for (const key in a) {
    if (!(key in b) || (a[key] !== b[key] && !sameShape(a[key], b[key]))) return false;
    count++;
  }
  return count === Object.keys(b).length;
}

/** Memoizes a view, comparing the `shapes` props structurally and the others by identity. */
export const memoByShape = <P extends object>(
  View: (props: P) => ReactElement | null,
  ...shapes: readonly (keyof P)[]
) =>
  memo(View, (a, b) =>
    (Object.keys(a) as (keyof P)[]).every(
      (key) => a[key] === b[key] || (shapes.includes(key) && sameShape(a[key], b[key])),
    ),
  );
