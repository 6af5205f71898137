/**
 * Checking every value that a handler leaves behind takes several times as long as running it. So a handler normally runs
 * unchecked, and runs again with the checks if its result may hide a value that JSON has changed.
 */
import type { Interpreter } from './interpreter.ts';

/** JSON writes NaN and Infinity as null. */
const NULLS = /(?:"[^"]*":|[[,])null/g;

/** Functions and instances of classes leave no such trace, so each handler's first calls are checked. */
const FIRST_CALLS = 20;

/** The start of a request, which names its handler. */
export const handlerOf = (request: string): string => request.slice(0, request.indexOf(','));

export function quickCaller(interpreter: Interpreter): (request: string) => string {
  const counts = new Map<string, number>();
  /** The fields in which a checked call has left a real null. */
  const nullable = new Set<string>();
  let isLossy = false;
  return (request) => {
    if (isLossy) return interpreter.call('$call', request);
    const handler = handlerOf(request);
    const count = counts.get(handler) ?? 0;
    counts.set(handler, count + 1);
    const quick = interpreter.call('$quickCall', request);
    const nulls = quick.match(NULLS) ?? [];
    if (count >= FIRST_CALLS && nulls.every((one) => nullable.has(one))) return quick;
    const checked = interpreter.call('$call', request);
    isLossy = checked !== quick;
    for (const one of nulls) nullable.add(one);
    return checked;
  };
}
