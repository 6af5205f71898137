/**
 * Symmetry reduction. States that differ only by a permutation of interchangeable nodes are represented by
 * their smallest fingerprint.
 */
import { fingerprintOf, fold, addUnordered } from '../../../../engine/fingerprint.ts';
import { Log } from '../../../../engine/log.ts';
import { Certificate } from '../../../../engine/statements.ts';
import type { Cluster, NodeId } from '../../../../engine/world.ts';

/** A permutation of node ids. */
export type Renaming = ReadonlyMap<NodeId, NodeId>;

/** More permutations cost more than they save, so a kind that would exceed this is not reduced. */
const MAX_RENAMINGS = 24;

function permutationsOf(names: readonly NodeId[]): readonly (readonly NodeId[])[] {
  if (names.length <= 1) return [names];
  return names.flatMap((first) =>
    permutationsOf(names.filter((other) => other !== first)).map((rest) => [first, ...rest]),
  );
}

/** The permutations of the nodes of these kinds, starting with the identity. */
export function renamingsOf(cluster: Cluster, kinds: readonly string[]): readonly Renaming[] {
  let ways: readonly Renaming[] = [new Map()];
  for (const kind of kinds) {
    const names = cluster.byKind.get(kind) ?? [];
    const orders = names.length > 5 ? [names] : permutationsOf(names);
    if (orders.length * ways.length > MAX_RENAMINGS) continue;
    ways = ways.flatMap((way) =>
      orders.map((order) => new Map([...way, ...names.map((name, i) => [name, order[i]!] as const)])),
    );
  }
  return ways;
}

/** Marks a list whose order is not part of the state. */
export class Unordered {
  readonly items: readonly unknown[];

  constructor(items: readonly unknown[]) {
    this.items = items;
  }
}

/** A value's fingerprint after renaming. Arrays that contain only renamed ids count as sets. */
export function fingerprintUnder(renaming: Renaming, value: unknown): number {
  if (typeof value === 'string') return fingerprintOf(renaming.get(value) ?? value);
  if (typeof value !== 'object' || value === null) return fingerprintOf(value);
  if (value instanceof Log)
    return fold(fold(fingerprintUnder(renaming, value.recall(1)), value.length), value.base);
  if (value instanceof Certificate)
    return fold(
      value.bySigner ? fingerprintUnder(renaming, value.by) : 43,
      fingerprintUnder(renaming, value.says),
    );
  if (value instanceof Set || value instanceof Map) return fold(41, fingerprintUnder(renaming, [...value]));
  if (value instanceof Unordered)
    return value.items.reduce<number>(
      (sum, item) => addUnordered(sum, fold(41, fingerprintUnder(renaming, item))),
      41,
    );
  if (Array.isArray(value)) {
    const list = value as readonly unknown[];
    const isSet = list.length > 0 && list.every((item) => typeof item === 'string' && renaming.has(item));
    return isSet
      ? list.reduce<number>((sum, item) => addUnordered(sum, fingerprintUnder(renaming, item)), 37)
      : list.reduce<number>((print, item) => fold(print, fingerprintUnder(renaming, item)), 23);
  }
  let sum = 29;
  for (const [key, item] of Object.entries(value)) {
    if (item !== undefined)
      sum = addUnordered(
        sum,
        fold(fingerprintOf(renaming.get(key) ?? key), fingerprintUnder(renaming, item)),
      );
  }
  return sum;
}
