/** View model helpers for replicas: logs and inspector fields. */
import type { Field, LogDisplay } from '../../engine/view-model.ts';
import type { Log } from '../../engine/log.ts';
import { field } from './field.ts';
import type { Task } from './machine.ts';

/** Presents a log without gaps. `epochOf` gives an entry's term or view. */
export const logDisplay = <E extends Task>(
  log: Log<E>,
  executed: number,
  epochOf: (entry: E) => number,
): LogDisplay => ({
  first: 1,
  last: log.length,
  commit: executed,
  applied: executed,
  cell(index) {
    const entry = log.at(index);
    return (
      entry && {
        index,
        epoch: epochOf(entry),
        text: entry.command,
        ...(entry.noop && ({ kind: 'noop' } as const)),
      }
    );
  },
});

/** Inspector fields, in the order of the keys of `says`. */
export const fieldsFrom = <K extends string>(
  says: Readonly<Record<K, string>>,
  values: Readonly<Record<NoInfer<K>, string | number>>,
  isDurable: (name: K) => boolean = () => true,
): readonly Field[] =>
  (Object.keys(says) as K[]).map((name) => field(name, values[name], isDurable(name), says[name]));
