/** The actions that change the global state. A run is a setup and a list of actions chosen by a driver. */
import type { Message, NodeId } from './world.ts';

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

export type ActionOf<Kind extends Action['kind']> = Extract<Action, { readonly kind: Kind }>;

export interface ActionTraits {
  /**
   * A `step` is a part of the protocol's own work. A `setting` changes the conditions for the whole cluster, and a `control`
   * arranges the simulation.
   */
  readonly role: 'step' | 'fault' | 'lie' | 'repair' | 'setting' | 'control';
  /** It often comes with others of its kind, so a run does not start to play after it. */
  readonly prepares?: true;
  /** It is no key event by itself. */
  readonly isMinor?: true;
  /** It has no immediate visible effect. */
  readonly isUnseen?: true;
  /** It only stops something, so that nothing happens by it. */
  readonly onlyStops?: true;
  /** It moves the deadlines of timers without restarting them. */
  readonly shiftsTimers?: true;
  /** It changes how long things take. */
  readonly changesTiming?: true;
}

const TRAITS = {
  deliver: { role: 'step', isMinor: true },
  lose: { role: 'step', isMinor: true },
  drop: { role: 'fault', prepares: true },
  duplicate: { role: 'fault', prepares: true, isMinor: true },
  delay: { role: 'fault', prepares: true, isMinor: true, isUnseen: true },
  fire: { role: 'step' },
  command: { role: 'step' },
  crash: { role: 'fault', onlyStops: true },
  restart: { role: 'repair' },
  pause: { role: 'fault', onlyStops: true, shiftsTimers: true },
  resume: { role: 'repair', shiftsTimers: true },
  clock: { role: 'fault', shiftsTimers: true, changesTiming: true },
  disk: { role: 'fault', prepares: true },
  slow: { role: 'fault', changesTiming: true },
  cut: { role: 'fault', onlyStops: true },
  heal: { role: 'repair' },
  switch: { role: 'setting', isUnseen: true },
  hold: { role: 'setting', isMinor: true, isUnseen: true, onlyStops: true, shiftsTimers: true },
  network: { role: 'setting', isMinor: true, isUnseen: true, changesTiming: true },
  turn: { role: 'lie', prepares: true },
  tamper: { role: 'lie', prepares: true },
  forge: { role: 'lie', prepares: true },
  again: { role: 'control', prepares: true },
  given: { role: 'control', prepares: true },
  wait: { role: 'control', isMinor: true, isUnseen: true },
} as const satisfies Record<Action['kind'], ActionTraits>;

/** The kinds with this role, for a table that has a row for each of them. */
export type KindWithRole<Role extends ActionTraits['role']> = {
  [Kind in Action['kind']]: (typeof TRAITS)[Kind]['role'] extends Role ? Kind : never;
}[Action['kind']];

export const traitsOf = ({ kind }: Pick<Action, 'kind'>): ActionTraits => TRAITS[kind];

export const hasRole = <Role extends ActionTraits['role']>(
  action: Action,
  ...roles: readonly Role[]
): action is ActionOf<KindWithRole<Role>> => (roles as readonly string[]).includes(TRAITS[action.kind].role);

/** A one-way link. */
export type Link = readonly [from: NodeId, to: NodeId];

/** What becomes of a message in flight if nobody interferes. */
export const arrivalOrLoss = ({ id, lost }: Pick<Message, 'id' | 'lost'>): Action => ({
  kind: lost === '' ? 'deliver' : 'lose',
  message: id,
});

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
