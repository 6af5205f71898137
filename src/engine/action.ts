/** The actions that change the global state. A run is a setup and a list of actions chosen by a driver. */
import type { NodeId } from './world.ts';

/** Messages are named by `Message.id`; times and delays are virtual ms. */
export type Action =
  /** Delivers a message to its receiver. */
  | { readonly kind: 'deliver'; readonly message: number }
  /** Removes a message that the network had marked as lost. */
  | { readonly kind: 'lose'; readonly message: number }
  /** Drops a message on purpose. */
  | { readonly kind: 'drop'; readonly message: number }
  /** Adds a copy of a message in flight. */
  | { readonly kind: 'duplicate'; readonly message: number }
  /** A message takes `by` ms longer. */
  | { readonly kind: 'delay'; readonly message: number; readonly by: number }
  /** Fires a running timer, even if it is not yet due. */
  | { readonly kind: 'fire'; readonly node: NodeId; readonly timer: string }
  /** Gives a node an external command, such as a client request. The protocol defines the syntax. */
  | { readonly kind: 'command'; readonly node: NodeId; readonly command: string; readonly to?: NodeId }
  | { readonly kind: 'crash'; readonly node: NodeId }
  | { readonly kind: 'restart'; readonly node: NodeId }
  /** Stops a node and its timers, as a long garbage collection does. Messages to it wait. */
  | { readonly kind: 'pause'; readonly node: NodeId }
  | { readonly kind: 'resume'; readonly node: NodeId }
  /** A node's clock runs `rate` times as fast as the real time. */
  | { readonly kind: 'clock'; readonly node: NodeId; readonly rate: number }
  /** Flushes a node's writes. Unless it `syncs`, later ones do not reach the disk, and a crash loses them. */
  | { readonly kind: 'disk'; readonly node: NodeId; readonly syncs: boolean }
  /** Messages that are sent on these one-way links take `by` ms longer than on the others. */
  | { readonly kind: 'slow'; readonly links: readonly Link[]; readonly by: number }
  /** Blocks these one-way links. A message that is past the middle of its link still arrives, unless the cut `stopsAll`. */
  | { readonly kind: 'cut'; readonly links: readonly Link[]; readonly stopsAll?: true }
  /** Restores these links, or all links if none are given, whether they are cut or slow. */
  | { readonly kind: 'heal'; readonly links?: readonly Link[] }
  /** A rule switch is turned off or on again, at one node or else at all. */
  | { readonly kind: 'switch'; readonly rule: string; readonly on: boolean; readonly node?: NodeId }
  /** Pauses or resumes all timers. */
  | { readonly kind: 'hold'; readonly held: boolean }
  /** Changes the given network settings. */
  | {
      readonly kind: 'network';
      readonly latencyMin?: number;
      readonly latencyMax?: number;
      readonly loss?: number;
      readonly duplication?: number;
    }
  /** Makes a node Byzantine with the strategy `way`. An empty strategy makes it correct again. */
  | { readonly kind: 'turn'; readonly node: NodeId; readonly way: string }
  /** Rewrites a message in flight. */
  | { readonly kind: 'tamper'; readonly message: number; readonly text: string }
  /** Sends a message constructed by a Byzantine node. */
  | { readonly kind: 'forge'; readonly node: NodeId; readonly to: NodeId; readonly text: string }
  /** Resets all nodes, messages and links. Rule switches, Byzantine strategies and the time are kept. */
  | { readonly kind: 'again' }
  /** Sets a node's state from a lesson's `given` text, which the protocol validates. */
  | { readonly kind: 'given'; readonly node: NodeId; readonly text: string }
  /** Advances the clock to `until`. */
  | { readonly kind: 'wait'; readonly until: number };

/** A one-way link. */
export type Link = readonly [from: NodeId, to: NodeId];

/** An action as it is taken by hand. Messages then wait instead of traveling, so none has got past a cut. */
export const byHand = (action: Action): Action =>
  action.kind === 'cut' ? { ...action, stopsAll: true } : action;

/** Both directions of every link between two groups: what a partition cuts. */
export function linksBetween(left: readonly NodeId[], right: readonly NodeId[]): readonly Link[] {
  return left.flatMap((a) =>
    right.flatMap((b): Link[] => [
      [a, b],
      [b, a],
    ]),
  );
}

/** The links that separate several groups from each other, both ways. */
export function partitionLinks(groups: readonly (readonly NodeId[])[]): readonly Link[] {
  return groups.flatMap((group, i) => groups.slice(i + 1).flatMap((other) => linksBetween(group, other)));
}
