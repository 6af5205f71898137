/** The argument of `defineProtocol`. State and message types are inferred from the node kinds. */
import type { Action } from '../../engine/action.ts';
import type { KeyEventFinder, Commitment } from '../../engine/facts.ts';
import type { Breach, NodeStep } from '../../engine/lemma.ts';
import type { OnDemand } from '../../engine/on-demand.ts';
import type { QuorumRule } from '../../engine/quorum.ts';
import type { NodeDisplay, ViewModel } from '../../engine/view-model.ts';
import type { History, Property } from '../../engine/property.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Kind } from '../../engine/rule.ts';
import type { Body, Message, Node, NodeId, World } from '../../engine/world.ts';
import type { Finding } from './judging.ts';
import type { StateModel } from './states/model.ts';

type RequiredKey = 'id' | 'title' | 'cite' | 'properties' | 'scenarios';

/** The parts of a view model that replace the defaults. */
export interface OwnViewModel extends Partial<Omit<ViewModel, 'nodeDisplay'>> {
  /** Adds to or replaces the role, mark and epoch that follow from the node's declarations. */
  nodeDisplay?(node: Node, world: World): Partial<NodeDisplay>;
}

/** A definition without state and message types, as `buildProtocol` takes it. */
export type ProtocolSpec = Pick<Protocol, RequiredKey> &
  Partial<
    Omit<
      Protocol,
      | RequiredKey
      | 'kinds'
      | 'facts'
      | 'names'
      | 'stateModel'
      | 'viewModel'
      | 'onSwitchConsulted'
      | 'onRandomChoice'
      | 'weakeningLabels'
      | 'lessonScenery'
    >
  > & {
    readonly kinds: Readonly<Record<string, unknown>>;
    readonly viewModel?: OwnViewModel;
    readonly stateModel?: OnDemand<StateModel>;
    /** Recognizes a key event. Default: a change of leader, a decision, or a log that grows. */
    readonly keyEvent?: KeyEventFinder;
    /** Whether a message turns down a request. Default: none does. */
    readonly isRefusal?: (message: Message) => boolean;
    /** One sentence per state field. The listed fields are displayed, and lessons can make claims about them. */
    readonly fields?: Readonly<Record<string, string>>;
    /** Displays an object, set or map inside a state or message. */
    readonly formatObject?: (value: object) => string;
    /** Display names of fields, where they differ from the keys of `fields`. Claims accept both. */
    readonly fieldNames?: Readonly<Record<string, string>>;
  };

/** Node kinds by name. `Kind` is invariant in its parameters, so only `any` admits every kind. */
// oxlint-disable-next-line typescript/no-explicit-any
export type NodeKinds = Readonly<Record<string, Kind<any, any>>>;

/** A node of one of the kinds `K`. Testing `kind` narrows `state`. */
export type NodeOf<K extends NodeKinds> = {
  [Name in keyof K & string]: Node<ReturnType<K[Name]['initial']>> & { readonly kind: Name };
}[keyof K & string];

type BodyOf<One> = One extends Kind<infer _, infer B> ? B : Body;

/** The global state of a protocol with the kinds `K`. */
export interface WorldOf<K extends NodeKinds> extends Omit<World, 'nodes' | 'inFlight'> {
  readonly nodes: readonly NodeOf<K>[];
  readonly inFlight: readonly Message<BodyOf<K[keyof K]>>[];
}

/** A safety property of single states. */
export interface Invariant<W = World, H = unknown> extends Omit<
  Property<H>,
  'judge' | 'cite' | 'appliesWhen'
> {
  /** The states that it has something to say about. The model checker warns if a search never reached one. */
  readonly appliesWhen?: { readonly says: string; readonly test: (world: W, history: H) => boolean };
  /** Default: the protocol's citation. */
  readonly cite?: string;
  /** Describes the violation in this state, or returns undefined if the invariant holds. */
  readonly violation: (world: W, history: H) => string | Finding | undefined;
}

/** A step of a node of one of the kinds `K`. Testing `kind` narrows its states. */
export type StepOf<K extends NodeKinds> = {
  [Name in keyof K & string]: NodeStep<ReturnType<K[Name]['initial']>, BodyOf<K[keyof K]>> & {
    readonly kind: Name;
  };
}[keyof K & string];

/** What the proof of a user's protocol requires of each step. */
export interface OwnLemma<Step = NodeStep> {
  readonly name: string;
  readonly says: string;
  /** Default: the protocol's citation. */
  readonly cite?: string;
  /** Says why the step is wrong, or returns undefined if it is right. */
  readonly violation: (step: Step) => string | Breach | undefined;
}

interface TypedMembers<W extends World, H> {
  readonly quorum?: QuorumRule<W>;
  readonly commitment?: Commitment<W, NoInfer<H>>;
  readonly history?: History<H>;
  /** Omitting `appliesWhen` lets TypeScript infer the parameters of an invariant's. */
  readonly properties: Readonly<
    Record<string, Omit<Property<NoInfer<H>>, 'appliesWhen'> | Invariant<W, NoInfer<H>>>
  >;
  /** Conditions that some run should reach. The model checker warns about those it never saw. */
  readonly sometimes?: Readonly<
    Record<string, { readonly says: string; readonly test: (world: W, history: NoInfer<H>) => boolean }>
  >;
  /** The workload: the commands that random runs and the model checker may issue in this state. */
  readonly requests?: (world: W) => readonly Action[];
  /** The nodes that still await a result. */
  readonly waiting?: (world: W) => readonly NodeId[];
  /** Whether no progress is promised in this state. */
  readonly mayStall?: (world: W) => boolean;
  /** Whether these nodes suffice for progress in this state. */
  readonly isQuorum?: (world: W, nodes: readonly NodeId[]) => boolean;
  readonly adminCommands?: (world: W) => readonly Action[];
  /** The commands that a node's menu offers. */
  readonly commands?: (world: W, node: NodeId) => readonly string[];
  readonly mayCrash?: (world: W) => boolean;
  readonly faults?: (world: W) => readonly Action[];
}

/** A protocol with the node kinds `K` and the history variable `H`. */
export type ProtocolDefinition<K extends NodeKinds = NodeKinds, H = unknown> = Omit<
  ProtocolSpec,
  'kinds' | 'lemmas' | keyof TypedMembers<World, H>
> & {
  readonly kinds: K;
  readonly lemmas?: Readonly<Record<string, OwnLemma<StepOf<NoInfer<K>>>>>;
} & TypedMembers<WorldOf<NoInfer<K>>, H>;
