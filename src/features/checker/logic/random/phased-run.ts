/** Strings phases together into a random run, and changes the group between them. */
import type { NodeId } from '../../../../engine/world.ts';
import { splitTwins } from './byzantine.ts';
import { drawGroup, leadersByEpoch, replicasOf } from './phase-groups.ts';
import { drawCalmRates, type PhaseRates } from './phase-rates.ts';
import { FaultPhase } from './phases.ts';
import type { Rng } from '../rng.ts';
import type { Trial } from './trial.ts';

/** No new phase starts after this many steps of a run. */
const STEPS_PER_RUN = 80;

/** The share of runs in which Byzantine nodes run as two copies. */
const TWINS = 0.1;

/** The share of new groups that overlap the last one as little as they can. */
const OPPOSITE = 0.4;

/** How often a phase is followed by a request to a deposed leader, if there is one. */
const ASKING_DEPOSED = 0.25;

export class PhasedRun {
  /** The nodes of the current phase, and the time at which it began. */
  group: readonly NodeId[];
  since: number;
  readonly trial: Trial;
  readonly rng: Rng;
  private readonly limit: number;
  private readonly hasTwins: boolean;

  constructor(trial: Trial, group: readonly NodeId[], since: number, rng: Rng) {
    this.trial = trial;
    this.group = group;
    this.since = since;
    this.rng = rng;
    this.limit = trial.moment.index + STEPS_PER_RUN;
    this.hasTwins = rng.chance(TWINS);
  }

  /** Begins a phase in the current group. */
  phase(rates: PhaseRates = drawCalmRates(this.rng)): FaultPhase {
    this.since = this.trial.world.now;
    return new FaultPhase(this.trial, this.group, rates, this.rng);
  }

  /** Lets the exchange of the current phase run to its end, without the `held` messages. */
  finish(held: readonly number[] = []): void {
    new FaultPhase(this.trial, this.group, drawCalmRates(this.rng), this.rng).drain(this.since, held);
  }

  /** Plays up to `count` phases. */
  play(rates: PhaseRates, count: number): void {
    const { trial, rng } = this;
    if (rates.regroup > 0 && rng.chance(0.25)) this.phase(rates).drain();
    for (let i = 0; i < count && trial.moment.index < this.limit && !trial.isOver; i++) {
      if (rng.chance(rates.regroup))
        this.group = drawGroup(trial.world, rng, rng.chance(OPPOSITE) ? this.group : []);
      if (this.hasTwins) splitTwins(trial, this.group, rng);
      this.phase(rates).play();
      if (rng.chance(ASKING_DEPOSED)) this.requestAtDeposed();
    }
  }

  /** Clients turn to a leader that has not heard of its successor. It is alone, or reaches the other followers. */
  requestAtDeposed(): void {
    const { trial, rng, group } = this;
    const [deposed, ...later] = leadersByEpoch(trial.protocol, trial.world);
    if (deposed === undefined || later.length === 0) return;
    // The successor first completes a request, which the deposed leader does not know of.
    if (rng.chance(0.5) && group.includes(later.at(-1)!)) this.phase().ask(later.at(-1)!);
    const apart = rng.chance(0.5) ? later : replicasOf(trial.world);
    this.group = trial.world.setup.cluster.ids.filter((id) => id === deposed || !apart.includes(id));
    this.phase().ask(deposed);
    this.group = group;
  }
}
