/** Schema helpers for untrusted data from other windows, hosts and storage. */
import * as v from 'valibot';

/** The parsed value, or undefined if it does not match. */
export function readAs<T>(schema: v.GenericSchema<unknown, T>, data: unknown): T | undefined {
  const read = v.safeParse(schema, data);
  return read.success ? read.output : undefined;
}

/** A number in an inclusive range. */
export const between = (from: number, to: number) => v.pipe(v.number(), v.minValue(from), v.maxValue(to));

/** An integer from 0 to `most`. */
export const upTo = (most: number) => v.pipe(between(0, most), v.integer());

/** A string of limited length. */
export const short = (most: number) => v.pipe(v.string(), v.maxLength(most));

export const finite = v.pipe(v.number(), v.finite());

export const strings = v.pipe(v.array(v.string()), v.readonly());
