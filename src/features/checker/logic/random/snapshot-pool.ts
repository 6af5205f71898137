/** Holds a few snapshots for each kind of situation, and hands out those of the rare ones most often. */
import type { Rng } from '../rng.ts';
import type { Snapshot } from './trace.ts';

/** A situation is chosen as the best of this many random candidates. */
const TOURNAMENT = 16;

/** Several snapshots per situation keep clusters and options varied. */
const KEPT = 6;

interface Entry<T> {
  readonly snapshots: T[];
  /** Conflicting entries, and committed entries that a server lacks, are closer to a violation and get more runs. */
  readonly priority: number;
  shortest: number;
  reached: number;
  resumed: number;
}

/** Favors situations that are rare, reached in few steps, and not resumed often. */
const byRarity = ({ priority, reached, resumed, shortest }: Entry<unknown>): number =>
  priority / ((2 + resumed + Math.sqrt(reached)) * (30 + shortest));

/** Favors the first steps of the normal case, from which every further step is cheap. */
const byBrevity = ({ resumed, shortest }: Entry<unknown>): number =>
  1 / ((2 + resumed) * (5 + shortest) ** 2);

export class SnapshotPool<T extends Snapshot> {
  private readonly bySituation = new Map<number, Entry<T>>();
  private readonly entries: Entry<T>[] = [];
  private readonly rng: Rng;

  constructor(rng: Rng) {
    this.rng = rng;
  }

  get isEmpty(): boolean {
    return this.entries.length === 0;
  }

  pick(favored: 'rare' | 'early'): T | undefined {
    const { entries, rng } = this;
    const weightOf = favored === 'rare' ? byRarity : byBrevity;
    let best = rng.pick(entries);
    if (!best) return undefined;
    for (let i = 1; i < TOURNAMENT; i++) {
      const rival = rng.pick(entries)!;
      if (weightOf(rival) > weightOf(best)) best = rival;
    }
    best.resumed += 1;
    return rng.pick(best.snapshots);
  }

  file(situation: number, priority: number, snapshot: T): void {
    const { index } = snapshot.moment;
    let entry = this.bySituation.get(situation);
    if (!entry) {
      entry = { snapshots: [], priority, shortest: index, reached: 0, resumed: 0 };
      this.bySituation.set(situation, entry);
      this.entries.push(entry);
    }
    entry.reached += 1;
    entry.shortest = Math.min(entry.shortest, index);
    if (index <= entry.shortest * 1.5 + 10)
      entry.snapshots[Math.min(entry.snapshots.length, this.rng.below(KEPT))] = snapshot;
  }
}
