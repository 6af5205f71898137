/** Derives the facts of states from the declarations of node kinds. */
import type { Declarations, EntryFacts, IndexedLog, Value } from './declarations.ts';
import type { NodeFacts, StateFacts } from './facts.ts';
import { Log } from './log.ts';
import { asSwitchedAt } from './node-faults.ts';

const present = (value: Value): NodeFacts['vote'] => (value === null || value === '' ? undefined : value);

const isEntry = (value: Value): value is EntryFacts =>
  typeof value === 'object' &&
  value !== null &&
  'value' in value &&
  'epoch' in value &&
  typeof value.epoch === 'number';

/** Reads a `Log` through `entryOf`, one entry at a time. */
export const indexedLog = <E>(log: Log<E>, entryOf: (entry: NonNullable<E>) => EntryFacts): IndexedLog => ({
  first: log.base + 1,
  last: log.length,
  entry(index) {
    const entry = log.at(index);
    return entry === undefined || entry === null ? undefined : entryOf(entry);
  },
});

const asEntry = (value: Value): EntryFacts => (isEntry(value) ? value : { value, epoch: 0 });

function indexed(log: readonly Value[] | Log<Value> | IndexedLog): IndexedLog {
  if (log instanceof Log) return indexedLog(log, asEntry);
  if ('entry' in log) return log;
  return {
    first: 1,
    last: log.length,
    entry: (index) =>
      log[index - 1] === undefined || log[index - 1] === null ? undefined : asEntry(log[index - 1]),
  };
}

export const declaredFacts = (kinds: Readonly<Record<string, Declarations<never>>>): StateFacts => ({
  node({ id, kind, up, state: unknownState }, world) {
    const { role: roleOf, leads, isElecting, epoch, vote, decision } = kinds[kind]!;
    const state = unknownState as never;
    const role = roleOf ? roleOf(state, id, world) : kind;
    const word = role.toLowerCase();
    return {
      role,
      leads:
        up && (leads === undefined ? word === 'leader' || word === 'primary' : !!leads?.(state, id, world)),
      isElecting: up && (isElecting === undefined ? word === 'candidate' : !!isElecting?.(state, id, world)),
      epoch: epoch?.(state, id, world),
      vote: present(vote?.(state, id, world)),
      decision: present(decision?.(state, id, world)),
    };
  },
  log({ kind, state, up }) {
    const { log, committed } = kinds[kind]!;
    if (!log) return undefined;
    const { first, last, entry } = indexed(log(state as never, up));
    return { first, last, entry, committed: committed?.(state as never) ?? 0 };
  },
  quorums: ({ id, kind, up, state }, world) =>
    (up && kinds[kind]!.quorums?.(state as never, id, asSwitchedAt(world, id))) || [],
});
