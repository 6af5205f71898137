/** How the lessons of every protocol name each kind of action: in scripts, and among the moves of a task. */
import {
  type Action,
  type ActionOf,
  type Link,
  linksBetween,
  partitionLinks,
} from '../../../engine/action.ts';
import { due } from '../../../engine/enabled.ts';
import { isWaiting } from '../../../engine/node-faults.ts';
import type { ScriptDriver, Protocol } from '../../../engine/protocol.ts';
import { didYouMean } from '../../../engine/spelling.ts';
import { withArticle } from '../../../engine/words.ts';
import { isCut, type Message, type NodeId, nodeOf } from '../../../engine/world.ts';

/** The context that a verb receives besides the driver. */
export interface VerbContext {
  readonly protocol: Protocol;
  readonly holds: (claim: string) => boolean;
}

/** An action of the lesson language. `play` throws a user-facing error if it is impossible. */
export interface Verb {
  readonly pattern: string;
  /** Other accepted spellings, with the same slots. */
  readonly aliases?: readonly string[];
  /** Help text. */
  readonly says: string;
  /** The slot that holds a claim, if one does. */
  readonly claim?: string;
  play(driver: ScriptDriver, args: Readonly<Record<string, unknown>>, context: VerbContext): void;
}

/** A second pattern is one in which lessons of the course are written. Their scripts' hashes depend on it. */
const verb = <A>(
  pattern: string | readonly [pattern: string, ...aliases: string[]],
  says: string,
  play: (driver: ScriptDriver, args: A, context: VerbContext) => void,
  claim?: string,
): Verb => ({
  ...(typeof pattern === 'string' ? { pattern } : { pattern: pattern[0], aliases: pattern.slice(1) }),
  says,
  play: play as Verb['play'],
  ...(claim !== undefined && { claim }),
});

interface OnNode {
  readonly node: NodeId;
}
interface OnLink extends OnNode {
  readonly node2: NodeId;
}
interface OnMessage extends OnLink {
  readonly word: string;
}

/** What the lines for an action need to know of the state in which it is taken. */
interface ActionContext {
  /** Its message, as in `Vote S1 -> S2`. */
  readonly message: string;
  /** Whether that is the last of several such messages. */
  readonly isNewest: boolean;
  readonly partitionLines: () => readonly string[];
  readonly commandLines: (command: string, nodes: readonly NodeId[]) => readonly string[];
}

export interface ScriptForm<A> {
  readonly verbs: readonly Verb[];
  /** Lines that may express the action, simplest first. Without one, a run that has it cannot become a lesson. */
  lines?(action: A, context: ActionContext): readonly string[];
  /** The word of `only=` that allows it. Without one, no task does. */
  readonly move?: MoveKind;
  /** A `your move` line can hand it to the reader. */
  readonly canInvite?: true;
}

const onNode = ({ kind, node }: OnNode & Pick<Action, 'kind'>): readonly string[] => [`${kind} ${node}`];

function onLinks({ kind, links = [] }: ActionOf<'cut' | 'heal'>, context: ActionContext): readonly string[] {
  if (!links[0]) return [kind];
  return links.length === 1
    ? [`${kind} ${links[0].join(' -> ')}`]
    : [`${kind} ${links[0].join(' - ')}`, ...context.partitionLines()];
}

export const SCRIPT_FORMS: { readonly [Kind in Action['kind']]: ScriptForm<ActionOf<Kind>> } = {
  crash: {
    verbs: [
      verb<OnNode>('crash {node}', 'The node stops and loses its volatile state.', (driver, { node }) =>
        driver.perform({ kind: 'crash', node }),
      ),
    ],
    lines: onNode,
    move: 'crash',
    canInvite: true,
  },
  restart: {
    verbs: [
      verb<OnNode>('restart {node}', 'The node restarts from its persistent state.', (driver, { node }) =>
        driver.perform({ kind: 'restart', node }),
      ),
    ],
    lines: onNode,
    move: 'restart',
    canInvite: true,
  },
  pause: {
    verbs: [
      verb<OnNode>(
        'pause {node}',
        'The node takes no steps, its timers stand still, and messages to it wait.',
        (driver, { node }) => driver.perform({ kind: 'pause', node }),
      ),
    ],
    lines: onNode,
    move: 'pause',
    canInvite: true,
  },
  resume: {
    verbs: [
      verb<OnNode>(
        'resume {node}',
        'The node continues, without knowing how long it was paused.',
        (driver, { node }) => driver.perform({ kind: 'resume', node }),
      ),
    ],
    lines: onNode,
    move: 'pause',
    canInvite: true,
  },
  clock: {
    verbs: [
      verb<OnNode & { number: number }>(
        'clock of {node} runs at {number} percent',
        'Its timers run faster or slower. 100 percent is the right speed.',
        (driver, { node, number }) => driver.perform({ kind: 'clock', node, rate: number / 100 }),
      ),
    ],
    lines: ({ node, rate }) => [`clock of ${node} runs at ${Math.round(rate * 100)} percent`],
    move: 'clock',
  },
  disk: {
    verbs: [
      verb<OnNode>(
        '{node} stops syncing',
        'It flushes its writes one last time. A crash loses the later ones.',
        (driver, { node }) => driver.perform({ kind: 'disk', node, syncs: false }),
      ),
      verb<OnNode>(
        '{node} starts syncing',
        'It flushes its writes, and later ones reach the disk before it sends anything.',
        (driver, { node }) => driver.perform({ kind: 'disk', node, syncs: true }),
      ),
    ],
    lines: ({ node, syncs }) => [`${node} ${syncs ? 'starts' : 'stops'} syncing`],
    move: 'disk',
  },
  command: {
    verbs: [
      verb<OnNode & { text: string }>(
        'submit {text} to {node}',
        'The node receives this command.',
        (driver, { node, text }) => driver.perform({ kind: 'command', node, command: text }),
      ),
    ],
    lines: ({ node, command, to }, { commandLines }) => commandLines(command, to ? [node, to] : [node]),
    move: 'tell',
    canInvite: true,
  },
  turn: {
    verbs: [
      verb<OnNode & { text: string }>(
        ['{node} becomes Byzantine and {text}', '{node} turns traitor and {text}'],
        'The node becomes Byzantine, with a strategy such as: stays silent, stays silent to S2, equivocates to S2 S3.',
        (driver, { node, text }) => driver.perform({ kind: 'turn', node, way: text }),
      ),
      verb<OnNode>(
        ['{node} becomes correct', '{node} is loyal again'],
        'The node follows the protocol again.',
        (driver, { node }) => {
          if (driver.world.byzantine[node] === undefined) throw new Error(`${node} is not Byzantine`);
          driver.perform({ kind: 'turn', node, way: '' });
        },
      ),
    ],
    lines: ({ node, way }) =>
      way === ''
        ? [`${node} becomes correct`]
        : [`${node} becomes Byzantine and ${way}`, `${node} turns traitor`],
    move: 'turn',
    canInvite: true,
  },
  again: {
    verbs: [
      verb(
        'reset',
        'Resets all nodes and discards messages in flight. Byzantine nodes stay Byzantine.',
        (driver) => driver.perform({ kind: 'again' }),
      ),
    ],
    lines: () => ['reset'],
  },
  cut: {
    verbs: [
      verb<{ groups: readonly (readonly NodeId[])[] }>(
        'partition {groups}',
        'Partitions the network into these groups, replacing any earlier partition.',
        (driver, { groups }) => {
          const { cuts, network, setup } = driver.world;
          // Healing everything would also restore the slow links.
          const links =
            network.slow &&
            linksBetween(setup.cluster.ids, setup.cluster.ids).filter((link) => isCut(driver.world, ...link));
          if (cuts.some((row) => row !== 0)) driver.perform({ kind: 'heal', ...(links && { links }) });
          driver.perform({ kind: 'cut', links: partitionLinks(groups) });
        },
      ),
      verb<OnLink>('cut {node} -> {node}', 'Blocks the link in one direction.', (driver, { node, node2 }) =>
        driver.perform({ kind: 'cut', links: [[node, node2]] }),
      ),
      verb<OnLink>('cut {node} - {node}', 'Blocks the link in both directions.', (driver, { node, node2 }) =>
        driver.perform({ kind: 'cut', links: bothWays(node, node2) }),
      ),
    ],
    lines: onLinks,
    move: 'cut',
    canInvite: true,
  },
  slow: {
    verbs: [
      verb<OnLink & { duration: number }>(
        'slow {node} -> {node} by {duration}',
        'Messages that are sent on the link take this much longer.',
        (driver, { node, node2, duration }) =>
          driver.perform({ kind: 'slow', links: [[node, node2]], by: duration }),
      ),
      verb<OnLink & { duration: number }>(
        'slow {node} - {node} by {duration}',
        'The same in both directions.',
        (driver, { node, node2, duration }) =>
          driver.perform({ kind: 'slow', links: bothWays(node, node2), by: duration }),
      ),
    ],
    lines: ({ links, by }) => [`slow ${links[0]?.join(links.length > 1 ? ' - ' : ' -> ')} by ${by}ms`],
    move: 'slow',
  },
  heal: {
    verbs: [
      verb<OnLink>(
        'heal {node} -> {node}',
        'Restores the link in one direction.',
        (driver, { node, node2 }) => driver.perform({ kind: 'heal', links: [[node, node2]] }),
      ),
      verb<OnLink>(
        'heal {node} - {node}',
        'Restores the link in both directions.',
        (driver, { node, node2 }) => driver.perform({ kind: 'heal', links: bothWays(node, node2) }),
      ),
      verb('heal', 'Restores all links that are cut or slow.', (driver) => driver.perform({ kind: 'heal' })),
    ],
    lines: onLinks,
    move: 'cut',
    canInvite: true,
  },
  drop: {
    verbs: [
      verb('drop all', 'Drops all messages in flight.', (driver) => driver.dropAll(() => true)),
      verb<{ word: string }>(
        'drop all {word}',
        'Drops all messages of this type in flight.',
        (driver, { word }) => driver.dropAll(isOfType(word)),
      ),
      verb<OnMessage>('drop {word} {node} -> {node}', 'Drops the oldest matching message.', (driver, args) =>
        driver.perform({ kind: 'drop', message: oldest(driver, args).id }),
      ),
    ],
    lines: (_, { message }) => [`drop ${message}`],
    move: 'drop',
    canInvite: true,
  },
  lose: { verbs: [], lines: (_, { message }) => [`drop ${message}`], move: 'drop' },
  duplicate: {
    verbs: [
      verb<OnMessage>(
        'duplicate {word} {node} -> {node}',
        'Duplicates the oldest matching message.',
        (driver, args) => driver.perform({ kind: 'duplicate', message: oldest(driver, args).id }),
      ),
    ],
    lines: (_, { message }) => [`duplicate ${message}`],
    move: 'duplicate',
  },
  delay: {
    verbs: [
      verb<OnMessage & { duration: number }>(
        'delay {word} {node} -> {node} by {duration}',
        'Delays the oldest matching message.',
        (driver, args) =>
          driver.perform({ kind: 'delay', message: oldest(driver, args).id, by: args.duration }),
      ),
    ],
    lines: ({ by }, { message }) => [`delay ${message} by ${by}ms`],
  },
  deliver: {
    verbs: [
      verb<OnMessage>(
        'deliver {word} {node} -> {node}',
        'Delivers the oldest matching message next.',
        (driver, args) => {
          const message = oldest(driver, args);
          if (message.lost !== '') throw new Error(`that ${args.word} will not arrive: the network drops it`);
          deliver(driver, [message]);
        },
      ),
      verb<OnMessage>(
        'deliver last {word} {node} -> {node}',
        'Delivers the newest matching message next.',
        (driver, args) => deliver(driver, [newest(driver, args)]),
      ),
      verb<{ nodes: readonly NodeId[] | string; word: string; nodes2: readonly NodeId[] | string }>(
        ['{nodes} receives|receive {word} from {nodes}', '{nodes} hears|hear {word} from {nodes}'],
        'Delivers all matching messages in flight, and no others.',
        (driver, { nodes, word, nodes2 }) => {
          const isMeant = (meant: readonly NodeId[] | string, node: NodeId): boolean =>
            typeof meant === 'string' || meant.includes(node);
          const heard = driver.world.inFlight
            .filter((message) => isMeant(nodes, message.to) && isMeant(nodes2, message.from))
            .filter((message) => message.lost === '' && isOfType(word)(message));
          if (heard.length === 0) throw new Error(`no such ${word} is in flight`);
          deliver(driver, heard);
        },
      ),
    ],
    lines: (_, { message, isNewest }) => [`deliver ${isNewest ? 'last ' : ''}${message}`],
    move: 'deliver',
  },
  tamper: {
    verbs: [
      verb<OnMessage & { text: string }>(
        '{node} says {text} in its {word} to {node}',
        'A Byzantine node alters its own message, as far as signatures allow.',
        (driver, args) =>
          driver.perform({ kind: 'tamper', message: oldest(driver, args).id, text: args.text }),
      ),
    ],
    move: 'forge',
    canInvite: true,
  },
  forge: {
    verbs: [
      verb<OnNode & { text: string; nodes: readonly NodeId[] | string }>(
        'forge {text} by {node} to {nodes}',
        'That Byzantine node constructs a message and sends it.',
        (driver, { text, node, nodes }) => {
          const receivers =
            typeof nodes === 'string'
              ? driver.world.nodes
                  .filter(({ id, up }) => id !== node && (up || nodes === 'all'))
                  .map(({ id }) => id)
              : nodes;
          for (const to of receivers) driver.perform({ kind: 'forge', node, to, text });
        },
      ),
    ],
    move: 'forge',
    canInvite: true,
  },
  fire: {
    verbs: [
      verb<OnNode>('timeout {node}', 'Fires the node’s main timer.', (driver, { node }, { protocol }) => {
        const found = nodeOf(driver.world, node);
        const timer = protocol.mainTimer?.(driver.world, found) ?? Object.keys(found.timers)[0];
        if (timer === undefined) throw new Error(`no timer of ${node} is running`);
        driver.perform({ kind: 'fire', node, timer });
      }),
      verb<OnNode & { word: string }>(
        'fire {word} of {node}',
        'Fires the named timer.',
        (driver, { node, word }) => {
          const running = Object.keys(nodeOf(driver.world, node).timers);
          const timer = running.find((name) => name.toLowerCase() === word.toLowerCase());
          if (timer === undefined)
            throw new Error(
              `${node} has no ${word} timer running${running.length > 0 ? `, only ${running.join(', ')}` : ''}`,
            );
          driver.perform({ kind: 'fire', node, timer });
        },
      ),
    ],
    lines: ({ node, timer }) => [`fire ${timer} of ${node}`],
    move: 'timeout',
    canInvite: true,
  },
  hold: {
    verbs: [
      verb('hold timers', 'Timers fire only when an action fires them.', (driver) =>
        driver.perform({ kind: 'hold', held: true }),
      ),
      verb('release timers', 'Timers resume from where they were held.', (driver) =>
        driver.perform({ kind: 'hold', held: false }),
      ),
    ],
    lines: ({ held }) => [held ? 'hold timers' : 'release timers'],
  },
  wait: {
    verbs: [
      verb<{ duration: number }>(
        'wait {duration}',
        'Advances simulated time, running the events that are due.',
        (driver, { duration }) => {
          const until = driver.world.now + duration;
          driver.runUntil((world) => (due(world)?.at ?? Infinity) > until);
          driver.perform({ kind: 'wait', until });
        },
      ),
      verb('settle', 'Delivers messages until none is in flight, except to paused nodes.', (driver) => {
        driver.runUntil((world) => world.inFlight.every((message) => isWaiting(world, message)));
      }),
      verb<{ text: string }>(
        'run until {text}',
        'Runs the simulation until the claim holds.',
        (driver, { text }, { holds }) => {
          if (!driver.runUntil(() => holds(text)))
            throw new Error(`no events are left, and "${text}" is still not true`);
        },
        'text',
      ),
    ],
  },
  switch: {
    verbs: [
      verb<{ word: string }>(
        'switch off {word}',
        'Disables a protocol rule.',
        (driver, { word }, { protocol }) =>
          driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: false }),
      ),
      verb<{ word: string }>(
        'switch on {word}',
        'Enables the rule again.',
        (driver, { word }, { protocol }) =>
          driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: true }),
      ),
      verb<OnNode & { word: string }>(
        'switch off {word} at {node}',
        'Disables a rule at one node only.',
        (driver, { word, node }, { protocol }) =>
          driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: false, node }),
      ),
      verb<OnNode & { word: string }>(
        'switch on {word} at {node}',
        'Enables it there again.',
        (driver, { word, node }, { protocol }) =>
          driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: true, node }),
      ),
    ],
    lines: ({ rule, on, node }) => [`switch ${on ? 'on' : 'off'} ${rule}${node ? ` at ${node}` : ''}`],
    move: 'switch',
  },
  network: { verbs: [] },
  given: { verbs: [] },
};

/** A protocol's own verb takes precedence over a generic one with the same pattern. */
export const genericVerbs: readonly Verb[] = Object.values(SCRIPT_FORMS).flatMap(({ verbs }) => verbs);

export interface TaskMove {
  /** Follows “You may”. `who` is the nodes that it is limited to, and `what` the timers or commands. */
  readonly phrase: (who: string | undefined, what: string | undefined) => string | undefined;
  /** A task can limit it to some nodes. */
  readonly isOnNode?: true;
  /** It would open shortcuts in most tasks, so a task has to name it. */
  readonly isNamedOnly?: true;
  /** If only the menu of a node or a link offers it, and not the list of moves: one with which the screen asks whether the task allows it. */
  readonly sample?: Action;
}

const MOVES = {
  deliver: { phrase: () => 'deliver messages' },
  drop: { phrase: () => 'drop messages' },
  duplicate: { phrase: () => 'duplicate messages' },
  crash: { phrase: (who = 'a node') => `crash ${who}`, isOnNode: true },
  restart: { phrase: (who = 'a node') => `restart ${who}`, isOnNode: true },
  timeout: {
    phrase: (who, timers) =>
      `fire ${withArticle(timers ? `${timers} timer` : 'timer')}${who ? ` at ${who}` : ''}`,
    isOnNode: true,
  },
  /** A client's request. */
  ask: { phrase: (who) => `make a request${who ? ` at ${who}` : ''}`, isOnNode: true },
  /** Any command. */
  tell: {
    phrase: (who, verbs) => `give ${verbs ? `the command ${verbs}` : 'a command'}${who ? ` to ${who}` : ''}`,
    isOnNode: true,
  },
  cut: { phrase: () => 'cut or heal the network', sample: { kind: 'heal' } },
  turn: {
    phrase: (who = 'a node') => `make ${who} lie`,
    isOnNode: true,
    sample: { kind: 'turn', node: '', way: '' },
  },
  forge: {
    phrase: () => 'forge or change messages',
    isOnNode: true,
    sample: { kind: 'forge', node: '', to: '', text: '' },
  },
  /** Delivers all messages. In a presentation Next does that, so it is no suggestion for the room. */
  settle: { phrase: () => undefined },
  pause: { phrase: (who = 'a node') => `pause ${who}`, isOnNode: true, isNamedOnly: true },
  clock: {
    phrase: (who = 'a node') => `change the clock of ${who}`,
    isOnNode: true,
    isNamedOnly: true,
    sample: { kind: 'clock', node: '', rate: 1 },
  },
  disk: {
    phrase: (who = 'a node') => `change the disk of ${who}`,
    isOnNode: true,
    isNamedOnly: true,
    sample: { kind: 'disk', node: '', syncs: false },
  },
  slow: { phrase: () => 'slow a link down', isNamedOnly: true, sample: { kind: 'slow', links: [], by: 0 } },
  switch: {
    phrase: () => 'switch a rule',
    isOnNode: true,
    isNamedOnly: true,
    sample: { kind: 'switch', rule: '', on: false, node: '' },
  },
} satisfies Record<string, TaskMove>;

export type MoveKind = keyof typeof MOVES;

/** The moves that a task can allow. */
export const TASK_MOVES: Readonly<Record<MoveKind, TaskMove>> = MOVES;

export const moveKinds = Object.keys(MOVES) as readonly MoveKind[];

/** Lets these messages end, and no others. */
function deliver(driver: ScriptDriver, messages: readonly Message[]): void {
  const waiting = messages.find((message) => isWaiting(driver.world, message));
  if (waiting) throw new Error(`${waiting.to} is paused: resume it first`);
  const ids = new Set(messages.map(({ id }) => id));
  driver.runUntil(
    ({ inFlight }) => !inFlight.some(({ id }) => ids.has(id)),
    ({ id }) => ids.has(id),
  );
}

const bothWays = (a: NodeId, b: NodeId): readonly Link[] => [
  [a, b],
  [b, a],
];

/** `message` means any type. */
const isOfType = (word: string) => (message: Message) =>
  word.toLowerCase() === 'message' || message.body.type.toLowerCase() === word.toLowerCase();

/** The message of that type on that link that was sent first. */
const oldest = (driver: ScriptDriver, which: OnMessage): Message => inOrderSent(driver, which)[0]!;

/** The message of that type on that link that was sent last. */
const newest = (driver: ScriptDriver, which: OnMessage): Message => inOrderSent(driver, which).at(-1)!;

/** The matching messages in send order. Throws if there are none. */
function inOrderSent({ world }: ScriptDriver, { word, node, node2 }: OnMessage): readonly Message[] {
  const onLink = world.inFlight.filter((message) => message.from === node && message.to === node2);
  const found = onLink.filter(isOfType(word)).sort((a, b) => a.id - b.id);
  if (found.length > 0) return found;
  const types = [...new Set(onLink.map(({ body }) => body.type))];
  throw new Error(
    `no ${word} from ${node} to ${node2} is in flight, ${types.length > 0 ? `only ${types.join(', ')}` : 'and nothing else is'}`,
  );
}

function switchOf({ switches, title }: Protocol, word: string): string {
  const name = Object.keys(switches).find((known) => known.toLowerCase() === word.toLowerCase());
  if (name !== undefined) return name;
  throw new Error(
    `${title} has no switch "${word}": ${didYouMean(word, Object.keys(switches)) ?? `there are ${Object.keys(switches).join(' ')}`}`,
  );
}
