/**
 * Intersection, resilience, load and availability of a quorum system, given as minimal quorums in bit sets.
 * After Naor and Wool, “The Load, Capacity, and Availability of Quorum Systems” (1998).
 */

/** Servers as bits: server i is bit i. */
export type Servers = number;

/** Kept small because all subsets are enumerated. */
export const MAX_SERVERS = 9;

const all = (n: number): Servers => (1 << n) - 1;

/** How many servers a set has. */
export function sizeOf(set: Servers): number {
  let count = 0;
  for (let left = set; left !== 0; left &= left - 1) count++;
  return count;
}

/** The servers of a set, from 0. */
export const membersOf = (set: Servers): readonly number[] =>
  Array.from({ length: MAX_SERVERS }, (_, i) => i).filter((i) => set & (1 << i));

export const setOf = (members: readonly number[]): Servers => members.reduce((set, i) => set | (1 << i), 0);

/** Removes supersets, leaving the minimal quorums. */
export const smallest = (sets: readonly Servers[]): readonly Servers[] =>
  [...new Set(sets)].filter(
    (one) => one !== 0 && !sets.some((other) => other !== one && (other & one) === other),
  );

/** The minimal sets that satisfy a predicate. */
const smallestOf = (n: number, isEnough: (set: Servers) => boolean): readonly Servers[] =>
  smallest(Array.from({ length: all(n) }, (_, i) => i + 1).filter(isEnough));

/** Every set of this size. */
export const ofSize = (n: number, size: number): readonly Servers[] =>
  smallestOf(n, (set) => sizeOf(set) === size);

/** The last of the quorums that share the fewest servers with a set. */
export const farthestFrom = (set: Servers, quorums: readonly Servers[]): Servers =>
  quorums.reduce((best, one) => (sizeOf(one & set) <= sizeOf(best & set) ? one : best));

/** Every set of more than half. */
export const majority = (n: number): readonly Servers[] => ofSize(n, Math.floor(n / 2) + 1);

/** Every set that has more than half of the votes (Gifford 1979). */
export function weighted(votes: readonly number[]): readonly Servers[] {
  const sum = votes.reduce((a, b) => a + b, 0);
  return smallestOf(votes.length, (set) => 2 * membersOf(set).reduce((had, i) => had + votes[i]!, 0) > sum);
}

/** A row and a column of a grid that is as square as n servers allow; the last row may be short (Maekawa 1985). */
export function grid(n: number): readonly Servers[] {
  const width = Math.ceil(Math.sqrt(n));
  const servers = Array.from({ length: n }, (_, i) => i);
  const rowOf = (i: number): number => Math.floor(i / width);
  // A short last row misses some columns, so its quorums include the row above.
  const isShort = (row: number): boolean => (row + 1) * width > n;
  const row = (r: number): Servers =>
    setOf(servers.filter((i) => rowOf(i) === r || (isShort(r) && rowOf(i) === r - 1)));
  const column = (c: number): Servers => setOf(servers.filter((i) => i % width === c));
  return smallest(
    Array.from({ length: Math.ceil(n / width) }, (_, r) => r).flatMap((r) =>
      Array.from({ length: width }, (_, c) => row(r) | column(c)),
    ),
  );
}

/**
 * Root-to-leaf paths in a binary tree. A missing node is replaced by paths from both children (Agrawal & El
 * Abbadi 1991).
 */
export function tree(n: number): readonly Servers[] {
  const below = (i: number): readonly Servers[] => {
    const children = [2 * i + 1, 2 * i + 2].filter((child) => child < n).map(below);
    if (children.length === 0) return [1 << i];
    const [left = [], right = [0]] = children;
    return [...children.flat().map((way) => way | (1 << i)), ...left.flatMap((a) => right.map((b) => a | b))];
  };
  return smallest(below(0));
}

/** The Fano plane: seven lines of three points, any two of which share one. Its load is optimal. */
export const fano = (): readonly Servers[] =>
  [
    [0, 3, 1],
    [0, 5, 2],
    [1, 4, 2],
    [0, 6, 4],
    [1, 6, 5],
    [2, 6, 3],
    [3, 4, 5],
  ].map(setOf);

/** A pair of disjoint quorums, if any. */
export function disjointPair(quorums: readonly Servers[]): readonly [Servers, Servers] | undefined {
  for (const [i, one] of quorums.entries())
    for (const other of quorums.slice(i + 1)) if ((one & other) === 0) return [one, other];
  return undefined;
}

/** The number of disjoint pairs. */
export const disjointPairs = (quorums: readonly Servers[]): number =>
  quorums.reduce(
    (count, one, i) => count + quorums.slice(i + 1).filter((other) => (one & other) === 0).length,
    0,
  );

/** Resilience: the most crashes that always leave a quorum. */
export function survives(quorums: readonly Servers[], n: number): number {
  if (quorums.length === 0) return 0;
  let least = n;
  for (let down = 1; down <= all(n); down++)
    if (quorums.every((quorum) => quorum & down)) least = Math.min(least, sizeOf(down));
  return least - 1;
}

/** The probability that some quorum is up if servers fail independently with probability `down`. */
export function availability(quorums: readonly Servers[], n: number, down: number): number {
  let sum = 0;
  for (let up = 0; up <= all(n); up++)
    if (quorums.some((quorum) => (quorum & up) === quorum)) {
      const size = sizeOf(up);
      sum += (1 - down) ** size * down ** (n - size);
    }
  return sum;
}

/**
 * The busiest server's share of requests under the optimal strategy. A linear program maximizes the total
 * quorum weight with at most 1 per server; the load is its reciprocal. Solved by the simplex method with
 * Bland's rule.
 */
export function load(quorums: readonly Servers[], n: number): number {
  if (quorums.length === 0) return 1;
  const columns = quorums.length + n + 1;
  // One tableau row per server: its quorums, slack and limit. The last row is the objective.
  const rows = Array.from({ length: n + 1 }, (_, i) =>
    Array.from({ length: columns }, (__, j) => {
      if (i === n) return j < quorums.length ? -1 : 0;
      return j < quorums.length
        ? Number((quorums[j]! & (1 << i)) !== 0)
        : Number(j === quorums.length + i || j === columns - 1);
    }),
  );
  const base = Array.from({ length: n }, (_, i) => quorums.length + i);
  const tiny = 1e-9;
  for (;;) {
    const enters = rows[n]!.findIndex((value, j) => j < columns - 1 && value < -tiny);
    if (enters < 0) return 1 / rows[n]![columns - 1]!;
    let leaves = -1;
    for (let i = 0; i < n; i++) {
      if (rows[i]![enters]! <= tiny) continue;
      const ratio = rows[i]!.at(-1)! / rows[i]![enters]!;
      const best = leaves < 0 ? Infinity : rows[leaves]!.at(-1)! / rows[leaves]![enters]!;
      if (ratio < best - tiny || (ratio < best + tiny && base[i]! < base[leaves]!)) leaves = i;
    }
    const pivot = rows[leaves]![enters]!;
    rows[leaves] = rows[leaves]!.map((value) => value / pivot);
    for (let i = 0; i <= n; i++) {
      const factor = rows[i]![enters]!;
      if (i !== leaves && factor !== 0)
        rows[i] = rows[i]!.map((value, j) => value - factor * rows[leaves]![j]!);
    }
    base[leaves] = enters;
  }
}
