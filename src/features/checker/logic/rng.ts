/** A seeded stream of random choices. */
import { scramble } from '../../../engine/random.ts';

export class Rng {
  private state: number;

  constructor(seed: number) {
    this.state = scramble(seed ^ 0x5bd1e995) | 0;
  }

  /** Uniform in [0, 1). */
  next(): number {
    this.state = (this.state + 0x9e3779b9) | 0;
    return scramble(this.state) / 2 ** 32;
  }

  /** A uniform integer in [0, limit). */
  below(limit: number): number {
    return Math.floor(this.next() * limit);
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  /** One item, or undefined if the list is empty. */
  pick<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }

  /** Picks a category first and then one of its items, so that large categories do not crowd out small ones. */
  pickBy<T>(items: readonly T[], categoryOf: (item: T) => unknown): T | undefined {
    const category = this.pick([...new Set(items.map(categoryOf))]);
    return this.pick(items.filter((item) => categoryOf(item) === category));
  }

  /** Up to `count` different items in random order. */
  sample<T>(items: readonly T[], count: number): T[] {
    const rest = [...items];
    const chosen: T[] = [];
    while (chosen.length < count && rest.length > 0) chosen.push(...rest.splice(this.below(rest.length), 1));
    return chosen;
  }
}
