/** Handlers are debugged with `console.log`, and a search runs them millions of times. */
import { format } from 'node:util';
import { printable } from '../../node/printable.ts';

const MOST_LINES = 20;
const WIDTH = 500;

/** A console that writes only its first lines, and to standard error, so that results and JSON stay readable. */
export function handlerConsole(): Console {
  let count = 0;
  const log = (...values: readonly unknown[]): void => {
    if (++count <= MOST_LINES) console.error(`logs: ${printable(format(...values).slice(0, WIDTH))}`);
    else if (count === MOST_LINES + 1) console.error('further output of console.log is left out');
  };
  const assert = (holds: unknown, ...values: readonly unknown[]): void => {
    if (!holds) log('Assertion failed:', ...values);
  };
  return new Proxy(console, { get: (_, method) => (method === 'assert' ? assert : log) });
}
