/** Translates the states of one test's servers into the terms of Figure 2. */
import { type OwnFields, RECORDING_LIMITS } from '../format.ts';
import { EMPTY_LOG, RecordedLogs } from '../log-tree.ts';
import { tooLarge } from '../reading/lines.ts';
import { tooManyEntries } from '../reading/reader.ts';
import { type RecordedState, serverName } from '../run.ts';
import type { RaftDialect } from './dialect.ts';
import { FIRST_ELEMENT } from './names.ts';
import { entryIn, numberIn, OwnServer, valueIn } from './own-server.ts';

interface Followed {
  readonly own: OwnServer;
  /** The index of the first element of its list. */
  first: number | undefined;
  state: RecordedState | undefined;
  /** The log at the end of its last atomic change, which may have been before a crash. */
  settledLog: number;
}

export class StateTranslator {
  readonly logs = new RecordedLogs();
  private readonly dialect: RaftDialect;
  private readonly size: number;
  private readonly servers: Followed[] = [];
  /** What the snapshot at each index replaces. Beyond `committed`, the first server to have one made it from its own log. */
  private readonly snapshots = new Map([[0, EMPTY_LOG]]);
  /** The longest log that a server has marked as committed. */
  private committed = EMPTY_LOG;
  private entries = 0;

  constructor(dialect: RaftDialect, size: number) {
    this.dialect = dialect;
    this.size = size;
  }

  /** Returns whether it is a restart. */
  start(node: number): boolean {
    const old = this.servers[node];
    this.servers[node] = {
      own: new OwnServer(),
      first: undefined,
      state: undefined,
      settledLog: old?.settledLog ?? EMPTY_LOG,
    };
    return old !== undefined;
  }

  /** A save can come in the middle of a change, when the list and its offset need not agree. */
  update(node: number, set: OwnFields, line: number, isSettled: boolean): RecordedState {
    const { mapping, shift, leaderRole, candidateRole } = this.dialect;
    const server = this.servers[node]!;
    const { log, lastIncludedIndex } = this.logOf(server, server.own.update(set, mapping, line));
    const { fields } = server.own;
    const commitIndex = numberIn(fields, mapping.commitIndex, shift.commitIndex);
    if (isSettled && log !== undefined) {
      server.settledLog = log;
      if (commitIndex! > this.logs.lengthOf(this.committed) && commitIndex! <= this.logs.lengthOf(log))
        this.committed = this.logs.prefix(log, commitIndex!);
    }
    const vote = valueIn(fields, mapping.votedFor);
    const role = valueIn(fields, mapping.role);
    const match = valueIn(set, mapping.matchIndex) as OwnFields | null | undefined;
    return (server.state = {
      currentTerm: numberIn(fields, mapping.currentTerm),
      votedFor:
        vote === undefined
          ? vote
          : typeof vote === 'number' && vote >= 0 && vote < this.size
            ? serverName(vote)
            : null,
      role:
        role === undefined
          ? role
          : role === leaderRole
            ? 'leader'
            : role === candidateRole
              ? 'candidate'
              : 'follower',
      log,
      lastIncludedIndex,
      commitIndex,
      matchIndex:
        match === undefined
          ? server.state?.matchIndex
          : Array.from(
              { length: this.size },
              (_, peer) => numberIn(match ?? {}, { name: `${peer}` }, Math.min(0, shift.index)) ?? 0,
            ),
    });
  }

  private logOf(server: Followed, kept: number): Pick<RecordedState, 'log' | 'lastIncludedIndex'> {
    const { mapping, offset, first: uncompacted } = this.dialect;
    const { logs } = this;
    const { own, state } = server;
    const value = own.offset(offset?.name);
    // An empty list has no first element to hold the offset. A field may be null until the first snapshot.
    const isUnplaced =
      offset?.name.startsWith(FIRST_ELEMENT) && value === undefined && server.settledLog !== EMPTY_LOG;
    if (valueIn(own.fields, mapping.log) === undefined || isUnplaced)
      return { log: undefined, lastIncludedIndex: 0 };
    const isCompacted =
      offset && value !== undefined && value !== offset.initial && value + offset.plus > uncompacted;
    const first = isCompacted ? value + offset.plus : uncompacted;
    const placeholders = Number(isCompacted ? this.dialect.keepsPlaceholder : first === 0);
    const lastIncludedIndex = first - 1 + placeholders;
    const unchanged = first === server.first && kept > placeholders ? state?.log : undefined;
    server.first = first;
    let log =
      unchanged === undefined
        ? this.snapshotAt(lastIncludedIndex, this.committed, server.settledLog, state?.log)
        : logs.prefix(unchanged, first - 1 + kept);
    if (log === undefined) return { log, lastIncludedIndex };
    const added = own.log.slice(unchanged === undefined ? placeholders : kept);
    if ((this.entries += added.length) > RECORDING_LIMITS.entries) throw tooManyEntries();
    if (logs.nodes.length > RECORDING_LIMITS.lines) throw tooLarge('a million different entries in one test');
    for (const entry of added) log = logs.append(log, entryIn(entry, mapping));
    return { log, lastIncludedIndex };
  }

  private snapshotAt(index: number, ...held: readonly (number | undefined)[]): number | undefined {
    const { logs, snapshots } = this;
    const source = held.find((log) => log !== undefined && logs.lengthOf(log) >= index);
    if (!snapshots.has(index) && source !== undefined) snapshots.set(index, logs.prefix(source, index));
    return snapshots.get(index);
  }
}
