/** View model of the signal panel. */
import type { NodeId } from '../world.ts';

/** An analog signal that each node reads with its own threshold. */
export interface Signal {
  /** From left to right; a sample still to come has no bits. */
  readonly samples: readonly {
    readonly label: string;
    /** In [0, 1]. */
    readonly level: number;
    readonly bits: readonly { readonly node: NodeId; readonly bit: string }[];
  }[];
  /** The lowest level that each node reads as 1. */
  readonly thresholds: readonly { readonly node: NodeId; readonly level: number }[];
  /** Each node's readings so far. Nodes that agree share a group, numbered from 1; 0 means voted out. */
  readonly states: readonly { readonly node: NodeId; readonly text: string; readonly group: number }[];
  /** The group sizes: `3-1`. */
  readonly split: string;
  readonly says: string;
}
