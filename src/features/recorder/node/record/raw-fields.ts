/** Turns the fields of a raw state or message into those of the public format. */
import type { OwnFields } from '../../logic/format.ts';

type Ranges = [first: number, count: number][];

/** The recording's number for each entry that a life has numbered. */
type EntryIds = readonly number[];

const isStruct = (value: unknown): value is OwnFields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function renumbered(ranges: Ranges, ids: EntryIds): Ranges {
  const result: Ranges = [];
  let last: Ranges[number] | undefined;
  for (const [first, count] of ranges)
    for (const id of ids.slice(first, first + count)) {
      if (last && last[0] + last[1] === id) last[1]++;
      else result.push((last = [id, 1]));
    }
  return result;
}

/** A struct for each peer becomes a list for each field, as in Figure 2. A list of objects would be read as a log. */
function columns(rows: readonly unknown[], sample: OwnFields): OwnFields {
  const numeric = Object.keys(sample).filter((name) => typeof sample[name] === 'number');
  return Object.fromEntries(
    numeric.map((name) => [name, rows.map((row) => (isStruct(row) ? row[name] : 0))]),
  );
}

function publicValue(value: unknown, ids: EntryIds): unknown {
  if (Array.isArray(value)) {
    const sample = value.find(isStruct);
    return sample ? columns(value, sample) : value;
  }
  if (!isStruct(value)) return value;
  if ('#ranges' in value) return { keep: value.keep, ranges: renumbered(value['#ranges'] as Ranges, ids) };
  return publicFields(value, ids);
}

export function publicFields(raw: unknown, ids: EntryIds): OwnFields {
  const fields: Record<string, unknown> = isStruct(raw) ? { ...raw } : { value: raw };
  for (const name in fields) fields[name] = publicValue(fields[name], ids);
  return fields;
}
