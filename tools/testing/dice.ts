import { roll } from '../../src/engine/random.ts';

/** Gives seeded whole numbers below a bound. */
export type Dice = (bound: number) => number;

export function diceOf(seed: number, name: string): Dice {
  const salt = Array.from(name, (letter) => letter.charCodeAt(0)).reduce((a, b) => a + b);
  let draws = 0;
  return (bound) => Math.floor(roll(seed, salt, 0, draws++) * bound);
}

export const pick = <T>(items: readonly T[], below: Dice): T => items[below(items.length)]!;
