/** Puts a recorded event to Raft's core lemmas. Threads leave open what happened when, so an event may have several readings. */
import type { Breach } from '../../../../engine/lemma.ts';
import { coreLemmas } from '../../../../protocols/raft/lemmas/core.ts';
import type {
  ObservedLog,
  ObservedServer,
  PersistentState,
  RaftObservation,
} from '../../../../protocols/raft/lemmas/observation.ts';
import {
  nextPast,
  NO_PAST,
  type RaftPast,
  termRecord,
  type TermRecord,
} from '../../../../protocols/raft/lemmas/past.ts';
import { EMPTY_LOG, TreeLog } from '../log-tree.ts';
import { type RecordedRun, type RecordedState, serverName } from '../run.ts';
import type { CheckId } from './checks.ts';
import { type FindingWeight, RecordingFindings } from './findings.ts';

/** One way to read an event as a step. By default, the server neither changes nor sends anything. */
export type StepReading = Partial<RaftObservation> & Pick<RaftObservation, 'after'>;

export interface ExaminedEvent {
  readonly rules: readonly CheckId[];
  /** The likeliest first, since its breach is the one reported. */
  readonly readings: readonly StepReading[];
  readonly weight?: FindingWeight;
  readonly related?: readonly (number | undefined)[];
  /** Replaces the lemma's sentence or evidence. */
  readonly explanation?: Partial<Breach>;
  /** The history stays as it is. */
  readonly isTrial?: boolean;
}

export class Examiner {
  readonly run: RecordedRun;
  readonly findings: RecordingFindings;
  /** The position of the current event. */
  at = 0;
  /** The lemmas see only the record of the step's own term, so thousands of terms cost no more than a few. */
  private readonly terms = new Map<number, TermRecord | undefined>();
  private past = NO_PAST;
  private readonly members: ObservedServer['members'];
  private readonly logs = new Map<number, ObservedLog>();

  constructor(run: RecordedRun) {
    this.run = run;
    this.findings = new RecordingFindings(run);
    this.members = { voters: Array.from({ length: run.servers }, (_, node) => serverName(node)) };
  }

  log(id = EMPTY_LOG): ObservedLog {
    let log = this.logs.get(id);
    if (!log) this.logs.set(id, (log = new TreeLog(this.run.logs, id)));
    return log;
  }

  /** A server of which the lemmas see only what is given. */
  server(currentTerm: number, log: number | undefined, given: Partial<ObservedServer> = {}): ObservedServer {
    const { role = 'follower', commitIndex = 0, votedFor, matchIndex } = given;
    return {
      currentTerm,
      log: given.log ?? this.log(log),
      role,
      commitIndex,
      votedFor,
      matchIndex,
      members: this.members,
    };
  }

  saved(disk: RecordedState | undefined): (() => PersistentState) | undefined {
    return disk && (() => this.server(disk.currentTerm!, disk.log, { votedFor: disk.votedFor }));
  }

  /** The highest index that any server has marked as committed. */
  get committed(): number {
    return this.past.committed.index;
  }

  term(term: number): TermRecord {
    return this.terms.get(term) ?? termRecord(NO_PAST, term);
  }

  leads(node: number, term: number): boolean {
    return this.terms.get(term)?.leader?.id === serverName(node);
  }

  /** Adds a step to the history without judging it. */
  observe(node: number, reading: StepReading): void {
    this.examine(node, { rules: [], readings: [reading] });
  }

  /** Makes a note if the step breaks the rule, and returns whether it obeys it. */
  remark(node: number, rule: CheckId, reading: StepReading): boolean {
    return (
      this.examine(node, { rules: [rule], readings: [reading], weight: 'note', isTrial: true }) !== undefined
    );
  }

  /** Adds the first reading that obeys the rules to the history, and returns it. The server is blamed only if there is none. */
  examine(
    node: number,
    { rules, readings, weight = 'violation', related, explanation, isTrial }: ExaminedEvent,
  ): StepReading | undefined {
    let first: readonly [CheckId, Breach] | undefined;
    for (const reading of readings) {
      const {
        after,
        before = after,
        at = this.at,
        isRestart = false,
        saved,
        received,
        sent = [],
        seesReplies = false,
      } = reading;
      const step = {
        at,
        node: this.members.voters[node]!,
        isRestart,
        before,
        after,
        saved,
        received,
        sent,
        seesReplies,
      };
      const { committed, toldVote, toldIndex } = this.past;
      const was = { terms: this.terms.get(after.currentTerm), committed, toldVote, toldIndex };
      const is = nextPast(was, step);
      const broken = this.firstBroken(rules, step, is, was);
      if (!broken) {
        if (isTrial) return reading;
        this.terms.set(after.currentTerm, is.terms);
        this.past = is;
        return reading;
      }
      first ??= broken;
    }
    if (first) this.findings.add(weight, first[0], this.at, { ...first[1], ...explanation }, related);
    return undefined;
  }

  private firstBroken(
    rules: readonly CheckId[],
    step: RaftObservation,
    is: RaftPast,
    was: RaftPast,
  ): readonly [CheckId, Breach] | undefined {
    for (const rule of rules) {
      const breach = this.findings.off.has(rule) ? undefined : coreLemmas[rule]!.violation(step, is, was);
      if (breach) return [rule, typeof breach === 'string' ? { says: breach } : breach];
    }
    return undefined;
  }
}
