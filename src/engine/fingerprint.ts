/** Fingerprints: 53-bit numbers that are equal when two values have the same content. Cached by identity. */
import type { Message, Node, NodeFaults, World } from './world.ts';
import { scramble } from './random.ts';

const known = new WeakMap<object, number>();

/** Small objects are mostly temporary, and hashing them again costs less than an entry in the cache. */
const WORTH_CACHING = 7;
let hashed = 0;

/** Folds one more number into a fingerprint; order matters. */
export function fold(into: number, value: number): number {
  // `| 0` keeps the lowest 32 bits, and is much faster than a remainder.
  const low = into | 0;
  const high = (into / 2 ** 32) | 0;
  const valueLow = value | 0;
  const valueHigh = (value / 2 ** 32) | 0;
  const a = scramble(Math.imul(low ^ valueLow, 0x01000193) ^ valueHigh ^ (high << 7));
  const b = scramble(Math.imul(high + 0x9e37 + valueHigh, 0x5bd1e995) ^ valueLow ^ (low >>> 3));
  return (b & 0x1fffff) * 2 ** 32 + a;
}

/** Adds one more number to a fingerprint; order does not matter. Exact, where a plain sum would round. */
export function addUnordered(into: number, value: number): number {
  const room = 2 ** 53 - value;
  return into >= room ? into - room : into + value;
}

/** Keys, names and message types recur at every step. */
const texts = new Map<string, number>();
const MAX_CACHED_STRINGS = 10_000;

function ofText(text: string): number {
  const cached = texts.get(text);
  if (cached !== undefined) return cached;
  let h = 0x811c9dc5 + text.length;
  let g = 0x1000193;
  for (let i = 0; i < text.length; i++) {
    h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
    g = Math.imul(g + text.charCodeAt(i), 0x5bd1e995) ^ (g >>> 15);
  }
  const print = fold(h >>> 0, g >>> 0);
  if (texts.size >= MAX_CACHED_STRINGS) texts.clear();
  texts.set(text, print);
  return print;
}

/** A value that knows its own fingerprint, e.g. a log that keeps one for every prefix. */
export interface Fingerprinted {
  readonly fingerprint: number;
}

/** A mistake in how a protocol is written. Drivers never catch it, even when a rule is switched off. */
export class ProtocolError extends Error {}

/** The fingerprint of plain data, sets and maps. The order of keys and of a set's members does not matter. */
export function fingerprintOf(value: unknown): number {
  hashed = (hashed + 1) | 0;
  switch (typeof value) {
    case 'bigint':
      return fold(3, ofText(String(value)));
    case 'number':
      if (!Number.isFinite(value)) return fold(2, ofText(String(value)));
      return fold(Number.isInteger(value) ? 1 : 2, Number.isInteger(value) ? value : Math.round(value * 1e6));
    case 'string':
      return ofText(value);
    case 'boolean':
      return value ? 11 : 13;
    case 'object': {
      if (value === null) return 17;
      const cached = known.get(value);
      if (cached !== undefined) {
        hashed += WORTH_CACHING;
        return cached;
      }
      const before = hashed;
      const result = ofObject(value, fingerprintOf);
      if (((hashed - before) | 0) >= WORTH_CACHING) known.set(value, result);
      return result;
    }
    default:
      return 19;
  }
}

function ofObject(value: object, hash: (part: unknown) => number): number {
  let print = 29;
  if (Array.isArray(value)) {
    print = 23;
    for (const item of value) print = fold(print, hash(item));
    return print;
  }
  if (value.constructor !== Object) {
    if ('fingerprint' in value) return (value as Fingerprinted).fingerprint;
    if (value instanceof Set || value instanceof Map) {
      for (const item of value) print = addUnordered(print, fold(41, hash(item)));
      return fold(value instanceof Set ? 41 : 53, print);
    }
  }
  for (const key of Object.keys(value)) {
    const item = (value as Record<string, unknown>)[key];
    if (item !== undefined) print = addUnordered(print, fold(ofText(key), hash(item)));
  }
  return print;
}

/**
 * Like `fingerprintOf`, but never cached, so it notices changes made in place. It includes the order of a set or map,
 * which a rule can observe, and throws for values whose content cannot be read.
 */
export function contentHash(value: unknown): number {
  if (typeof value === 'object' && value !== null) {
    if (value instanceof Set || value instanceof Map) return fold(41, contentHash([...value]));
    const isReadable =
      value.constructor === Object ||
      Array.isArray(value) ||
      'fingerprint' in value ||
      !value.constructor ||
      Object.keys(value).length > 0;
    if (isReadable) return ofObject(value, contentHash);
  } else if (typeof value !== 'function' && typeof value !== 'symbol') return fingerprintOf(value);
  throw new ProtocolError(
    `A state or message contains a ${value.constructor.name}, which cannot be compared. Use plain objects, arrays, Set or Map.`,
  );
}

const nodePrints = new WeakMap<Node, number>();
const messagePrints = new WeakMap<object, number>();

/** A clock that is only offset does not count, like any other time. */
function withFaults(print: number, { pausedAt, clock, synced, off, ...others }: NodeFaults): number {
  const parts = [
    pausedAt !== undefined || undefined,
    clock?.rate === 1 ? undefined : clock?.rate,
    synced,
    off,
    ...Object.values<unknown>(others),
  ];
  return parts.every((part) => part === undefined) ? print : fold(print, fingerprintOf(parts));
}

/** Hashes a node, ignoring times and random counters. */
function ofNode(node: Node): number {
  let print = nodePrints.get(node);
  if (print === undefined) {
    print = fold(fold(ofText(node.id), node.up ? 1 : 0), fingerprintOf(node.state));
    if (node.other) print = fold(print, fingerprintOf(node.other));
    if (node.faults) print = withFaults(print, node.faults);
    if (node.heard) print = fold(print, fingerprintOf(node.heard));
    for (const timer of Object.keys(node.timers).sort()) print = fold(print, ofText(timer));
    nodePrints.set(node, print);
  }
  return print;
}

function ofMessage(message: Message): number {
  let print = messagePrints.get(message);
  if (print === undefined) {
    print = fold(
      fold(fold(ofText(message.from), ofText(message.to)), fingerprintOf(message.body)),
      (message.lost === '' ? 0 : 1) + (message.covert ? 2 : 0),
    );
    messagePrints.set(message, print);
  }
  return print;
}

/** Hashes a global state, ignoring times and random counters. Messages in flight count as a multiset. */
export function fingerprint(world: World): number {
  let print = 31;
  for (const node of world.nodes) print = fold(print, ofNode(node));
  let bag = 0;
  for (const message of world.inFlight) bag = addUnordered(bag, ofMessage(message));
  print = fold(print, bag);
  for (const cuts of world.cuts) print = fold(print, cuts);
  if (world.network.slow) print = fold(print, fingerprintOf(world.network.slow));
  for (const rule of world.off) print = fold(print, ofText(rule));
  for (const node of Object.keys(world.byzantine).sort())
    print = fold(fold(print, ofText(node)), ofText(world.byzantine[node]!));
  return print;
}

/** Whether two values have the same content, compared by fingerprint. */
export const sameContent = (a: unknown, b: unknown): boolean =>
  a === b || fingerprintOf(a) === fingerprintOf(b);
