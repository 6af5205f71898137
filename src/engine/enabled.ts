/** Lists the actions and faults that are possible in a state, for drivers to choose from. */
import { type Action, hasRole } from './action.ts';
import type { Forgery } from './adversary.ts';
import { fingerprintOf } from './fingerprint.ts';
import { isActive, isPaused, isWaiting } from './node-faults.ts';
import type { Protocol } from './protocol.ts';
import { adversaryOf, isClient } from './equivocation.ts';
import { type Message, type NodeId, nodeOf, type World } from './world.ts';

/** The normal actions possible now, ignoring timing: one per message in flight and one per running timer, except at paused nodes. */
export function enabled(world: World): readonly Action[] {
  const actions: Action[] = [];
  const hasPause = world.nodes.some(isPaused);
  for (const message of world.inFlight) {
    if (hasPause && isWaiting(world, message)) continue;
    actions.push(
      message.lost === '' ? { kind: 'deliver', message: message.id } : { kind: 'lose', message: message.id },
    );
  }
  for (const node of world.nodes) {
    if (isPaused(node)) continue;
    for (const timer of Object.keys(node.timers)) actions.push({ kind: 'fire', node: node.id, timer });
  }
  return actions;
}

/** Every possible message drop, duplication, crash and restart. */
export function faults(world: World): readonly Action[] {
  const actions: Action[] = [];
  for (const message of world.inFlight) {
    if (message.lost === '')
      actions.push({ kind: 'drop', message: message.id }, { kind: 'duplicate', message: message.id });
  }
  for (const node of world.nodes) {
    actions.push(node.up ? { kind: 'crash', node: node.id } : { kind: 'restart', node: node.id });
  }
  return actions;
}

/** Messages that a Byzantine node can construct now, of one type or all; none if it is correct, paused or crashed. */
export const forgeries = (
  { adversary }: Pick<Protocol, 'adversary'>,
  world: World,
  node: NodeId,
  type?: string,
): readonly Forgery[] =>
  node in world.byzantine && isActive(nodeOf(world, node))
    ? (adversary?.forgery?.suggest?.(world, node, type) ?? []).filter(
        (one) => type === undefined || one.type === type,
      )
    : [];

/** The changes that a Byzantine sender can make to a message in flight. */
export const mutations = (
  { adversary }: Pick<Protocol, 'adversary'>,
  world: World,
  message: Message,
): readonly Action[] =>
  message.from in world.byzantine && message.lost === ''
    ? (adversary?.tampering?.replacements(message, world) ?? []).map((text) => ({
        kind: 'tamper',
        message: message.id,
        text,
      }))
    : [];

/** Byzantine actions within the protocol's fault bound: corrupt a node, equivocate, change a message or construct one. */
export function lies(protocol: Pick<Protocol, 'adversary' | 'tolerates'>, world: World): readonly Action[] {
  const { setup, byzantine, nodes, inFlight } = world;
  const most = protocol.tolerates?.(setup) ?? 0;
  if (most === 0) return [];
  const adversary = adversaryOf(protocol);
  const turns = nodes.flatMap(({ id: node }): readonly Action[] => {
    const ways =
      node in byzantine
        ? adversary
            .statements(world, node)
            .flatMap(({ choices, instead }) => [...choices, undefined].map((word) => instead(word)))
        : !isClient(node, setup) && Object.keys(byzantine).filter((id) => !isClient(id, setup)).length < most
          ? adversary.ways(node, setup).map(({ text }) => text)
          : [];
    return ways.map((way) => ({ kind: 'turn', node, way }));
  });
  const actions = [...turns, ...inFlight.flatMap((message) => mutations(protocol, world, message))];
  for (const node of Object.keys(byzantine))
    for (const { text, to: receivers } of forgeries(protocol, world, node))
      for (const to of receivers) actions.push({ kind: 'forge', node, to, text });
  return actions;
}

/** Makes a client Byzantine, if the protocol tolerates that. The first client stays correct, so that there are replies to check. */
export const clientCorruptions = (
  { adversary }: Pick<Protocol, 'adversary'>,
  { setup, byzantine }: World,
): readonly Action[] =>
  (setup.cluster.byKind.get('client') ?? [])
    .slice(1)
    .filter((node) => !(node in byzantine))
    .flatMap((node) =>
      (adversary?.ways(node, setup) ?? []).map(({ text }): Action => ({ kind: 'turn', node, way: text })),
    );

/** The faults that involve no Byzantine node. */
export const benignFaults = (protocol: Protocol, world: World): readonly Action[] =>
  faults(world).filter(({ kind }) => kind !== 'crash' || (protocol.mayCrash?.(world) ?? true));

/** The protocol's own fault list, or else all benign and Byzantine faults. */
export const faultActions = (protocol: Protocol, world: World): readonly Action[] =>
  protocol.faults?.(world) ?? [...benignFaults(protocol, world), ...lies(protocol, world)];

/** When the first of all running timers is due, virtual ms; Infinity if none runs. */
export function firstDue(nodes: World['nodes']): number {
  let first = Infinity;
  for (const { timers } of nodes) for (const name in timers) first = Math.min(first, timers[name]!.dueAt);
  return first;
}

/** Whether a protocol that lists its faults has to list this one. A cut is always possible, but a restart is not. */
const needsListing = (action: Action): boolean =>
  action.kind === 'restart' || (action.kind !== 'cut' && hasRole(action, 'fault', 'lie'));

/**
 * Whether the protocol's system model allows an action. In synchronous rounds, timers fire in order and only
 * when no message is in flight. If the protocol lists its faults, no others may occur. This does not check
 * that the engine accepts the action.
 */
export function mayHappen({ inRounds, faults: own }: Chances, world: World, action: Action): boolean {
  if (inRounds && action.kind === 'fire') {
    if (world.inFlight.length > 0) return false;
    const timer = world.nodes.find(({ id }) => id === action.node)?.timers[action.timer];
    return timer?.dueAt === firstDue(world.nodes);
  }
  if (!own || !needsListing(action)) return true;
  const print = fingerprintOf(action);
  return own(world).some((fault) => fingerprintOf(fault) === print);
}

/** A protocol's timing and fault assumptions. */
interface Chances {
  readonly inRounds?: true;
  readonly faults?: (world: World) => readonly Action[];
}

/** The most messages that wait at a paused node. Later ones are lost, as when a socket's buffer is full. */
export const MAX_WAITING = 12;

/** The next message to end while a node is paused. */
function nextAroundPause(world: World): Message | undefined {
  const waiting = new Map<NodeId, number>();
  for (const message of world.inFlight) {
    if (!isWaiting(world, message)) return message;
    const ahead = waiting.get(message.to) ?? 0;
    if (ahead >= MAX_WAITING) return { ...message, lost: 'loss' };
    waiting.set(message.to, ahead + 1);
  }
  return undefined;
}

/** The next action that is due and its time in virtual ms; undefined if the system is idle. */
export function due(world: World): { readonly at: number; readonly action: Action } | undefined {
  let at = Infinity;
  let node: string | undefined;
  let timer = '';
  let hasPause = false;
  for (const candidate of world.nodes) {
    if (isPaused(candidate)) hasPause = true;
    else if (!world.held) {
      for (const name in candidate.timers) {
        const { dueAt } = candidate.timers[name]!;
        if (dueAt < at) {
          at = dueAt;
          node = candidate.id;
          timer = name;
        }
      }
    }
  }
  const message = hasPause ? nextAroundPause(world) : world.inFlight[0];
  if (message && message.endsAt <= at) {
    const kind = message.lost === '' ? 'deliver' : 'lose';
    return { at: Math.max(message.endsAt, world.now), action: { kind, message: message.id } };
  }
  return node === undefined
    ? undefined
    : { at: Math.max(at, world.now), action: { kind: 'fire', node, timer } };
}
