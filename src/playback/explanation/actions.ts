/** What explanations know of each kind of action: what to call it, whether it can be blamed, and what ends it. */
import type { Action, ActionOf } from '../../engine/action.ts';
import { clockRateOf, isPaused } from '../../engine/node-faults.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { teachingOf } from '../../engine/teaching.ts';
import { isCut, type Message, type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';

interface Blame {
  /** `s` makes a noun plural if there are several nodes. */
  readonly cause: (nodes: string, s: string, protocol: Protocol) => string;
  /** What the protocol assumes instead. Absent where that is its bound on the number of faults. */
  readonly assumption?: (protocol: Protocol) => string | undefined;
}

const equalClocks = ({ inRounds }: Protocol): string =>
  `${inRounds ? 'Synchronous rounds assume' : 'A lease assumes'} that all clocks run at about the same rate.`;

const BLAME = {
  lie: {
    cause: (nodes, s, protocol) =>
      teachingOf(protocol).hasTraitors ? `the traitor${s} ${nodes}` : `the Byzantine behavior of ${nodes}`,
  },
  tamper: {
    cause: (nodes) => `the tampering with messages of ${nodes}`,
    assumption: () => 'The protocol assumes that the network does not alter messages.',
  },
  crash: { cause: (nodes, s) => `the crash${s && 'es'} of ${nodes}` },
  disk: {
    cause: (nodes) => `the missing fsync at ${nodes}`,
    assumption: () => 'The protocol assumes that whatever a node has acknowledged survives a crash.',
  },
  clock: { cause: (nodes, s) => `the drifting clock${s} of ${nodes}`, assumption: equalClocks },
  pause: { cause: (nodes) => `the pause of ${nodes}`, assumption: equalClocks },
  fire: { cause: (nodes, s) => `the early timeout${s} of ${nodes}`, assumption: equalClocks },
  loss: { cause: () => 'message loss', assumption: (protocol) => teachingOf(protocol).assumes },
  delay: {
    cause: () => 'message delay',
    assumption: () => 'The algorithm assumes that every message arrives within its round.',
  },
} satisfies Record<string, Blame>;

/** The faults that can be blamed for a violation. */
export type FaultKind = keyof typeof BLAME;

export const blameOf = (kind: FaultKind): Blame => BLAME[kind];

export interface NamedDeparture {
  readonly kind: FaultKind | 'weakening';
  /** The node, switch or option. Empty for a fault of the network. */
  readonly id: string;
}

interface DepartureContext {
  readonly before: World;
  readonly message: Message | undefined;
  readonly inRounds: boolean;
  /** Whether the protocol relies on clocks. */
  readonly isTimed: boolean;
  /** The departures that a lost and a late message are in this protocol. */
  readonly loss: NamedDeparture | false;
  readonly delay: NamedDeparture | false;
  /** Whether the user also did this, with no event in between. */
  readonly also: (kind: 'fire' | 'crash', node: NodeId) => boolean;
}

interface ExplainedAction<A> {
  /** Default: `your change`. */
  noun?(action: A, after: World): string | false;
  /** How it departs from what the protocol's proof assumes. */
  departure?(action: A, context: DepartureContext): NamedDeparture | false;
  /** Whether it is a fault that is still in effect, and so worth repeating in a new run. */
  lasts?(action: A, world: World): boolean;
  /** The action that ends this fault at a node, if the node has it and it can stall a run. */
  remedyAt?(node: Node): Action | false;
}

const always = (): boolean => true;

const ofNode = ({ node, kind }: ActionOf<'crash' | 'restart' | 'pause'>): string => `${node}’s ${kind}`;

const EXPLAINED: { readonly [Kind in Action['kind']]: ExplainedAction<ActionOf<Kind>> } = {
  deliver: {},
  lose: {},
  drop: {
    noun: () => 'the loss',
    departure(_, { before, message, inRounds, also, loss }) {
      const { from: id } = message!;
      // A node that crashes in the middle of a broadcast reaches only some of the others.
      return inRounds && (!nodeOf(before, id).up || also('crash', id)) ? { kind: 'crash', id } : loss;
    },
  },
  duplicate: { noun: () => 'the duplicate' },
  delay: { noun: () => 'the delay', departure: (_, { delay }) => delay },
  fire: {
    noun: () => 'the early timeout',
    departure({ node, timer }, { before, inRounds, isTimed, also }) {
      // A script ends a round at all nodes together.
      const isInStep = inRounds && before.nodes.every(({ id, timers }) => !timers[timer] || also('fire', id));
      return isTimed && !isInStep && { kind: 'fire', id: node };
    },
  },
  command: { noun: () => 'the command' },
  crash: {
    noun: ofNode,
    departure: ({ node }, { inRounds }) => inRounds && { kind: 'crash', id: node },
    lasts: ({ node }, world) => !nodeOf(world, node).up,
    remedyAt: ({ id, up }) => !up && { kind: 'restart', node: id },
  },
  restart: { noun: ofNode },
  pause: {
    noun: ofNode,
    departure: ({ node }, { isTimed }) => isTimed && { kind: 'pause', id: node },
    lasts: ({ node }, world) => isPaused(nodeOf(world, node)),
    remedyAt: (node) => isPaused(node) && { kind: 'resume', node: node.id },
  },
  resume: { noun: ({ node }) => `resuming ${node}` },
  clock: {
    departure: ({ node }, { isTimed }) => isTimed && { kind: 'clock', id: node },
    lasts: always,
    remedyAt: (node) => clockRateOf(node) !== 1 && { kind: 'clock', node: node.id, rate: 1 },
  },
  disk: { departure: ({ node, syncs }) => !syncs && { kind: 'disk', id: node } },
  slow: { noun: ({ by }) => by !== 0 && 'the slow link', departure: (_, { delay }) => delay, lasts: always },
  cut: {
    noun: () => 'the cut',
    departure: (_, { loss }) => loss,
    lasts: ({ links }, world) => links.every((link) => isCut(world, ...link)),
  },
  heal: { noun: (_, { cuts, network }) => !cuts.some(Boolean) && !network.slow && 'healing the network' },
  switch: { departure: ({ rule, on }) => !on && { kind: 'weakening', id: rule }, lasts: always },
  hold: {},
  network: {
    departure: (action, { before, loss, delay }) =>
      action.loss ? loss : (action.latencyMax ?? 0) > before.network.latencyMax && delay,
    lasts: always,
  },
  turn: { departure: ({ node }) => ({ kind: 'lie', id: node }), lasts: always },
  tamper: {
    departure: (_, { before, message }) => ({
      kind: message!.from in before.byzantine ? 'lie' : 'tamper',
      id: message!.from,
    }),
  },
  forge: { departure: ({ node }) => ({ kind: 'lie', id: node }) },
  again: {},
  given: {},
  wait: {},
};

export const explained = ({ kind }: Action): ExplainedAction<Action> => EXPLAINED[kind];

export const remediesAt = (node: Node): readonly Action[] =>
  Object.values(EXPLAINED).flatMap((row) => row.remedyAt?.(node) || []);

/** `S1’s crash`, `resuming S2`, `your changes`. */
export function actionsInWords(actions: readonly Moment[]): string {
  const { action, world } = actions[0]!;
  return actions.length > 1 ? 'your changes' : explained(action!).noun?.(action!, world) || 'your change';
}
