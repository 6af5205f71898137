/** Finds the steps in which a server cuts off the front of its own list. They show where a compacted log starts. */
import type { OwnFields } from '../format.ts';
import type { RecordedEntry } from '../log-tree.ts';
import type { OwnEvent, OwnRequest } from '../reading/reader.ts';
import { isSameEntry } from './compaction.ts';
import { type FieldMapping, FIRST_ELEMENT } from './names.ts';
import { entryIn, numberIn, type OwnServer } from './own-server.ts';

/** The value of each name that may hold the offset. */
export type Offsets = readonly (number | undefined)[];

export interface LogCut {
  readonly removed: number;
  readonly before: Offsets;
  readonly after: Offsets;
  readonly commitIndex: number | undefined;
}

/** A server at the end of an atomic change. */
interface Settled {
  readonly length: number;
  readonly ends: readonly (OwnFields | undefined)[];
  readonly offsets: Offsets;
  readonly commitIndex: number | undefined;
}

interface Watched {
  settled?: Settled;
  /** Requests that may change its log, and that it has not answered. */
  handlers: number;
  /** A snapshot from the leader can replace its list at any later time. */
  mayInstall: boolean;
}

const MOST_CUTS = 500;

export class CutFinder {
  readonly cuts: LogCut[] = [];
  /** Some log has been compacted, perhaps in a step that shows nothing else. */
  isCompacted = false;
  private readonly mapping: FieldMapping;
  private readonly names: readonly string[];
  private readonly watched = new WeakMap<OwnServer, Watched>();
  private initialCommit: number | undefined;

  constructor(mapping: FieldMapping, names: readonly string[]) {
    this.mapping = mapping;
    this.names = names;
  }

  /** `server` is the one at which the event happens, after the event. */
  read(event: OwnEvent, server: OwnServer): void {
    const { mapping } = this;
    const watched = this.watched.get(server) ?? { handlers: 0, mayInstall: false };
    this.watched.set(server, watched);
    if (event.kind === 'state')
      return this.settle(server, watched, event.request?.to === event.node ? event.request : undefined);
    const { type } = event.request!;
    if (type === mapping.RequestVote.name) return;
    watched.handlers += event.kind === 'deliver' ? 1 : -1;
    watched.mayInstall ||= type !== mapping.AppendEntries.name && !/vote|heartbeat/i.test(type);
    this.isCompacted ||= type === mapping.InstallSnapshot.name;
  }

  private settle(server: OwnServer, watched: Watched, request: OwnRequest | undefined): void {
    const { mapping, names } = this;
    const { log } = server;
    const was = watched.settled;
    const is = (watched.settled = {
      length: log.length,
      ends: [log[0], log[1], log.at(-1)],
      offsets: names.map((name) => server.offset(name)),
      commitIndex: numberIn(server.fields, mapping.commitIndex),
    });
    this.initialCommit ??= is.commitIndex;
    // The first element of an empty list has no index, and gets one with the first entry.
    const hasMoved = (i: number): boolean =>
      is.offsets[i] !== was!.offsets[i] &&
      is.offsets[i] !== undefined &&
      (was!.offsets[i] !== undefined || !names[i]!.startsWith(FIRST_ELEMENT));
    if (!was || (is.length >= was.length && !names.some((_, i) => hasMoved(i)))) return;
    if (
      is.commitIndex === this.initialCommit &&
      was.commitIndex === this.initialCommit &&
      is.commitIndex !== undefined
    )
      return;

    const entry = (fields: OwnFields | undefined): RecordedEntry | undefined =>
      fields && entryIn(fields, mapping);
    const keeps = (end: number): boolean => isSameEntry(entry(was.ends[end]), entry(is.ends[end]));
    const isNamedMove = hasMoved(names.indexOf(mapping.lastIncludedIndex.name!));
    const isFrontGone = was.length > 0 && (!keeps(0) || (was.length > 1 && !keeps(1)));
    const hasOffsetMoved = isNamedMove || (isFrontGone && names.some((_, i) => hasMoved(i)));
    this.isCompacted ||= hasOffsetMoved;
    if (request || watched.mayInstall || (!hasOffsetMoved && (watched.handlers > 0 || !isFrontGone))) return;
    // All but a placeholder must be the end of the old list. Dropping the list's end instead is no compaction.
    const isTail = is.length > 1 ? keeps(2) : hasOffsetMoved || was.length > 2 || is.length === 0 || keeps(2);
    if (!isTail || is.length > was.length) return;
    this.isCompacted = true;
    if (this.cuts.length < MOST_CUTS)
      this.cuts.push({
        removed: was.length - is.length,
        before: was.offsets,
        after: is.offsets,
        commitIndex:
          is.commitIndex === undefined ? undefined : Math.max(is.commitIndex, was.commitIndex ?? 0),
      });
  }
}
