/** Notices the rules' random choices, and varies them. They follow from a run's seed, so another outcome takes another start. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { initialWorld } from '../../../engine/perform.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Coverage } from './coverage.ts';
import type { Start } from './models.ts';
import type { Origin } from './random/random-search.ts';
import { Rng } from './rng.ts';

/** The first runs keep their seed, because a counterexample with it can be shown in the lab that it started from. */
const RUNS_WITH_OWN_SEED = 50;

const SEEDS = 999_999;

/** Another seed changes latencies and timeouts too, so steps that depend on them could not be replayed. */
const allowsOtherSeeds = ({ branch }: Run): boolean =>
  branch.moments.every(
    ({ world, message, action }) => world.now === 0 && !message && action?.kind !== 'fire',
  );

/** The choices of one kind of search. */
export class RandomChoices {
  /** The protocol for that search to run. It behaves like the original, and reports its choices. */
  readonly protocol: Protocol;
  private status: Coverage['randomChoices'];
  private runs = 0;
  private readonly canVary = new WeakMap<Origin, boolean>();
  private readonly rng: Rng;
  private readonly open: (start: Start) => Run;

  constructor(protocol: Protocol, open: (start: Start) => Run, seed: number) {
    this.protocol = { ...protocol, onRandomChoice: () => void (this.status ??= 'fixed') };
    this.open = open;
    this.rng = new Rng(seed);
  }

  /** Nodes have booted before a search sees them, and may have made choices then. */
  recordBoot({ from }: Origin): void {
    if (!this.status) initialWorld(this.protocol, from.world.setup);
  }

  /** The origin with a new seed, if rules make random choices and it can have one. */
  varied(origin: Origin): Origin {
    if (++this.runs <= RUNS_WITH_OWN_SEED || !this.status) return origin;
    if (!this.canVary.has(origin)) this.canVary.set(origin, allowsOtherSeeds(this.open(origin.start)));
    if (!this.canVary.get(origin)) return origin;
    this.status = 'varied';
    const start = { ...origin.start, seed: 1 + this.rng.below(SEEDS) };
    return { start, from: latest(this.open(start)) };
  }

  addedTo<C extends Coverage>(coverage: C): C {
    return this.status ? { ...coverage, randomChoices: this.status } : coverage;
  }
}
