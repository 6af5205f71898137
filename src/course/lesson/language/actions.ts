/** The script actions available in every protocol: faults, message delivery and time. */
import { type Link, linksBetween, partitionLinks } from '../../../engine/action.ts';
import { due } from '../../../engine/enabled.ts';
import { isWaiting } from '../../../engine/node-faults.ts';
import type { ScriptDriver, Protocol } from '../../../engine/protocol.ts';
import { didYouMean } from '../../../engine/spelling.ts';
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
  /** Help text. That of the generic verbs is in `action-help.ts`, which lesson pages do not load. */
  readonly says?: string;
  /** The slot that holds a claim, if one does. */
  readonly claim?: string;
  play(driver: ScriptDriver, args: Readonly<Record<string, unknown>>, context: VerbContext): void;
}

const verb = <A>(
  pattern: string | readonly [pattern: string, ...aliases: string[]],
  play: (driver: ScriptDriver, args: A, context: VerbContext) => void,
  claim?: string,
): Verb => ({
  ...(typeof pattern === 'string' ? { pattern } : { pattern: pattern[0], aliases: pattern.slice(1) }),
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

/** A protocol's own verb takes precedence over a generic one with the same pattern. */
export const genericVerbs: readonly Verb[] = [
  verb<OnNode>('crash {node}', (driver, { node }) => driver.perform({ kind: 'crash', node })),
  verb<OnNode>('restart {node}', (driver, { node }) => driver.perform({ kind: 'restart', node })),
  verb<OnNode>('pause {node}', (driver, { node }) => driver.perform({ kind: 'pause', node })),
  verb<OnNode>('resume {node}', (driver, { node }) => driver.perform({ kind: 'resume', node })),
  verb<OnNode & { number: number }>('clock of {node} runs at {number} percent', (driver, { node, number }) =>
    driver.perform({ kind: 'clock', node, rate: number / 100 }),
  ),
  verb<OnNode>('{node} stops syncing', (driver, { node }) =>
    driver.perform({ kind: 'disk', node, syncs: false }),
  ),
  verb<OnNode>('{node} starts syncing', (driver, { node }) =>
    driver.perform({ kind: 'disk', node, syncs: true }),
  ),

  verb<OnNode & { text: string }>(
    ['submit {text} to {node}', 'tell {node} {text}'],
    (driver, { node, text }) => driver.perform({ kind: 'command', node, command: text }),
  ),
  verb<OnNode & { text: string }>(
    ['{node} becomes Byzantine and {text}', '{node} turns traitor and {text}'],
    (driver, { node, text }) => driver.perform({ kind: 'turn', node, way: text }),
  ),
  verb<OnNode>(['{node} becomes correct', '{node} is loyal again'], (driver, { node }) => {
    if (driver.world.byzantine[node] === undefined) throw new Error(`${node} is not Byzantine`);
    driver.perform({ kind: 'turn', node, way: '' });
  }),
  verb(['reset', 'begin again'], (driver) => driver.perform({ kind: 'again' })),
  verb<{ groups: readonly (readonly NodeId[])[] }>('partition {groups}', (driver, { groups }) => {
    const { cuts, network, setup } = driver.world;
    // Healing everything would also restore the slow links.
    const links =
      network.slow &&
      linksBetween(setup.cluster.ids, setup.cluster.ids).filter((link) => isCut(driver.world, ...link));
    if (cuts.some((row) => row !== 0)) driver.perform({ kind: 'heal', ...(links && { links }) });
    driver.perform({ kind: 'cut', links: partitionLinks(groups) });
  }),
  verb<OnLink>('cut {node} -> {node}', (driver, { node, node2 }) =>
    driver.perform({ kind: 'cut', links: [[node, node2]] }),
  ),
  verb<OnLink>('cut {node} - {node}', (driver, { node, node2 }) =>
    driver.perform({ kind: 'cut', links: bothWays(node, node2) }),
  ),
  verb<OnLink & { duration: number }>(
    'slow {node} -> {node} by {duration}',
    (driver, { node, node2, duration }) =>
      driver.perform({ kind: 'slow', links: [[node, node2]], by: duration }),
  ),
  verb<OnLink & { duration: number }>(
    'slow {node} - {node} by {duration}',
    (driver, { node, node2, duration }) =>
      driver.perform({ kind: 'slow', links: bothWays(node, node2), by: duration }),
  ),
  verb<OnLink>('heal {node} -> {node}', (driver, { node, node2 }) =>
    driver.perform({ kind: 'heal', links: [[node, node2]] }),
  ),
  verb<OnLink>('heal {node} - {node}', (driver, { node, node2 }) =>
    driver.perform({ kind: 'heal', links: bothWays(node, node2) }),
  ),
  verb('heal', (driver) => driver.perform({ kind: 'heal' })),

  verb('drop all', (driver) => driver.dropAll(() => true)),
  verb<{ word: string }>('drop all {word}', (driver, { word }) => driver.dropAll(isOfType(word))),
  verb<OnMessage>('drop {word} {node} -> {node}', (driver, args) =>
    driver.perform({ kind: 'drop', message: oldest(driver, args).id }),
  ),
  verb<OnMessage>('duplicate {word} {node} -> {node}', (driver, args) =>
    driver.perform({ kind: 'duplicate', message: oldest(driver, args).id }),
  ),
  verb<OnMessage & { duration: number }>('delay {word} {node} -> {node} by {duration}', (driver, args) =>
    driver.perform({ kind: 'delay', message: oldest(driver, args).id, by: args.duration }),
  ),
  verb<OnMessage>('deliver {word} {node} -> {node}', (driver, args) => {
    const message = oldest(driver, args);
    if (message.lost !== '') throw new Error(`that ${args.word} will not arrive: the network drops it`);
    deliver(driver, [message]);
  }),
  verb<OnMessage>('deliver last {word} {node} -> {node}', (driver, args) =>
    deliver(driver, [newest(driver, args)]),
  ),
  verb<{ nodes: readonly NodeId[] | string; word: string; nodes2: readonly NodeId[] | string }>(
    ['{nodes} receives|receive {word} from {nodes}', '{nodes} hears|hear {word} from {nodes}'],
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
  verb<OnMessage & { text: string }>('{node} says {text} in its {word} to {node}', (driver, args) =>
    driver.perform({ kind: 'tamper', message: oldest(driver, args).id, text: args.text }),
  ),
  verb<OnNode & { text: string; nodes: readonly NodeId[] | string }>(
    'forge {text} by {node} to {nodes}',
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

  verb<OnNode>('timeout {node}', (driver, { node }, { protocol }) => {
    const found = nodeOf(driver.world, node);
    const timer = protocol.mainTimer?.(driver.world, found) ?? Object.keys(found.timers)[0];
    if (timer === undefined) throw new Error(`no timer of ${node} is running`);
    driver.perform({ kind: 'fire', node, timer });
  }),
  verb<OnNode & { word: string }>('fire {word} of {node}', (driver, { node, word }) => {
    const running = Object.keys(nodeOf(driver.world, node).timers);
    const timer = running.find((name) => name.toLowerCase() === word.toLowerCase());
    if (timer === undefined)
      throw new Error(
        `${node} has no ${word} timer running${running.length > 0 ? `, only ${running.join(', ')}` : ''}`,
      );
    driver.perform({ kind: 'fire', node, timer });
  }),
  verb('hold timers', (driver) => driver.perform({ kind: 'hold', held: true })),
  verb('release timers', (driver) => driver.perform({ kind: 'hold', held: false })),

  verb<{ duration: number }>('wait {duration}', (driver, { duration }) => {
    const until = driver.world.now + duration;
    driver.runUntil((world) => (due(world)?.at ?? Infinity) > until);
    driver.perform({ kind: 'wait', until });
  }),
  verb('settle', (driver) => {
    driver.runUntil((world) => world.inFlight.every((message) => isWaiting(world, message)));
  }),
  verb<{ text: string }>(
    'run until {text}',
    (driver, { text }, { holds }) => {
      if (!driver.runUntil(() => holds(text)))
        throw new Error(`no events are left, and "${text}" is still not true`);
    },
    'text',
  ),

  verb<{ word: string }>('switch off {word}', (driver, { word }, { protocol }) =>
    driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: false }),
  ),
  verb<{ word: string }>('switch on {word}', (driver, { word }, { protocol }) =>
    driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: true }),
  ),
  verb<OnNode & { word: string }>('switch off {word} at {node}', (driver, { word, node }, { protocol }) =>
    driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: false, node }),
  ),
  verb<OnNode & { word: string }>('switch on {word} at {node}', (driver, { word, node }, { protocol }) =>
    driver.perform({ kind: 'switch', rule: switchOf(protocol, word), on: true, node }),
  ),
];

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
