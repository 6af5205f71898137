/** The faults before a progress check, played in phases and broken off in the middle of an exchange. */
import type { Action } from '../../../../engine/action.ts';
import { fingerprintOf } from '../../../../engine/fingerprint.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { type Node, nodeOf, type World } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { repeatSteps, type TakenStep } from '../../../../simulator/drivers/shrink.ts';
import { CoverageRecorder } from '../coverage.ts';
import { MessageStats } from '../random/message-stats.ts';
import { changedFields } from '../random/novelty.ts';
import { drawGroup } from '../random/phase-groups.ts';
import { PhasedRun } from '../random/phased-run.ts';
import type { Origin } from '../random/random-search.ts';
import type { Rng } from '../rng.ts';
import { SnapshotPool } from '../random/snapshot-pool.ts';
import { drawTactic } from '../random/tactic-weights.ts';
import { type Snapshot, stepsOf } from '../random/trace.ts';
import { Trial } from '../random/trial.ts';
import { serversOf } from '../../../../simulator/liveness/time-scale.ts';

/** The share of prefixes that need no new run, and the share of new runs that go on from a saved step. */
const REUSED = 0.6;
const EXTENDED = 0.5;

/** How often the node that acted last and some others restart, and how often everything in flight is lost, so that only timers can restore progress. */
const RESTARTING = 0.2;
const LOSING = 0.75;

export interface FaultyPrefix {
  readonly origin: Origin;
  /** The moment after the last step. */
  readonly end: Moment;
  /** Replays the steps, which only a run that stalls needs. */
  steps(): readonly TakenStep[];
}

interface Saved extends Snapshot {
  readonly origin: Origin;
}

/** How many changes of membership a node's log holds. */
function reconfigurationsOf({ facts }: Protocol, node: Node): number {
  const log = facts.log(node);
  let count = 0;
  for (let index = log?.first ?? 1; log && index <= log.last; index++)
    if (log.entry(index)?.isConfiguration) count++;
  return count;
}

/**
 * Tells steps apart by their rules, by whether they change the node, and by the timers that they leave running. A second
 * change of membership differs from the first, because it starts from another cluster.
 */
function kindOfStep(protocol: Protocol, before: World, { world, fired }: Moment): number | undefined {
  const last = fired.at(-1);
  if (!last) return undefined;
  const [was, is] = [nodeOf(before, last.node), nodeOf(world, last.node)];
  const changes = protocol.adminCommands ? reconfigurationsOf(protocol, is) : 0;
  return fingerprintOf([
    last.rule,
    changedFields(was.state, is.state) === 0 ? '' : fired[0]!.rule,
    Object.keys(is.timers).sort(),
    changes > 0 && changes > reconfigurationsOf(protocol, was) ? Math.min(changes, 3) : 0,
  ]);
}

export class PhasedPrefixes {
  private readonly pool: SnapshotPool<Saved>;
  private readonly stats = new MessageStats();
  private readonly protocol: Protocol;
  private readonly rng: Rng;

  constructor(protocol: Protocol, rng: Rng) {
    this.protocol = protocol;
    this.rng = rng;
    this.pool = new SnapshotPool(rng);
  }

  /** A run that ends with a kind of step that has seldom been checked. A new run begins with the `opening` actions. */
  next(nextOrigin: () => Origin, opening: (from: Moment) => readonly Action[]): FaultyPrefix {
    const { pool, rng } = this;
    const fresh = (): Saved => {
      const origin = nextOrigin();
      const trial = this.trialFrom({ moment: origin.from, trace: undefined });
      for (const action of opening(origin.from)) trial.take(action);
      return { origin, moment: trial.moment, trace: trial.trace };
    };
    if (!rng.chance(REUSED)) this.explore((rng.chance(EXTENDED) ? pool.pick('rare') : undefined) ?? fresh());
    const last = pool.pick('rare') ?? fresh();
    const trial = this.trialFrom(last);
    this.cutShort(trial);
    const { origin } = last;
    return {
      origin,
      end: trial.moment,
      steps: () => repeatSteps(this.protocol, origin.from, stepsOf(trial.trace)),
    };
  }

  private trialFrom(snapshot: Snapshot): Trial {
    return new Trial(this.protocol, snapshot, () => true, new CoverageRecorder(this.protocol), this.stats);
  }

  /** Plays faults from a snapshot on, and saves each kind of step. */
  private explore(saved: Saved): void {
    const { rng } = this;
    const trial = this.trialFrom(saved);
    trial.onStep = (before) => {
      const { moment, trace } = trial;
      const kind = kindOfStep(this.protocol, before, moment);
      if (kind !== undefined) this.pool.file(kind, 1, { origin: saved.origin, moment, trace });
    };
    drawTactic('progress', rng)(
      new PhasedRun(trial, drawGroup(trial.world, rng), trial.world.now, rng),
      trial.moment,
    );
  }

  private cutShort(trial: Trial): void {
    const { rng, protocol } = this;
    const { message: last, fired } = trial.moment;
    const node = fired.at(-1)?.node;
    // The rest of the last multicast may still arrive, so that a whole round of replies is lost.
    if (rng.chance(0.5))
      for (const { id: message, body, sentAt, lost } of trial.world.inFlight)
        if (body.type === last?.body.type && sentAt === last.sentAt && lost === '')
          trial.take({ kind: 'deliver', message });
    if (rng.chance(RESTARTING))
      for (const id of serversOf(trial.world).filter((one) => one === node || rng.chance(0.5))) {
        if (!nodeOf(trial.world, id).up || protocol.mayCrash?.(trial.world) === false) continue;
        trial.take({ kind: 'crash', node: id });
        trial.take({ kind: 'restart', node: id });
      }
    if (rng.chance(LOSING))
      for (const { id: message } of trial.world.inFlight) trial.take({ kind: 'drop', message });
  }
}
