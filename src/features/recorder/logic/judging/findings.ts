/** Collects what the checks find in one test: the first violation, and the first note of each rule. */
import type { Breach, CitedStep } from '../../../../engine/lemma.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { describeEvent } from '../describe.ts';
import { callOfEvent, type RecordedRun, serverName, sourceOfEvent } from '../run.ts';
import type { RecordingCheck } from './check.ts';
import { CHECK_IDS, type CheckId, checkOf } from './checks.ts';
import { FIGURE_8 } from './lessons.ts';

/** `at` is the position among the test's events, `line` the line in the file, and `source` a place in the program. */
export interface CitedEvent extends CitedStep {
  readonly line: number;
  readonly time: number;
  readonly source: string | undefined;
}

export interface RecordingFinding
  extends CitedEvent, Pick<RecordingCheck, 'name' | 'label' | 'hint' | 'cite' | 'lesson'> {
  readonly weight: FindingWeight;
  readonly rule: CheckId;
  readonly requires: string;
  readonly server: NodeId;
  /** Further servers that are stuck in the same way. */
  readonly others: readonly NodeId[];
  /** What happens at `source`. */
  readonly sourceKind: SourceKind;
  /** The log index involved. */
  readonly index: number | undefined;
  readonly evidence: readonly CitedEvent[];
}

/** A note departs from Figure 2 in a way that the rest of the program may make harmless. */
export type FindingWeight = 'violation' | 'note';

export type SourceKind = 'unlock' | 'lock' | 'send' | 'reply' | 'wait';

/** By default, a finding blames the server at which its event happens, and names that event's source. */
export interface Accusation extends Breach {
  readonly node?: number;
  readonly others?: readonly number[];
  /** The position of the event whose source is named. */
  readonly sourceAt?: number | undefined;
  /** If that event is a request, the fault lies in what follows its reply. */
  readonly isAboutReply?: boolean;
}

const MOST_EVIDENCE = 6;

export class RecordingFindings {
  violation: RecordingFinding | undefined;
  readonly notes = new Map<CheckId, RecordingFinding>();
  /** Why each of these checks is off. */
  readonly off = new Map<CheckId, string>();
  private readonly run: RecordedRun;

  constructor(run: RecordedRun) {
    this.run = run;
    for (const id of CHECK_IDS) {
      const field = checkOf(id).needs.find((one) => run.unreliable.has(one));
      if (field) this.off.set(id, run.unreliable.get(field)!);
    }
  }

  /** `related` are the positions of further events that help to show it. */
  add(
    weight: FindingWeight,
    rule: CheckId,
    at: number,
    breach: Accusation,
    related: readonly (number | undefined)[] = [],
  ): void {
    if (this.violation || this.off.has(rule) || (weight === 'note' && this.notes.has(rule))) return;
    const finding = this.findingOf(weight, rule, at, breach, related);
    if (weight === 'note') this.notes.set(rule, finding);
    else this.violation = finding;
  }

  findingOf(
    weight: FindingWeight,
    rule: CheckId,
    at: number,
    breach: Accusation,
    related: readonly (number | undefined)[] = [],
  ): RecordingFinding {
    const { events, logs } = this.run;
    const event = events[at]!;
    const request = callOfEvent(event);
    // If something happened while the message was on its way, its arrival is part of the story.
    const arrival = events.findLastIndex(
      (one, i) => i < at && (one.kind === 'deliver' || one.kind === 'return') && one.call === request,
    );
    const isLate =
      request &&
      [...related, ...(breach.evidence ?? []).map((step) => step.at)].some(
        (one) => one! > request.sent && one! < arrival,
      );
    const described = [request?.sent, isLate ? arrival : undefined, ...related].flatMap((one) =>
      one === undefined ? [] : [{ at: one, says: describeEvent(events[one]!, logs) }],
    );
    const evidence = [...described, ...(breach.evidence ?? []).toReversed()]
      .filter((step, i, all) => step.at < at && all.findIndex((other) => other.at === step.at) === i)
      .slice(0, MOST_EVIDENCE)
      .sort((a, b) => a.at - b.at)
      .map((step) => this.cite(step));
    const { name, label, hint, says: requires, cite, lesson } = checkOf(rule);
    const { index, says, node = event.node, others = [], sourceAt = at } = breach;
    const place = events[sourceAt]!;
    const commitsOldEntry =
      rule === 'commit-has-quorum' &&
      event.kind === 'state' &&
      (logs.entryAt(event.state.log!, index!)?.term ?? Infinity) < event.state.currentTerm!;
    return {
      weight,
      rule,
      name,
      label,
      hint,
      requires,
      cite,
      lesson: commitsOldEntry ? FIGURE_8 : lesson,
      server: serverName(node),
      others: others.map(serverName),
      ...this.cite({ at, says }),
      source: this.cite({ at: sourceAt, says }).source,
      sourceKind:
        place.kind === 'send'
          ? breach.isAboutReply
            ? 'reply'
            : 'send'
          : place.kind !== 'stuck'
            ? 'unlock'
            : place.thread.source
              ? 'lock'
              : 'wait',
      index,
      evidence,
    };
  }

  /** A reply without a source has that of its handler's last change. */
  private cite({ at, says }: CitedStep): CitedEvent {
    const { events } = this.run;
    const event = events[at]!;
    const change =
      event.kind === 'reply' && !event.reply!.source
        ? events
            .slice(event.call.sent, at)
            .findLast((one) => one.kind === 'state' && one.cause === event.call)
        : event;
    return {
      at,
      line: event.line,
      time: event.time,
      says,
      source: change && sourceOfEvent(change),
    };
  }
}
