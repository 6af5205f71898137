/** Finds out whether a property check depends on more than the acting node, by recording what it reads. */
import type { Node } from '../../../../engine/world.ts';

/** What a property check has read besides the acting node. */
export interface Reads {
  others: boolean;
  messages: boolean;
}

/** A node wrapper that records any read other than of its id or kind. */
export class ReadRecordingNode {
  readonly id: string;
  readonly kind: string;
  private readonly node: Node;
  private readonly reads: Reads;

  constructor(node: Node, reads: Reads) {
    this.node = node;
    this.reads = reads;
    this.id = node.id;
    this.kind = node.kind;
  }

  private get seen(): Node {
    this.reads.others = true;
    return this.node;
  }

  get up(): boolean {
    return this.seen.up;
  }
  get state(): unknown {
    return this.seen.state;
  }
  get timers(): Node['timers'] {
    return this.seen.timers;
  }
  get sent(): readonly number[] {
    return this.seen.sent;
  }
  get heard(): Node['heard'] {
    return this.seen.heard;
  }
  get other(): Node['other'] {
    return this.seen.other;
  }
  get draws(): number {
    return this.seen.draws;
  }
}
