/** Judges the commands that servers hand to their service. */
import { clipped } from '../reading/shapes.ts';
import { type RecordedEvent, type RecordedRun, serverName } from '../run.ts';
import type { RecordingFindings } from './findings.ts';
import type { ServerLife } from './lives.ts';

type Application = Extract<RecordedEvent, { kind: 'apply' }>;

interface Service {
  last?: { readonly index: number; readonly at: number };
  /** It may decline a snapshot, so the next command may follow any of these. */
  readonly snapshots: Set<number>;
  /** The position of the latest snapshot that it was handed, or that its server received. */
  snapshotAt?: number;
}

export class AppliedJudge {
  private readonly findings: RecordingFindings;
  /** The first application of each index. One that nobody applies may hold a no-op. */
  private readonly firsts = new Map<number, Application & { readonly at: number }>();
  private readonly services = new Map<ServerLife, Service>();
  /** For each server, the highest index that it has applied in any life. */
  private readonly highest: number[] = [];

  constructor({ events, unreliable }: RecordedRun, findings: RecordingFindings) {
    this.findings = findings;
    events.forEach((event, at) => {
      if (event.kind === 'apply' && event.command !== undefined && !this.firsts.has(event.index))
        this.firsts.set(event.index, { ...event, at });
    });
    const mayCommit =
      unreliable.has('commitIndex') ||
      events.some((event) => event.kind === 'state' && event.state.commitIndex! > 0);
    if (this.firsts.size === 0 && mayCommit)
      for (const id of ['applied-commands-agree', 'applied-in-order'] as const)
        findings.off.set(id, 'no command is applied');
  }

  /** A snapshot from the leader can take lastApplied back before the service has been handed it. */
  receivesSnapshot(at: number, life: ServerLife): void {
    this.serviceOf(life).snapshotAt = at;
  }

  private serviceOf(life: ServerLife): Service {
    const service = this.services.get(life) ?? { snapshots: new Set<number>() };
    this.services.set(life, service);
    return service;
  }

  applied({ node, index, command }: Application, at: number, life: ServerLife): void {
    const { findings } = this;
    const service = this.serviceOf(life);
    const highest = this.highest[node] ?? 0;
    this.highest[node] = Math.max(highest, index);
    if (command === undefined) {
      service.snapshotAt = at;
      return void service.snapshots.add(index);
    }
    const applies = `${serverName(node)} applies`;
    const first = this.firsts.get(index)!;
    if (first.command !== command) {
      const says = `${applies} “${clipped(command, 24)}” at index ${index}, where ${serverName(first.node)} applied “${clipped(first.command!, 24)}”.`;
      findings.add('violation', 'applied-commands-agree', at, { says, index }, [first.at]);
    }
    const { last } = service;
    service.last = { index, at };
    if (service.snapshots.has(index - 1)) return;
    const skips = { says: `${applies} index ${index} without having applied index ${index - 1}.`, index };
    if (last && index <= last.index)
      findings.add(
        service.snapshotAt! > last.at ? 'note' : 'violation',
        'applied-in-order',
        at,
        {
          says: `${applies} index ${index} ${index === last.index ? 'a second time' : `after index ${last.index}`}.`,
          index,
          sourceAt: life.committedAt,
        },
        [last.at, life.committedAt],
      );
    else if (!this.firsts.has(index - 1)) return;
    else if (last && index > last.index + 1)
      findings.add('violation', 'applied-in-order', at, skips, [last.at]);
    // The recording does not show what the service has restored by itself.
    else if (!last && index > Math.max(highest, life.changes[0]?.state.lastIncludedIndex ?? Infinity) + 1)
      findings.add('note', 'applied-in-order', at, skips, [life.crashedAt]);
  }
}
