/** The states and disks that each server goes through, so that a handler can be judged by all that it may have seen. */
import type { RecordedCall, RecordedChange, RecordedEvent, RecordedRun, RecordedState } from '../run.ts';

/** A handler that outlasts more changes than this is not judged by them, which keeps the time linear. */
const LONGEST_HANDLER = 200;

/** One server from a start to a crash. */
export class ServerLife {
  /** All of them, including those that are still to come. */
  readonly changes: RecordedChange[] = [];
  /** The positions of its latest change and save, and of the crash before this life. */
  changedAt: number | undefined;
  savedAt: number | undefined;
  crashedAt: number | undefined;
  /** The positions of its latest change of commitIndex, and of the last reply of its whole life. */
  committedAt: number | undefined;
  lastReplyAt: number | undefined;
  /** It neither crashes nor is cut off by the end of an unfinished recording. */
  isWhole = true;
  previous: ServerLife | undefined;
  private current = -1;
  private at = 0;
  /** Undefined where it is not known what was saved. */
  private readonly disks: (RecordedState | undefined)[] = [undefined];
  private readonly handlers = new Map<RecordedCall, { readonly change: number; readonly disk: number }>();

  get state(): RecordedState | undefined {
    return this.changes[this.current]?.state;
  }

  get disk(): RecordedState | undefined {
    return this.disks.at(-1);
  }

  /** A change is recorded when it ends, so what it sends can come before it. */
  get next(): RecordedChange | undefined {
    return this.changes[this.current + 1];
  }

  /** The requests whose handlers are running. */
  readonly open = new Set<RecordedCall>();

  follow(event: RecordedEvent, at: number, seesSaves: boolean): void {
    this.at = at;
    if (event.kind === 'deliver') this.open.add(event.call);
    else if (event.kind === 'reply') this.open.delete(event.call);
    if (event.kind === 'state') {
      this.changedAt = at;
      if (event.before && event.before.commitIndex !== event.state.commitIndex) this.committedAt = at;
      // The first state shows the disk, also for a handler that has already begun.
      if (++this.current === 0 && seesSaves) this.disks[this.disks.length - 1] = event.state;
    } else if (event.kind === 'save') {
      this.savedAt = at;
      this.disks.push(
        this.state?.log !== undefined && event.state?.log === undefined ? undefined : event.state,
      );
    } else if (event.kind === 'deliver' && !this.handlers.has(event.call))
      this.handlers.set(event.call, { change: this.current, disk: this.disks.length - 1 });
  }

  /** The states in which the handler may have decided, its own first. Empty if they are not all known. */
  statesDuring(call: RecordedCall): readonly RecordedState[] {
    const { change } = this.handlers.get(call)!;
    if (change < 0 || this.current - change > LONGEST_HANDLER) return [];
    const changes = this.changes
      .slice(change, this.current + 1)
      .sort((a, b) => Number(a.cause === call) - Number(b.cause === call))
      .reverse();
    // The recording may stop between a reply and the end of the change that it follows from.
    if (
      !this.next &&
      !this.isWhole &&
      this.at === this.lastReplyAt &&
      (this.savedAt! > this.changedAt! || this.current === change || (changes[0]!.cause ?? call) !== call)
    )
      return [];
    if (this.next && (this.next.cause ?? call) === call) changes.push(this.next);
    return changes.map(({ state }) => state);
  }

  disksDuring(call: RecordedCall): readonly (RecordedState | undefined)[] {
    const { disk } = this.handlers.get(call)!;
    return this.disks.length - disk > LONGEST_HANDLER ? [undefined] : this.disks.slice(disk).reverse();
  }
}

/** The life that begins at each position. */
export function livesOf({ events, outcome, panic }: RecordedRun): ReadonlyMap<number, ServerLife> {
  const lives = new Map<number, ServerLife>();
  const latest: ServerLife[] = [];
  const crashes: number[] = [];
  events.forEach((event, at) => {
    const { node } = event;
    if (event.kind === 'start')
      lives.set(
        at,
        (latest[node] = Object.assign(new ServerLife(), {
          crashedAt: crashes[node],
          previous: latest[node],
          isWhole: outcome !== 'unfinished' && !panic,
        })),
      );
    else if (event.kind === 'crash') {
      crashes[node] = at;
      latest[node]!.isWhole = false;
    } else if (event.kind === 'reply') latest[node]!.lastReplyAt = at;
    else if (event.kind === 'state') latest[node]!.changes.push(event);
  });
  return lives;
}
