/** The cluster as the watchers of progress see it at each event. */
import type { ObservedLog } from '../../../../../protocols/raft/lemmas/observation.ts';
import { EMPTY_LOG, TreeLog } from '../../log-tree.ts';
import type { Accusation } from '../findings.ts';
import type { RecordedCall, RecordedEvent, RecordedReply, RecordedRun, RecordedState } from '../../run.ts';
import type { Lapses } from '../lapses.ts';

export interface WatchedServer {
  isUp: boolean;
  state: RecordedState | undefined;
  /** The term in which it last acted as leader, and the position at which it began to. */
  led: { readonly term: number; readonly at: number } | undefined;
  /** The positions of its latest change of any kind, and of commitIndex. */
  changedAt: number | undefined;
  committedAt: number | undefined;
}

/** `see` comes before the cluster has taken the event in, so that the earlier state is still there. */
export interface Watcher {
  see(event: RecordedEvent): void;
  end?(): void;
}

export class WatchedCluster {
  readonly run: RecordedRun;
  readonly lapses: Lapses;
  readonly servers: readonly WatchedServer[];
  readonly majority: number;
  /** The position and time of the current event. */
  at = 0;
  now = 0;
  private readonly cuts = new Set<number>();
  private readonly replies = new Map<RecordedCall, RecordedReply | undefined>();
  /** By RPC and answer, the latest change that such a reply has caused within its term. */
  private readonly handledAt = new Map<string, number>();

  constructor(run: RecordedRun, lapses: Lapses) {
    this.run = run;
    this.lapses = lapses;
    this.majority = Math.floor(run.servers / 2) + 1;
    this.servers = Array.from({ length: run.servers }, () => ({
      isUp: false,
      state: undefined,
      led: undefined,
      changedAt: undefined,
      committedAt: undefined,
    }));
  }

  follow(event: RecordedEvent): void {
    const server = this.servers[event.node]!;
    const leadIn = (term: number | undefined): void => {
      if (term !== undefined && term > (server.led?.term ?? -Infinity)) server.led = { term, at: this.at };
    };
    if (event.kind === 'start' || event.kind === 'crash')
      Object.assign(server, { isUp: event.kind === 'start', state: undefined, led: undefined });
    else if (event.kind === 'link')
      this.cuts[event.up ? 'delete' : 'add'](event.node * this.servers.length + event.to);
    else if (event.kind === 'send' && event.call.rpc === 'AppendEntries') leadIn(event.call.term);
    else if (event.kind === 'return') this.replies.set(event.call, event.reply);
    else if (event.kind === 'state') {
      const { cause } = event;
      if (cause?.from === event.node && cause.term === event.state.currentTerm)
        this.handledAt.set(`${cause.rpc} ${this.replies.get(cause)?.isYes}`, this.at);
      if (event.state.commitIndex !== event.before?.commitIndex) server.committedAt = this.at;
      server.state = event.state;
      server.changedAt = this.at;
      if (event.state.role === 'leader' && event.before?.role !== 'leader') leadIn(event.state.currentTerm);
    }
  }

  /** The code that reads this reply. A reply that changes nothing has no source, so an earlier one of its kind stands in. */
  readerOf(call: RecordedCall): Pick<Accusation, 'sourceAt' | 'isAboutReply'> {
    return {
      sourceAt: this.handledAt.get(`${call.rpc} ${this.replies.get(call)?.isYes}`) ?? call.sent,
      isAboutReply: true,
    };
  }

  /** NaN while it is unknown, so that no comparison holds. */
  termOf(node: number): number {
    return this.servers[node]!.state?.currentTerm ?? NaN;
  }

  leads(node: number): boolean {
    const { state, led } = this.servers[node]!;
    return led !== undefined && led.term === state?.currentTerm && (state.role ?? 'leader') === 'leader';
  }

  /** Both are up, and so is the link in the direction of a request. */
  reaches(from: number, to: number): boolean {
    const { servers } = this;
    return (
      from !== to && servers[from]!.isUp && servers[to]!.isUp && !this.cuts.has(from * servers.length + to)
    );
  }

  peersOf(node: number): readonly number[] {
    return [...this.servers.keys()].filter((peer) => this.reaches(node, peer));
  }

  logOf(node: number): ObservedLog {
    return new TreeLog(this.run.logs, this.servers[node]!.state?.log ?? EMPTY_LOG);
  }

  timeAt(at: number): number {
    return this.run.events[at]!.time;
  }
}

/** Whether the event can change which servers reach each other. */
export const changesNetwork = ({ kind }: RecordedEvent): boolean =>
  kind === 'link' || kind === 'start' || kind === 'crash';
