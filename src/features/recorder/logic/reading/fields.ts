/** Gives a program's own fields one form: nested names are joined by dots, and every list of entries is an `EntryList`. */
import type { OwnFields } from '../format.ts';
import { damaged, isCount, isObject } from './shapes.ts';

type Range = readonly [first: number, count: number];

/** Stands for a gap inside a range. Only its ends are checked when it is read. */
export const UNNUMBERED: OwnFields = {};

/** Ranges stay as they are, since a leader may send the same thousand entries with every request. */
export class EntryList {
  readonly keep: number;
  readonly length: number;
  private readonly items: readonly OwnFields[] | readonly Range[];
  private readonly numbered: ReadonlyMap<number, OwnFields> | undefined;

  constructor(keep: number, items: EntryList['items'], numbered?: EntryList['numbered']) {
    this.keep = keep;
    this.items = items;
    this.numbered = numbered;
    this.length = numbered ? (items as Range[]).reduce((sum, [, count]) => sum + count, 0) : items.length;
  }

  /** The first entries that it adds. */
  take(most = Infinity): readonly OwnFields[] {
    if (!this.numbered) return (this.items as OwnFields[]).slice(0, most);
    const entries: OwnFields[] = [];
    for (const [first, count] of this.items as Range[])
      for (let i = 0; i < count && entries.length < most; i++)
        entries.push(this.numbered.get(first + i) ?? UNNUMBERED);
    return entries;
  }
}

export const NO_ENTRIES = new EntryList(0, []);

/** Null stands for a placeholder. */
const isEntry = (value: unknown): boolean => value === null || isObject(value);

const DEEPEST = 4;

export class FieldReader {
  readonly numbered = new Map<number, OwnFields>();

  read(fields: OwnFields, line: number): OwnFields {
    const flat: Record<string, unknown> = {};
    this.flatten(fields, flat, '', DEEPEST, line);
    return flat;
  }

  private flatten(
    fields: OwnFields,
    flat: Record<string, unknown>,
    prefix: string,
    depth: number,
    line: number,
  ): void {
    for (const name in fields) {
      const value = fields[name];
      if (name === '__proto__') continue;
      if (Array.isArray(value) && value.every(isEntry)) flat[prefix + name] = this.list({ add: value }, line);
      else if (!isObject(value)) flat[prefix + name] = value;
      else if ('ranges' in value || 'add' in value || 'keep' in value)
        flat[prefix + name] = this.list(value, line);
      // A table by server, such as matchIndex.
      else if (Object.keys(value).every((key) => /^\d+$/.test(key))) flat[prefix + name] = value;
      else if (depth > 0) this.flatten(value, flat, `${prefix}${name}.`, depth - 1, line);
    }
  }

  private list({ keep = 0, add, ranges }: OwnFields, line: number): EntryList {
    const items = ranges ?? add ?? [];
    if (!isCount(keep) || !Array.isArray(items) || !(ranges ?? items.every(isEntry)))
      throw damaged(line, 'a list of entries must look like {"keep":2,"add":[{"term":1,"command":"x"}]}.');
    if (keep === 0 && items.length === 0) return NO_ENTRIES;
    if (!ranges)
      return new EntryList(
        keep,
        items.map((entry: OwnFields | null) => entry ?? {}),
      );
    if (!items.every((range) => this.isKnown(range)))
      throw damaged(
        line,
        'each of the "ranges" must be [first, count], for entries that earlier entry events have numbered.',
      );
    return new EntryList(keep, items, this.numbered);
  }

  private isKnown(range: unknown): range is Range {
    const { numbered } = this;
    const [first, count] = Array.isArray(range) ? (range as number[]) : [];
    return (
      isCount(count) && count <= numbered.size && numbered.has(first!) && numbered.has(first! + count - 1)
    );
  }
}
