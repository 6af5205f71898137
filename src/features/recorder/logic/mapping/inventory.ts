/** Lists the names that a recording uses, with the kinds of value that each holds. */
import { type OwnFields, RECORDING_LIMITS } from '../format.ts';
import { EntryList, NO_ENTRIES } from '../reading/fields.ts';
import type { OwnTest } from '../reading/reader.ts';
import { damaged } from '../reading/shapes.ts';

/** A `bit` is 0 or 1, and `empty` a list without elements. Null is of no kind. */
export type ValueKind = 'bit' | 'number' | 'flag' | 'text' | 'empty' | 'entries' | 'table' | 'other';

type Names = Map<string, Set<ValueKind>>;

export interface Inventory {
  readonly state: Names;
  /** By the name of their list. */
  readonly entries: Map<string | undefined, Names>;
  /** By the type of the request. */
  readonly requests: Map<string | undefined, Names>;
  readonly replies: Map<string | undefined, Names>;
}

const LONGEST_NAME = 100;

function kindOf(value: unknown, isInEntry: boolean): ValueKind {
  if (typeof value === 'number')
    return value === 0 || value === 1 ? 'bit' : Number.isSafeInteger(value) ? 'number' : 'other';
  if (typeof value !== 'object') return typeof value === 'boolean' ? 'flag' : 'text';
  return isInEntry
    ? 'other'
    : value === NO_ENTRIES
      ? 'empty'
      : value instanceof EntryList
        ? 'entries'
        : 'table';
}

function slot<V>(values: Map<string | undefined, V>, name: string, line: number, Empty: new () => V): V {
  let value = values.get(name);
  if (value) return value;
  if (values.size >= RECORDING_LIMITS.names || name.length > LONGEST_NAME)
    throw damaged(
      line,
      `a recording may use ${RECORDING_LIMITS.names} names of up to ${LONGEST_NAME} characters for its fields. Leave out the service’s own data.`,
    );
  values.set(name, (value = new Empty()));
  return value;
}

function note(names: Names, fields: OwnFields, line: number, isInEntry = false): void {
  for (const name in fields) {
    const kinds = slot(names, name, line, Set<ValueKind>);
    if (fields[name] !== null) kinds.add(kindOf(fields[name], isInEntry));
  }
}

export function inventoryOf(tests: readonly OwnTest[]): Inventory {
  const all: Inventory = { state: new Map(), entries: new Map(), requests: new Map(), replies: new Map() };
  for (const { events } of tests)
    for (const event of events) {
      const { line } = event;
      if (event.kind === 'send') note(slot<Names>(all.requests, event.type, line, Map), event.body, line);
      else if (event.kind === 'reply')
        note(slot<Names>(all.replies, event.request!.type, line, Map), event.body, line);
      else if ((event.kind === 'state' || event.kind === 'save') && event.set) {
        note(all.state, event.set, line);
        for (const [name, value] of Object.entries(event.set))
          if (value instanceof EntryList)
            for (const entry of value.take(2))
              note(slot<Names>(all.entries, name, line, Map), entry, line, true);
      }
    }
  return all;
}
