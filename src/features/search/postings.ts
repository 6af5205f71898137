/** Stores the lists of documents for each token as differences, which compress far better than the documents' numbers. */
import type { AsPlainObject } from 'minisearch';

type Postings = AsPlainObject['index'];

/** For each field: its id, and then each document's distance from the previous one, followed by its frequency. */
export type PackedPostings = readonly (readonly [token: string, ...fields: (readonly number[])[]])[];

export const packPostings = (postings: Postings): PackedPostings =>
  postings.map(([token, fields]) => [
    token,
    ...Object.entries(fields).map(([field, documents]) => [
      Number(field),
      // Keys that are integers come in ascending order.
      ...Object.entries(documents).flatMap(([id, frequency], i, all) => [
        Number(id) - Number(all[i - 1]?.[0] ?? 0),
        frequency,
      ]),
    ]),
  ]);

function documentsOf(numbers: readonly number[]): Record<string, number> {
  const documents: Record<string, number> = {};
  for (let i = 1, id = 0; i < numbers.length; i += 2) documents[(id += numbers[i]!)] = numbers[i + 1]!;
  return documents;
}

export const unpackPostings = (packed: PackedPostings): Postings =>
  packed.map(([token, ...fields]) => [
    token,
    Object.fromEntries(fields.map((numbers) => [numbers[0]!, documentsOf(numbers)])),
  ]);
