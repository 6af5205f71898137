/** Watches for threads that are stuck, with or without a lock. */
import { listInWords, plural, withVerb } from '../../../../../engine/words.ts';
import { durationInWords } from '../../describe.ts';
import { ENDED_WITH_LOCK, type StuckThread } from '../../format.ts';
import { type RecordedCall, type RecordedEvent, serverName } from '../../run.ts';
import type { WatchedCluster, Watcher } from './cluster.ts';

/** In ms. A recording that names no stuck thread still shows a server that has stopped answering. */
const LONGEST_HANDLER = 2000;

const doingInWords = ({ doing = 'is stuck', place }: StuckThread): string =>
  `${doing}${place === undefined ? '' : ` at ${place}`}`;

function threadInWords(thread: StuckThread, now: number): string {
  const { node, lock, time, until } = thread;
  const lasts = durationInWords((until ?? now) - time);
  const [id, name] = [serverName(node), thread.function ?? 'a function'];
  if (lock === undefined)
    return `In ${name}, ${id} ${doingInWords(thread)}, and ${until === undefined ? `has not returned after ${lasts}, when the test ends` : `returns only after ${lasts}`}.`;
  return `The thread that has taken ${id}’s lock ${lock} ${doingInWords(thread)}. The lock is ${until === undefined ? `still held after ${lasts}, when the test ends` : `released only after ${lasts}`}.`;
}

export class HangWatcher implements Watcher {
  private readonly cluster: WatchedCluster;
  private readonly stuck: { readonly at: number; readonly thread: StuckThread }[] = [];
  /** For each server, the requests that have arrived since its last reply. */
  private readonly unanswered: Map<RecordedCall, number>[];
  private readonly applied: number[] = [];

  constructor(cluster: WatchedCluster) {
    this.cluster = cluster;
    this.unanswered = cluster.servers.map(() => new Map<RecordedCall, number>());
  }

  see(event: RecordedEvent): void {
    const { at } = this.cluster;
    const unanswered = this.unanswered[event.node]!;
    if (event.kind === 'stuck') this.stuck.push({ at, thread: event.thread });
    else if (event.kind === 'apply') this.applied[event.node] = event.index;
    else if (event.kind === 'deliver' && event.call.rpc) unanswered.set(event.call, at);
    else if (event.kind === 'reply' || event.kind === 'start') unanswered.clear();
  }

  end(): void {
    for (const { at, thread } of this.stuck) this.reportThread(at, thread);
    this.reportUnanswered();
  }

  private reportThread(at: number, thread: StuckThread): void {
    const { lapses, now } = this.cluster;
    const { node, lock, until } = thread;
    const rule = lock === undefined ? 'handler-returns' : 'lock-is-released';
    if (until !== undefined)
      return lapses.add({ rule, at, until, accuse: () => ({ says: threadInWords(thread, now) }) });
    // The first request that is left waiting shows the hang.
    const waiting = [...this.unanswered[node]!].filter(([, arrival]) => arrival > at);
    const [call, arrival = at] = waiting[0] ?? [];
    const later =
      waiting.length > 1
        ? `, or the ${waiting.length > 2 ? plural(waiting.length - 1, 'request') : 'request'} after it`
        : '';
    const rest = this.stuck.flatMap((one) =>
      one.at !== at && one.thread.until === undefined ? [one.thread] : [],
    );
    const others = [...new Set(rest.map((one) => one.node))].filter((other) => other !== node).sort();
    const places = [
      ...new Set(rest.flatMap((one) => (one.node === node ? [] : (one.place ?? one.source ?? [])))),
    ];
    const second = rest.find((one) => one.node === node && one.lock !== undefined);
    const says = [
      call && `${serverName(node)} never answers ${serverName(call.from)}’s ${call.name}${later}.`,
      threadInWords(thread, now),
      second &&
        `Another thread has taken ${second.lock}${second.source ? ` at ${second.source}` : ''}, and ${doingInWords(second)}.`,
      others.length > 0 &&
        `${withVerb(others.map(serverName), 'gets', 'get')} stuck too${places.length > 0 ? `, at ${listInWords(places)}` : ''}.`,
    ];
    // Of those that last to the end, the first is named, unless a later one is certain.
    lapses.add({
      rule,
      at: arrival,
      until: Infinity,
      isCertain: thread.doing === ENDED_WITH_LOCK,
      related: [at],
      accuse: () => ({
        says: says.filter(Boolean).join(' '),
        others,
        sourceAt: at,
        ...this.stuckIndex(node),
      }),
    });
  }

  private reportUnanswered(): void {
    const { lapses, now } = this.cluster;
    this.unanswered.forEach((calls, node) => {
      const [call, at] = calls.entries().next().value ?? [];
      if (
        !call ||
        now - this.cluster.timeAt(at!) < LONGEST_HANDLER ||
        this.stuck.some(({ thread }) => thread.node === node)
      )
        return;
      const lasts = durationInWords(now - this.cluster.timeAt(at!));
      lapses.add({
        rule: 'handler-returns',
        at: at!,
        until: this.cluster.servers[node]!.isUp ? now : this.cluster.timeAt(at!),
        accuse: () => ({
          says: `${serverName(node)} receives ${call.name} from ${serverName(call.from)}, and answers neither that nor any other request in the remaining ${lasts}.`,
          sourceAt: this.cluster.servers[node]!.changedAt,
          ...this.stuckIndex(node),
        }),
      });
    });
  }

  /** The first entry that the server holds and has not applied. */
  private stuckIndex(node: number): { readonly index?: number } {
    const { length } = this.cluster.logOf(node);
    return length === 0 ? {} : { index: Math.min(length, (this.applied[node] ?? 0) + 1) };
  }
}
