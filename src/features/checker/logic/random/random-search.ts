/** Random search: alternates between per-message walks, runs in phases, and runs resumed from rare situations. */
import type { Action } from '../../../../engine/action.ts';
import { fingerprintOf } from '../../../../engine/fingerprint.ts';
import { isPaused } from '../../../../engine/node-faults.ts';
import type { Guide, Protocol } from '../../../../engine/protocol.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { faultRatesOf, randomWalkFrom } from '../../../../simulator/drivers/random-walk.ts';
import { corrupt } from './byzantine.ts';
import { CoverageRecorder } from '../coverage.ts';
import { MessageStats } from './message-stats.ts';
import type { Start } from '../models.ts';
import { NoveltyArchive } from './novelty.ts';
import { drawGroup, replicasOf } from './phase-groups.ts';
import { PhasedRun } from './phased-run.ts';
import { Rng } from '../rng.ts';
import { SnapshotPool } from './snapshot-pool.ts';
import { drawTactic, type TacticWeights } from './tactic-weights.ts';
import type { Tactic } from './tactics.ts';
import type { Snapshot } from './trace.ts';
import { Trial } from './trial.ts';

/** A starting point, and the moment that opening it leads to. */
export interface Origin {
  readonly start: Start;
  readonly from: Moment;
}

/** A finished run. */
export interface RandomRun {
  readonly origin: Origin;
  readonly trial: Trial;
}

interface Resumable extends Snapshot {
  readonly origin: Origin;
  /** The group of the phase that it interrupts, and when that began. */
  readonly group: readonly NodeId[];
  readonly since: number;
}

const WALK_LENGTHS = [40, 100, 200, 400];

/** The share of runs that resume from a snapshot, and the share of the others that are per-message walks. */
const RESUMED = 0.72;
const WALKS = 0.15;

/** The share of runs with Byzantine nodes, where the protocol tolerates any. A resumed run also keeps those that it has. */
const BYZANTINE = { fresh: 0.5, resumed: 0.3 };

/** The pools that runs resume from, each listed as often as it is to be drawn. */
const POOLS = ['states', 'states', 'states', 'states', 'steps', 'steps', 'steps', 'sent'] as const;

/** Once a wrong step is known, this share of the runs goes on from one, or from what followed it. */
const FOLLOWING_UP = 0.6;

/** The share of runs from a rare step that prefer an early one. */
const EARLY = 0.3;

/** Longer runs are not resumed: their steps are slow and their counterexamples hard to shorten. */
const LONGEST_RESUMED = 400;

/** The archive is emptied after this many runs, so that early snapshots do not decide the whole search. */
const RUNS_PER_ARCHIVE = 2_500;

const hasGoneWrong = ({ monitor, broken }: Moment): boolean =>
  broken.length + (monitor?.wrong.length ?? 0) > 0;

export class RandomSearch {
  runs = 0;
  steps = 0;
  readonly coverage: CoverageRecorder;
  /** One for each number of replicas. In a shared archive, the shorter runs of small clusters would displace the rest. */
  private readonly archives = new Map<number, NoveltyArchive<Resumable>>();
  /** The number of replicas in the last fresh run. The runs that follow it resume clusters of that size. */
  private size = 0;
  private readonly wrongSteps: SnapshotPool<Resumable>;
  private aftermath: NoveltyArchive<Resumable>;
  private readonly weights: TacticWeights | undefined;
  private readonly stats = new MessageStats();
  private readonly protocol: Protocol;
  /** The actions that turn rules off. */
  private readonly switches: readonly Action[];
  private readonly isSought: (property: string) => boolean;
  private readonly rng: Rng;

  constructor(
    protocol: Protocol,
    switches: readonly Action[],
    isSought: (property: string) => boolean,
    seed: number,
    weights?: TacticWeights,
  ) {
    this.protocol = protocol;
    this.switches = switches;
    this.isSought = isSought;
    this.rng = new Rng(seed);
    this.weights = weights;
    this.wrongSteps = new SnapshotPool(this.rng);
    this.aftermath = new NoveltyArchive(protocol, this.rng);
    this.coverage = new CoverageRecorder(protocol);
  }

  /** Discards the snapshots of earlier runs, except for their wrong steps. */
  forget(): void {
    this.archives.clear();
    this.aftermath = new NoveltyArchive(this.protocol, this.rng);
  }

  private get archive(): NoveltyArchive<Resumable> {
    const { archives, size } = this;
    if (!archives.has(size)) archives.set(size, new NoveltyArchive(this.protocol, this.rng));
    return archives.get(size)!;
  }

  /** Plays one run. `nextOrigin` is called if the run does not resume an earlier one. */
  run(nextOrigin: (rng: Rng) => Origin, guide?: Guide): RandomRun {
    const { protocol, rng } = this;
    this.runs += 1;
    if (this.runs % RUNS_PER_ARCHIVE === 0) this.forget();
    // Phases assume an asynchronous network in which every fault is allowed.
    const hasPhases = !guide && !protocol.inRounds && !protocol.faults;
    const resumed = hasPhases ? this.resumption() : undefined;
    const origin = resumed?.snapshot.origin ?? nextOrigin(rng);
    const first = resumed?.snapshot ?? { moment: origin.from, trace: undefined };
    const trial = new Trial(protocol, first, this.isSought, this.coverage, this.stats);
    if (resumed) {
      const { snapshot, tactic } = resumed;
      if (rng.chance(BYZANTINE.resumed)) corrupt(trial, rng);
      tactic(this.inPhases({ origin, trial }, snapshot.group, snapshot.since), snapshot.moment);
    } else {
      this.size = replicasOf(trial.world).length;
      this.coverage.recordStart(trial.world);
      const { monitor } = origin.from;
      if (monitor && !this.coverage.lemmas)
        this.coverage.lemmas = monitor.applies ? Object.keys(protocol.lemmas!.all).length : 0;
      // Any node may be arbitrarily slow in these runs, which includes being paused.
      for (const { id } of trial.world.nodes.filter(isPaused)) trial.take({ kind: 'resume', node: id });
      for (const action of this.switches)
        if (!('rule' in action && trial.world.off.includes(action.rule))) trial.take(action);
      if (hasPhases && rng.chance(BYZANTINE.fresh)) corrupt(trial, rng);
      if (!hasPhases || rng.chance(WALKS)) this.walk(trial, guide);
      else
        drawTactic(
          'fresh',
          rng,
          this.weights,
        )(this.inPhases({ origin, trial }, drawGroup(trial.world, rng), trial.world.now), trial.moment);
    }
    this.steps += trial.moment.index - first.moment.index;
    this.keepWrongStep({ origin, trial });
    return { origin, trial };
  }

  /** The snapshot that the next run resumes from, and how it goes on; undefined for a fresh run. */
  private resumption(): { readonly snapshot: Resumable; readonly tactic: Tactic } | undefined {
    const { rng, weights } = this;
    const followsUp = !this.wrongSteps.isEmpty && rng.chance(FOLLOWING_UP);
    const archive = followsUp ? this.aftermath : this.archive;
    if (!followsUp && !rng.chance(RESUMED)) return undefined;
    const pool = rng.pick(POOLS)!;
    const snapshot =
      followsUp && rng.chance(0.5)
        ? this.wrongSteps.pick('rare')
        : archive[pool].pick(pool === 'steps' && rng.chance(EARLY) ? 'early' : 'rare');
    return snapshot && { snapshot, tactic: drawTactic(pool, rng, weights) };
  }

  /** The more of the proof a run has broken, the nearer it is to harm. */
  private keepWrongStep({ origin, trial: { wrong, violated } }: RandomRun): void {
    if (!wrong || wrong.moment.index - origin.from.index >= LONGEST_RESUMED) return;
    if (violated !== undefined && !this.protocol.auxiliary?.includes(violated)) return;
    const { monitor, broken, world } = wrong.moment;
    const ids = [
      ...(monitor?.wrong ?? []).map(({ lemma }) => lemma),
      ...broken.map(({ property }) => property),
    ];
    const snapshot = { ...wrong, origin, group: world.setup.cluster.ids, since: world.now - 1 };
    this.wrongSteps.file(fingerprintOf([ids.sort(), replicasOf(world).length]), ids.length ** 2, snapshot);
  }

  private walk(trial: Trial, guide: Guide | undefined): void {
    const seed = this.rng.below(2 ** 31);
    // Protocols in rounds finish within a few dozen steps, so their faults must be frequent.
    const isDense = this.protocol.inRounds && !guide && this.rng.chance(0.5);
    randomWalkFrom(this.protocol, trial.moment, seed, isDense ? 80 : this.rng.pick(WALK_LENGTHS)!, {
      faultRates: { ...faultRatesOf(seed), ...(isDense && { fault: 0.35 }) },
      visit: (moment) => trial.advanceTo(moment),
      onError: (error) => trial.coverage.recordError(error, trial.world),
      until: () => trial.isOver,
      ...(guide && { allows: guide.allows }),
    });
  }

  /** A run in phases that offers each of its steps to the archive. */
  private inPhases({ origin, trial }: RandomRun, group: readonly NodeId[], since: number): PhasedRun {
    const { archive, aftermath } = this;
    const run = new PhasedRun(trial, group, since, this.rng);
    trial.onStep = (before) => {
      const { moment, trace } = trial;
      const { group, since } = run;
      const isLate = (moment.message?.sentAt ?? Infinity) <= since;
      if (moment.index - origin.from.index >= LONGEST_RESUMED) return;
      (hasGoneWrong(moment) ? aftermath : archive).offer(
        { origin, group, since, moment, trace },
        before,
        isLate,
      );
    };
    return run;
  }
}
