/** Places the pasted rows in the cluster. A node without a row still counts toward a quorum. */
import type { Row } from './tables.ts';

const NOT_PASTED: Row = { label: undefined, fields: [] };

export const isPasted = (row: Row): boolean => row !== NOT_PASTED;

/** Some papers number their nodes from 0. */
export const firstNumberOf = (rows: readonly Row[]): number =>
  rows.some(({ label }) => label?.number === 0) ? 0 : 1;

/** At least `size` rows. Nodes that are all numbered keep their places, if a cluster of `most` nodes has those. */
export function wholeCluster(rows: readonly Row[], size: number, most: number): readonly Row[] {
  const numbered = rows.map(({ label }) => (label?.number ?? Infinity) - firstNumberOf(rows));
  const areKept = new Set(numbered).size === rows.length && numbered.every((place) => place < most);
  const places = areKept ? numbered : rows.map((_, i) => i);
  return Array.from(
    { length: Math.max(size, ...places.map((place) => place + 1)) },
    (_, place) => rows[places.indexOf(place)] ?? NOT_PASTED,
  );
}
