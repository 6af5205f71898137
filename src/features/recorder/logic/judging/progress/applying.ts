/** Watches whether each server's service gets everything that the server has committed. */
import { durationInWords } from '../../describe.ts';
import { type RecordedEvent, serverName } from '../../run.ts';
import type { WatchedCluster, Watcher } from './cluster.ts';

/** In ms. */
const LONGEST_WAIT = 1500;

/** Commands that a program may keep from its service. */
const NO_OP = /^(-?[01]|\{\}|nil|null|none|.*no.?op.*)?$/i;

interface Service {
  /** The highest index and the latest command that it has been handed. */
  index: number;
  command: string | undefined;
  /** A snapshot that it has just been handed, although it was further. A service may decline it. */
  outdated?: { readonly at: number; readonly index: number } | undefined;
  /** The commit that it has been waiting for the longest. */
  due: { readonly at: number; readonly index: number; readonly command: string; since: number } | undefined;
}

export class ApplyWatcher implements Watcher {
  private readonly cluster: WatchedCluster;
  private readonly services: (Service | undefined)[] = [];
  private readonly seesApplies: boolean;

  constructor(cluster: WatchedCluster) {
    this.cluster = cluster;
    this.seesApplies = cluster.run.events.some(({ kind }) => kind === 'apply');
  }

  see(event: RecordedEvent): void {
    const { cluster, services } = this;
    const { node } = event;
    const service = services[node];
    if (event.kind === 'crash') {
      this.report(node);
      services[node] = undefined;
    } else if (event.kind === 'start') services[node] = { index: 0, command: undefined, due: undefined };
    else if (event.kind === 'state' && !event.before)
      // A service may restore the snapshot by itself.
      service!.index = Math.max(service!.index, event.state.lastIncludedIndex);
    else if (event.kind === 'state' && service) {
      const { commitIndex = 0, log } = event.state;
      if (service.due || log === undefined || !(commitIndex > event.before!.commitIndex!)) return;
      const index = Math.min(commitIndex, cluster.run.logs.lengthOf(log));
      const { command = '' } = cluster.run.logs.entryAt(log, index) ?? {};
      if (index > service.index && command !== service.command && !NO_OP.test(command))
        service.due = { at: cluster.at, index, command, since: cluster.now };
    } else if (event.kind === 'apply' && service) {
      this.report(node);
      this.watchSnapshots(event, service);
      const { due } = service;
      Object.assign(service, { index: Math.max(service.index, event.index), command: event.command });
      // The service's indexes may differ from the log's, as when it is not handed no-ops.
      if (due && (event.index >= due.index || event.command === due.command))
        service.due = this.nextDue(node, service);
      else if (due) due.since = cluster.now;
    }
  }

  end(): void {
    for (const node of this.services.keys()) this.report(node);
  }

  private watchSnapshots(
    { node, index, command }: Extract<RecordedEvent, { kind: 'apply' }>,
    service: Service,
  ): void {
    const { at, lapses } = this.cluster;
    const { outdated } = service;
    service.outdated = command === undefined && index < service.index ? { at, index } : undefined;
    if (!outdated || command === undefined || index <= outdated.index + 1) return;
    const says = `${serverName(node)} takes its service back to index ${outdated.index} with a snapshot, and then goes on with index ${index}.`;
    lapses.add({ rule: 'snapshot-is-newer', at, related: [outdated.at], accuse: () => ({ says, index }) });
  }

  /** What has been committed while the service was busy. */
  private nextDue(node: number, service: Service): Service['due'] {
    const { cluster } = this;
    const { state, committedAt } = cluster.servers[node]!;
    const index = Math.min(state?.commitIndex ?? 0, cluster.logOf(node).length);
    const { command = '' } = cluster.run.logs.entryAt(state?.log ?? 0, index) ?? {};
    return index > service.index && command !== service.command && !NO_OP.test(command)
      ? { at: committedAt!, index, command, since: cluster.now }
      : undefined;
  }

  private report(node: number): void {
    const { now, lapses } = this.cluster;
    const { due, index: applied = 0 } = this.services[node] ?? {};
    if (!due || now - due.since < LONGEST_WAIT) return;
    const applies = applied === 0 ? 'applies nothing' : `applies nothing after index ${applied}`;
    const says = `${serverName(node)} has committed its log through index ${due.index}, but ${applies} for ${durationInWords(now - due.since)}.${this.seesApplies ? '' : ' The recording has no apply event at all.'}`;
    lapses.add({
      rule: 'commit-is-applied',
      at: due.at,
      until: now,
      accuse: () => ({ says, index: applied + 1 }),
    });
  }
}
