/** Copies of a protocol that differ only in what they are called and how they are drawn. */
import type { Protocol } from '../../src/engine/protocol.ts';

/** Garbles every string in a value and in whatever its functions return. That includes marks and shapes. */
function scrambled<T>(value: T): T {
  if (typeof value === 'string') return `¿${Array.from(value).reverse().join('').replaceAll(' ', '_')}` as T;
  if (typeof value === 'function')
    return ((...args: unknown[]) => scrambled((value as (...all: unknown[]) => unknown)(...args))) as T;
  if (Array.isArray(value)) return value.map(scrambled) as T;
  return typeof value === 'object' && value !== null ? mapValues(value, scrambled) : value;
}

const mapValues = <T extends object>(table: T, change: (value: T[keyof T]) => T[keyof T]): T =>
  Object.fromEntries(Object.entries(table).map(([key, value]) => [key, change(value as T[keyof T])])) as T;

const withScrambled = <T extends object>(one: T, ...keys: (keyof T)[]): T => ({
  ...one,
  ...Object.fromEntries(keys.filter((key) => key in one).map((key) => [key, scrambled(one[key])])),
});

export const reworded = (protocol: Protocol): Protocol => ({
  ...withScrambled(protocol, 'id', 'title', 'epoch', 'names', 'viewModel'),
  kinds: mapValues(protocol.kinds, (kind) => ({
    ...kind,
    rules: mapValues(kind.rules, (rule) => withScrambled(rule, 'says', 'cite', 'narrate')),
  })),
  properties: mapValues(protocol.properties, (property) => withScrambled(property, 'name', 'says')),
  switches: mapValues(protocol.switches, (one) => withScrambled(one, 'says', 'stalls')),
  ...(protocol.lemmas && {
    lemmas: {
      ...protocol.lemmas,
      all: mapValues(protocol.lemmas.all, (one) => withScrambled(one, 'name', 'says', 'cite', 'violation')),
    },
  }),
});
