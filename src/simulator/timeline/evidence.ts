/**
 * Why a key event happened: its rule and the steps behind it. Both are found by running the node's rules again, so a
 * protocol needs no code for them, and a run stores nothing.
 */
import type { Action } from '../../engine/action.ts';
import type { RunEvent } from '../../engine/event.ts';
import { type Facts, isSameValue } from '../../engine/facts.ts';
import type { KeyEvent } from '../../engine/key-event.ts';
import { perform } from '../../engine/perform.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Rule } from '../../engine/rule.ts';
import { withNode } from '../../engine/transition.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { isSameEvent, keyEventOf } from './key-events.ts';
import { type Branch, eventAt, type Moment } from './timeline.ts';

export interface ExplainedStep {
  /** The node that took the step, and the one of its rules that brought the event about. */
  readonly node: NodeId;
  readonly rule: string;
  /** Deliveries, and any timeout or command that began the attempt, oldest first. The last is the event itself. */
  readonly evidence: readonly Moment[];
}

export type ExplainedEvent = KeyEvent & ExplainedStep;

/** How many moments back evidence is sought, how many steps are tried, and how many kept. They bound the time in a long run. */
const LOOKBACK = 5000;
const MOST_TRIALS = 100;
/** The search also ends after this many steps in a row, per node of the cluster, that made no difference. */
const MOST_IDLE = 4;
const MOST_STEPS = 32;

/** The steps that a node takes by its rules. Anything else that changes it, such as a crash, ends the search. */
const TURNS: readonly Action['kind'][] = ['deliver', 'fire', 'command'];

/** A replay can reach a state that no run does, in which a timer is not running or a rule throws. */
function holds(test: () => boolean): boolean {
  try {
    return test();
  } catch {
    return false;
  }
}

/** The earlier moments that changed what a node knows, newest first. */
function* changesOf({ moments }: Branch, index: number, id: NodeId): Generator<Moment> {
  for (let at = index - 1; at > Math.max(0, index - LOOKBACK); at--) {
    const [was, is] = [nodeOf(moments[at - 1]!.world, id), nodeOf(moments[at]!.world, id)];
    if (was.state !== is.state || was.heard !== is.heard) yield moments[at]!;
  }
}

/** Whether the event still happens if a node in this state takes only these steps. */
function leadsTo(
  protocol: Protocol,
  { moments }: Branch,
  from: Node,
  steps: readonly Moment[],
  happens: (event: RunEvent) => boolean,
): boolean {
  let node = from;
  let event: RunEvent | undefined;
  for (const { index, action, message, world } of steps) {
    const before = withNode(moments[index - 1]!.world, node);
    const { world: after, fired } = perform(protocol, before, action!, world.now);
    event = { before, after, action: action!, fired, ...(message && { message }) };
    node = nodeOf(after, node.id);
  }
  return happens(event!);
}

/**
 * The node's own steps without which the event would not have happened. Going back in time, each is left out if the
 * later ones suffice. In synchronous rounds a missing message is information too, so there every step counts.
 */
function necessarySteps(
  protocol: Protocol,
  branch: Branch,
  moment: Moment,
  id: NodeId,
  happens: (event: RunEvent) => boolean,
): Moment[] {
  const steps = [moment];
  let [trials, lastKept] = [0, 0];
  for (const step of changesOf(branch, moment.index, id)) {
    if (!TURNS.includes(step.action!.kind) || steps.length >= MOST_STEPS || trials++ >= MOST_TRIALS) break;
    if (protocol.inRounds) {
      if (step.message) steps.unshift(step);
      continue;
    }
    if (trials - lastKept > MOST_IDLE * moment.world.nodes.length) break;
    const without = nodeOf(branch.moments[step.index - 1]!.world, id);
    if (holds(() => leadsTo(protocol, branch, without, steps, happens))) continue;
    steps.unshift(step);
    lastKept = trials;
    if (!step.message) break;
  }
  return steps;
}

function stores(facts: Facts, node: Node, world: World, { value, epoch, position }: KeyEvent): boolean {
  const own = facts.node(node, world);
  const log = position === undefined ? undefined : facts.log(node);
  const held = log ? log.entry(position!) : { value: own.vote, epoch: own.epoch };
  return held !== undefined && isSameValue(held.value, value) && (epoch ?? held.epoch) === held.epoch;
}

/** No single node brings about a commit. Its evidence is the step in which each node stored the value. */
function storingSteps(
  { facts }: Protocol,
  branch: Branch,
  moment: Moment,
  id: NodeId,
  key: KeyEvent,
): Moment[] {
  const { world } = moment;
  const holders = world.nodes.filter(
    (node) => node.id !== id && node.kind === nodeOf(world, id).kind && stores(facts, node, world, key),
  );
  const earlier = holders.flatMap((holder) => {
    for (const step of changesOf(branch, moment.index, holder.id)) {
      const before = branch.moments[step.index - 1]!.world;
      if (!stores(facts, nodeOf(before, holder.id), before, key)) return [step];
    }
    return [];
  });
  return [...earlier.sort((a, b) => a.index - b.index), moment];
}

/** The node's state before each rule of a step. */
function statesDuring(protocol: Protocol, { before, after, action }: RunEvent): readonly unknown[] {
  const states: unknown[] = [];
  const watched = (rule: Rule): Rule => ({
    ...rule,
    then(c) {
      states.push(c.self);
      return rule.then(c);
    },
  });
  const kinds = Object.entries(protocol.kinds).map(([name, kind]) => {
    const rules = Object.entries(kind.rules).map(([id, rule]) => [id, watched(rule)] as const);
    return [name, { ...kind, rules: Object.fromEntries(rules) }] as const;
  });
  perform({ ...protocol, kinds: Object.fromEntries(kinds) }, before, action, after.now);
  return states;
}

/** Of the rules that fired in one step, the first after which the event had happened. */
function ruleBehind(protocol: Protocol, event: RunEvent, hasHappened: (sofar: RunEvent) => boolean): string {
  const { fired, after } = event;
  const states = fired.length > 1 ? statesDuring(protocol, event).slice(1) : [];
  const first = states.findIndex((state, i) =>
    holds(() => {
      const node = { ...nodeOf(after, fired[0]!.node), state };
      return hasHappened({ ...event, after: withNode(after, node), fired: fired.slice(0, i + 1) });
    }),
  );
  return (fired[first] ?? fired.at(-1)!).rule;
}

/** Undefined unless a rule caused a key event at this moment. */
export function explainedEventAt(
  protocol: Protocol,
  branch: Branch,
  index: number,
): ExplainedEvent | undefined {
  const { facts, history } = protocol;
  const event = eventAt(branch, index);
  const node = event?.fired[0]?.node;
  if (!event || node === undefined) return undefined;
  const [moment, was] = [branch.moments[index]!, branch.moments[index - 1]!.history];
  const key = keyEventOf(facts, event, moment.history, was);
  if (!key) return undefined;
  const happens = (replayed: RunEvent): boolean => {
    const found = keyEventOf(facts, replayed, moment.history, was);
    return found !== undefined && isSameEvent(found, key);
  };
  return {
    ...key,
    node,
    rule: ruleBehind(protocol, event, (sofar) => {
      const next = history.next(was, sofar);
      return keyEventOf(facts, sofar, history.forViews?.(next, sofar) ?? next, was)?.kind === key.kind;
    }),
    evidence:
      key.kind === 'committed' || key.kind === 'chosen'
        ? storingSteps(protocol, branch, moment, node, key)
        : necessarySteps(protocol, branch, moment, node, happens),
  };
}

/** The same for anything else that `happens` in a step in which rules fired. */
export function explainedStepAt(
  protocol: Protocol,
  branch: Branch,
  index: number,
  happens: (event: RunEvent) => boolean,
): ExplainedStep {
  const event = eventAt(branch, index)!;
  const { node } = event.fired[0]!;
  const evidence = necessarySteps(protocol, branch, branch.moments[index]!, node, happens);
  return { node, rule: ruleBehind(protocol, event, happens), evidence };
}
