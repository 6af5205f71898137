/** Follows one life of a server under its author's names. */
import type { OwnFields } from '../format.ts';
import type { RecordedEntry } from '../log-tree.ts';
import { EntryList, NO_ENTRIES, UNNUMBERED } from '../reading/fields.ts';
import { damaged } from '../reading/shapes.ts';
import { type FieldMapping, FIRST_ELEMENT, type MappedField } from './names.ts';

export const valueIn = (fields: OwnFields, { name }: Pick<MappedField, 'name'>): unknown =>
  name === undefined ? undefined : fields[name];

export function numberIn(fields: OwnFields, field: Pick<MappedField, 'name'>, plus = 0): number | undefined {
  const value = valueIn(fields, field);
  return typeof value === 'number' ? value + plus : undefined;
}

export function listIn(fields: OwnFields, field: MappedField): EntryList {
  const value = valueIn(fields, field);
  return value instanceof EntryList ? value : NO_ENTRIES;
}

/** Keys are sorted, since two servers may write the same command in different orders. */
export function commandText(value: unknown, depth = 8): string {
  if (value === null || value === undefined || depth === 0) return '';
  if (typeof value !== 'object') return `${value as string}`;
  const parts = Object.entries(value).map(([key, part]) => `${key}:${commandText(part, depth - 1)}`);
  return `{${parts.sort().join(' ')}}`;
}

export const entryIn = (fields: OwnFields, mapping: FieldMapping): RecordedEntry => ({
  term: numberIn(fields, mapping['entry.term']) ?? 0,
  command: commandText(valueIn(fields, mapping['entry.command'])),
});

export class OwnServer {
  readonly fields: Record<string, unknown> = {};
  /** The elements of its list, which may begin with a placeholder or after a snapshot. */
  readonly log: OwnFields[] = [];

  /** Returns how many elements of the log are unchanged. */
  update(set: OwnFields, { log: field }: FieldMapping, line: number): number {
    Object.assign(this.fields, set);
    if (valueIn(set, field) === undefined) return this.log.length;
    const list = listIn(set, field);
    if (list.keep > this.log.length)
      throw damaged(
        line,
        `"keep" is ${list.keep}, but the list has only ${this.log.length} elements. After a start event, write the whole list.`,
      );
    this.log.length = list.keep;
    for (const entry of list.take()) this.log.push(entry);
    if (this.log.includes(UNNUMBERED, list.keep))
      throw damaged(
        line,
        'one of the "ranges" covers a number without an entry. Write an entry event for each.',
      );
    return list.keep;
  }

  /** The value of a candidate for lastIncludedIndex. */
  offset(name: string | undefined): number | undefined {
    return name?.startsWith(FIRST_ELEMENT)
      ? numberIn(this.log[0] ?? {}, { name: name.slice(FIRST_ELEMENT.length) })
      : numberIn(this.fields, { name });
  }
}
