/** A seeded stream of random choices. */
import { roll } from '../../../engine/random.ts';

export interface Random {
  /** Both bounds are included. */
  between(min: number, max: number): number;
  chance(probability: number): boolean;
  pick<T>(items: readonly T[]): T;
  shuffle<T>(items: readonly T[]): readonly T[];
  /** From `min` to `max` of the items, in their original order. */
  subset<T>(items: readonly T[], min: number, max?: number): readonly T[];
}

export function createRandom(seed: number, stream: number): Random {
  let draws = 0;
  const next = (): number => roll(seed, stream, draws++);
  const random: Random = {
    between: (min, max) => min + Math.floor(next() * (max - min + 1)),
    chance: (probability) => next() < probability,
    pick: (items) => items[random.between(0, items.length - 1)]!,
    shuffle: (items) =>
      items
        .map((item) => ({ item, key: next() }))
        .sort((a, b) => a.key - b.key)
        .map(({ item }) => item),
    subset(items, min, max = min) {
      const chosen = random.shuffle(items).slice(0, random.between(min, max));
      return items.filter((item) => chosen.includes(item));
    },
  };
  return random;
}
