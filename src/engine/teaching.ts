/** What a teaching assistant knows about a protocol beyond its rules. Every part is optional. */
import { loaded, type OnDemand } from './on-demand.ts';
import type { Body, Message, Node, World } from './world.ts';
import type { NodeFacts } from './facts.ts';

export interface Teaching {
  /** Why the protocol must wait without a quorum, and why it need not wait for more. */
  readonly mustWait?: string;
  readonly tolerance?: string;
  /** Why a node can be blocked although no quorum is missing, what it then waits for, and the headline for that. */
  readonly blocks?: string;
  readonly waitsFor?: string;
  readonly stalled?: string;
  /** Whether `blocks` is the reason why `waiter` needs this absent node. By default it always is. */
  readonly isBlockedBy?: (absent: NodeFacts & { readonly kind: string }, waiter: NodeFacts) => boolean;
  /** Why nodes have their roles before anything has happened. */
  readonly firstRoles?: string;
  /** Why nothing happens in a model whose nodes act only on commands. */
  readonly idle?: string;
  /** Why the others give up on a leader that is absent, if not for lack of heartbeats. It follows “so”. */
  readonly timeout?: string;
  /** The timer after which a node gives up waiting for another. The lab compares the delay with it. Default: `election`. */
  readonly failureTimer?: string;
  /** The verb for one node and for several, where a result is not called a decision. */
  readonly decides?: readonly [one: string, many: string];
  /** The headline if a fault changes nothing, and what it means that no node is waiting. */
  readonly unchanged?: string;
  readonly allServed?: string;
  /** What a node could still do, where its request is not called one. It follows the node's name. */
  readonly stillServed?: string;
  /** The headline without a quorum, where there is no election or some requests may need a smaller one. */
  readonly halted?: string;
  /** What the counted quorum is then enough for, with its leading space. */
  readonly quorumFor?: string;
  /** The assumption that a violation exceeds when crashes or lost messages cause it. */
  readonly assumes?: string;
  /** Why a property that is listed as `unsafe` can fail, if that is by design and not a flaw. */
  readonly whyUnsafe?: string;
  /** Names the known flaw or simplification that shows in this state of a stalled run, if one does. `lost` lists the messages lost so far. */
  readonly limitation?: (world: World, lost: readonly Message[]) => string | undefined;
  /** The ids of the rules that elect a leader, and that commit or decide. */
  readonly electionRule?: string;
  readonly commitRule?: string;
  /** Why an entry that a majority stores may still not be committed, and the step that teaches it. */
  readonly majorityIsNotEnough?: Rationale;
  /** Faulty nodes are called traitors, and one whose messages go missing counts as one. */
  readonly hasTraitors?: true;
  /** What a leader or commander proposes in a message. Explanations compare these to say whom a liar told what. */
  readonly proposalsIn?: (body: Body) => readonly SentProposal[];
  /** Why conflicting proposals cannot split the correct nodes, if overlapping quorums are not the reason. */
  readonly whyLiesFail?: string;
  /** By rule id. Several ids, separated by spaces, share one. */
  readonly rules?: Readonly<Record<string, Rationale>>;
  /** The commands that a trace asks of a node besides requests, for the lab's menus. */
  readonly moves?: (node: Node) => readonly { readonly label: string; readonly command: string }[];
  /** What the lab suggests trying in these scenarios, with their own cluster and options. */
  readonly lab?: { readonly scenarios: readonly string[]; readonly prompts: readonly LabPrompt[] };
}

/**
 * One with `steps` gives way to the next once they have happened in this order. A step is a kind of key event or of the
 * user's actions. An action may name its node's kind, or whether it leads: `elected`, `heal`, `crash acceptor`, `crash leader`, `crash follower`.
 */
export type LabPrompt = string | { readonly text: string; readonly steps: readonly string[] };

/** Two of one sender conflict if they differ only in their value. */
export interface SentProposal {
  readonly value: string;
  readonly epoch?: number;
  /** In the log, if there is one. */
  readonly position?: number;
}

/** `step` is `lesson/step`. */
export type Rationale = readonly [step: string, reason: string];

export const teachingOf = ({ teaching }: { readonly teaching?: OnDemand<Teaching> }): Teaching =>
  loaded(teaching) ?? {};

export const rationaleOf = ({ rules = {} }: Teaching, rule: string): Rationale | undefined =>
  Object.entries(rules).find(([ids]) => ids.split(' ').includes(rule))?.[1];
