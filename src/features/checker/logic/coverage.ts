/** Records what a search actually explored. Results are worded from this record, never from the settings. */
import type { Action } from '../../../engine/action.ts';
import { ProtocolError } from '../../../engine/fingerprint.ts';
import type { Fired } from '../../../engine/event.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords, messageOf } from '../../../engine/words.ts';
import type { Setup, World } from '../../../engine/world.ts';
import type { OptionValues } from './options-in-words.ts';

export const FAULT_TYPES = [
  'reordering',
  'loss',
  'duplication',
  'partition',
  'crash',
  'restart',
  'byzantine',
] as const;
export type FaultType = (typeof FAULT_TYPES)[number];

/** Plain data, so that it can cross from a worker and be printed as JSON. */
export interface Coverage {
  /** For example `4 servers and 1 client`. */
  readonly clusters: readonly string[];
  /** The values used for each option that was not always at its default. */
  readonly options: OptionValues;
  /** Fault types that were injected at least once. */
  readonly faults: readonly FaultType[];
  /** Whether some node got the reply or decision it was waiting for; null if the protocol has no `waiting`. */
  readonly completed: boolean | null;
  /** Whether some node ever waited for one. */
  readonly requested: boolean;
  /** How many lemmas were checked at each step; 0 if every start lay outside their assumptions. */
  readonly lemmas?: number;
  /** Present if a rule made a random choice: whether runs differed in its outcome. */
  readonly randomChoices?: 'fixed' | 'varied' | undefined;
  /** The first error thrown by a rule while a switch was off, or after a wrong step. The search does not continue past such a step. */
  readonly error: string | null;
}

/** What the runs with punctual timers covered. */
export interface TimedCoverage {
  readonly runs: number;
  readonly clusters: readonly string[];
  readonly options: OptionValues;
  /** Runs that stalled with no fault left, but were not reported because they also stall with the rules on. */
  readonly unreported: number;
  /** The faults that were made to last, if progress was checked. */
  readonly progress: readonly string[] | undefined;
  /** The faults that were injected, if safety was checked. */
  readonly safety: readonly string[] | undefined;
}

const FAULT_OF: Partial<Record<Action['kind'], FaultType>> = {
  drop: 'loss',
  lose: 'loss',
  delay: 'reordering',
  duplicate: 'duplication',
  cut: 'partition',
  crash: 'crash',
  restart: 'restart',
  turn: 'byzantine',
  tamper: 'byzantine',
  forge: 'byzantine',
};

const union = <T>(a: readonly T[] = [], b: readonly T[] = []): readonly T[] => [...new Set([...a, ...b])];

/** For example `4 servers and 1 client`. */
export const clusterOf = ({ cluster }: Setup): string =>
  listInWords(
    [...cluster.byKind].map(
      ([kind, { length }]) => `${length} ${kind}${length === 1 ? '' : /[sx]$/.test(kind) ? 'es' : 's'}`,
    ),
  );

export class CoverageRecorder {
  readonly faults = new Set<FaultType>();
  lemmas: number | undefined;
  hasWrongStep = false;
  private readonly clusters = new Set<string>();
  private readonly options: Record<string, readonly string[]> = {};
  private completed = false;
  private requested = false;
  private error: string | null = null;
  private readonly protocol: Protocol;

  constructor(protocol: Protocol) {
    this.protocol = protocol;
  }

  recordStart({ setup, byzantine, cuts }: World): void {
    this.clusters.add(clusterOf(setup));
    for (const [name, { counts }] of Object.entries(this.protocol.options))
      if (counts === undefined) this.options[name] = union(this.options[name], [String(setup.options[name])]);
    if (Object.keys(byzantine).length > 0) this.faults.add('byzantine');
    if (cuts.some((bits) => bits !== 0)) this.faults.add('partition');
  }

  recordStep(before: World, action: Action, after: World, fired: readonly Fired[]): void {
    const { waiting, inRounds } = this.protocol;
    const fault = FAULT_OF[action.kind];
    if (fault) this.faults.add(fault);
    // Without rounds no driver has to deliver a message, and one that is never delivered is lost.
    if (action.kind === 'deliver' && !inRounds) this.faults.add('reordering').add('loss');
    if (this.completed || !waiting || fault || fired.length === 0) return;
    const still = waiting(after);
    this.requested ||= still.length > 0 || waiting(before).length > 0;
    this.completed =
      waiting(before).some((node) => !still.includes(node)) ||
      // A client with a second request in its queue is still waiting when the first one completes.
      fired.some(({ node, notes }) => still.includes(node) && notes.some(({ what }) => what === 'answered'));
  }

  /** With a switch off or after a wrong step, nodes reach states that no rule was written for. Any other error is a bug, and is rethrown. */
  recordError(error: unknown, { off, nodes = [] }: Pick<World, 'off'> & Partial<World>): void {
    if (
      (!this.hasWrongStep && off.length === 0 && !nodes.some(({ faults }) => faults)) ||
      error instanceof ProtocolError
    )
      throw error;
    this.error ??= messageOf(error);
  }

  snapshot(): Coverage {
    const { options, waiting } = this.protocol;
    return {
      clusters: [...this.clusters],
      options: Object.fromEntries(
        Object.entries(this.options).filter(([name, values]) =>
          values.some((value) => value !== String(options[name]!.value)),
        ),
      ),
      faults: FAULT_TYPES.filter((fault) => this.faults.has(fault)),
      completed: waiting ? this.completed : null,
      requested: this.requested,
      ...(this.lemmas !== undefined && { lemmas: this.lemmas }),
      error: this.error,
    };
  }
}

export const mergeOptionValues = (a: OptionValues, b: OptionValues): OptionValues =>
  Object.fromEntries(Object.keys({ ...a, ...b }).map((name) => [name, union(a[name], b[name])]));

/** What two searches explored between them. */
export const mergeCoverage = (a: Coverage, b: Coverage): Coverage => ({
  clusters: union(a.clusters, b.clusters),
  options: mergeOptionValues(a.options, b.options),
  faults: FAULT_TYPES.filter((fault) => a.faults.includes(fault) || b.faults.includes(fault)),
  completed: a.completed === true || b.completed,
  requested: a.requested || b.requested,
  ...(a.lemmas !== undefined && { lemmas: Math.max(a.lemmas, b.lemmas ?? 0) }),
  randomChoices: a.randomChoices === 'varied' ? 'varied' : (b.randomChoices ?? a.randomChoices),
  error: a.error ?? b.error,
});

export const mergeTimedCoverage = (a: TimedCoverage, b: TimedCoverage): TimedCoverage => ({
  runs: a.runs + b.runs,
  clusters: union(a.clusters, b.clusters),
  options: mergeOptionValues(a.options, b.options),
  unreported: a.unreported + b.unreported,
  progress: a.progress && union(a.progress, b.progress),
  safety: a.safety && union(a.safety, b.safety),
});
