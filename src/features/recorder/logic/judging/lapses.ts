/** Collects the duties that servers neglect. Such a lapse depends on timing, so it is a note, or the likely cause of a failure. */
import type { RecordedRun } from '../run.ts';
import { DUTIES, type DutyId } from './duties.ts';
import type { Accusation, RecordingFinding, RecordingFindings } from './findings.ts';

export interface Lapse {
  readonly rule: DutyId;
  /** The position of the event that shows it. */
  readonly at: number;
  /** The time until which it lasts; by default that of the event. */
  readonly until?: number;
  /** How often it must happen before a slow machine is an unlikely excuse. */
  readonly repeats?: number;
  /** No timing or design excuses it. */
  readonly isCertain?: boolean;
  readonly related?: readonly (number | undefined)[];
  readonly accuse: () => Accusation;
}

interface Lapsed {
  latest: Lapse;
  until: number;
  count: number;
  /** Each lapse adds the inverse of its `repeats`. */
  weight: number;
}

interface LapseReport {
  readonly cause: RecordingFinding | undefined;
  /** A lock that is never released, unless it is the `cause`. */
  readonly hang: RecordingFinding | undefined;
  readonly notes: readonly RecordingFinding[];
}

/** In ms: a lapse that lasted until this near to the end may be why the test failed. The lab's tests wait ten seconds. */
const [AT_THE_END, RECENT] = [2500, 10_000];

/** A test that passes has survived these, and a slow machine or a long partition explains most of them. */
const ALWAYS_NOTED: ReadonlySet<DutyId> = new Set<DutyId>([
  'lock-is-released',
  'term-is-adopted',
  'vote-is-granted',
  'candidate-shows-last-entry',
  'heartbeats-hold-off-elections',
  'commit-advances',
]);

export class Lapses {
  private readonly run: RecordedRun;
  private readonly lapsed = new Map<DutyId, Lapsed>();

  constructor(run: RecordedRun) {
    this.run = run;
  }

  add(lapse: Lapse): void {
    const { rule, at, until = this.run.events[at]!.time, repeats = 1 } = lapse;
    const all = this.lapsed.get(rule) ?? { latest: lapse, until, count: 0, weight: 0 };
    this.lapsed.set(rule, all);
    all.count += Number(repeats > 1);
    all.weight += 1 / repeats;
    if (until > all.until || (lapse.isCertain && !all.latest.isCertain))
      Object.assign(all, { latest: lapse, until });
  }

  /** After a violation or a panic, lapses may be only its consequences, so none is called the cause. */
  report(findings: RecordingFindings, violation: RecordingFinding | undefined): LapseReport {
    const { outcome, duration, panic } = this.run;
    const hasFailed = outcome !== 'passed' && !panic;
    const found = (Object.keys(DUTIES) as DutyId[]).flatMap((rule) => {
      const all = this.lapsed.get(rule);
      if (!all || all.weight < 0.99 || findings.off.has(rule) || rule === violation?.rule) return [];
      if (!hasFailed && !(violation || panic ? rule === 'lock-is-released' : ALWAYS_NOTED.has(rule)))
        return [];
      const { at, related, accuse, isCertain = false } = all.latest;
      const accusation = accuse();
      const says =
        all.count > 1 ? `${accusation.says} This happens ${all.count} times in the test.` : accusation.says;
      return {
        until: all.until,
        // A test that passes may leave a thread waiting when it shuts its servers down.
        hangs: rule === 'lock-is-released' && (isCertain || (hasFailed && all.until === Infinity)),
        finding: findings.findingOf('note', rule, at, { ...accusation, says }, related),
      };
    });
    const within = (ms: number): RecordingFinding | undefined =>
      found.find(({ until }) => duration - until <= ms)?.finding;
    const cause = hasFailed ? (within(AT_THE_END) ?? within(RECENT)) : undefined;
    const hang = found.find(({ hangs }) => hangs)?.finding;
    if (hasFailed && violation) return { cause: undefined, hang, notes: cause && !hang ? [cause] : [] };
    // A server that hangs neglects all of its other duties.
    const isHang = cause?.rule === 'lock-is-released' || cause?.rule === 'handler-returns';
    return {
      cause,
      hang: hang === cause ? undefined : hang,
      notes: isHang
        ? []
        : found.map(({ finding }) => finding).filter((finding) => finding !== cause && finding !== hang),
    };
  }
}
