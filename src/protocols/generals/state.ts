/** The state and messages of OM(m). */
import type { NodeId } from '../../engine/world.ts';
import type { Path } from './paths.ts';
import type { Tree } from './tree.ts';

export interface RoundState {
  /** The current round; 0 before the first. */
  readonly round: number;
  /** It missed rounds while crashed and takes no further part. */
  readonly hasMissedRounds?: true;
  /** A lieutenant that takes no part in this run, as every general knows. */
  readonly leftOut?: NodeId;
}

export interface CommanderState extends RoundState {
  /** What it sends if it is loyal. */
  readonly order: string;
}

export interface LieutenantState extends RoundState {
  /** The received values, by path. */
  readonly tree: Tree;
  /** Each path's majority value; empty until the last round ends. */
  readonly resolved: Readonly<Record<Path, string>>;
  /** The votes behind its decision, in node order. Its own vote is its direct order. */
  readonly votes: readonly { readonly who: NodeId; readonly word: string }[];
  readonly decision: string | null;
}

/** An order or a relay of one. */
export interface Order {
  readonly type: 'Order';
  /** Ends with the sender. */
  readonly path: Path;
  readonly value: string;
}
