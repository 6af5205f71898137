/**
 * All logs of a run as one tree, in which a log is the path from the root to its last entry. Equal prefixes are the
 * same node, so memory grows only with the distinct entries, however often logs are cut and copied.
 */
import type { ObservedLog } from '../../../protocols/raft/lemmas/observation.ts';

export interface RecordedEntry {
  readonly term: number;
  readonly command: string;
}

/** `parent` and `jump` are positions in the tree's list. Jumps have skew-binary lengths, so any ancestor is O(log n) away. */
export interface LogNode extends RecordedEntry {
  readonly index: number;
  readonly parent: number;
  readonly jump: number;
}

export const EMPTY_LOG = 0;

export class RecordedLogs {
  readonly nodes: LogNode[];
  private readonly children = new Map<string, number>();

  constructor(nodes: LogNode[] = [{ term: 0, command: '', index: 0, parent: 0, jump: 0 }]) {
    this.nodes = nodes;
  }

  append(log: number, { term, command }: RecordedEntry): number {
    const { nodes, children } = this;
    const key = `${log} ${term} ${command}`;
    const known = children.get(key);
    if (known !== undefined) return known;
    const { index, jump } = nodes[log]!;
    const far = nodes[jump]!;
    const isEven = index - far.index === far.index - nodes[far.jump]!.index;
    children.set(key, nodes.length);
    return nodes.push({ term, command, index: index + 1, parent: log, jump: isEven ? far.jump : log }) - 1;
  }

  lengthOf(log: number): number {
    return this.nodes[log]!.index;
  }

  /** The first `length` entries of the log, or all if it is shorter. */
  prefix(log: number, length: number): number {
    if (length <= 0) return EMPTY_LOG;
    for (let node = this.nodes[log]!; node.index > length; node = this.nodes[log]!)
      log = this.lengthOf(node.jump) >= length ? node.jump : node.parent;
    return log;
  }

  entryAt(log: number, index: number): RecordedEntry | undefined {
    return index > 0 && index <= this.lengthOf(log) ? this.nodes[this.prefix(log, index)] : undefined;
  }
}

/** A log as the lemmas read it. It includes the entries that a snapshot has replaced. */
export class TreeLog implements ObservedLog {
  readonly base = 0;
  readonly folded = undefined;
  readonly length: number;
  private readonly tree: RecordedLogs;
  private readonly log: number;

  constructor(tree: RecordedLogs, log: number) {
    this.tree = tree;
    this.log = log;
    this.length = tree.lengthOf(log);
  }

  at(index: number): RecordedEntry | undefined {
    return this.tree.entryAt(this.log, index);
  }

  printAt(index: number): number {
    return this.tree.prefix(this.log, index);
  }
}
