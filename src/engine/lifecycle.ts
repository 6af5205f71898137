/** Creates, boots, resets and crashes nodes. */
import { respond } from './byzantine.ts';
import { durableFields } from './disk.ts';
import { withSlowLinks } from './network.ts';
import { kindOf } from './node-config.ts';
import { clockRateOf, unpaused, withFaults } from './node-faults.ts';
import type { Protocol } from './protocol.ts';
import type { TimerLength } from './effect.ts';
import { withNode } from './transition.ts';
import { indexOf, type Node, type NodeId, type Setup, type Timer, type World } from './world.ts';

const NO_BYZANTINE: World['byzantine'] = {};

/** The initial global state, just after every node has booted. */
export function initialWorld(protocol: Protocol, setup: Setup): World {
  return bootAll(protocol, {
    setup,
    now: 0,
    nodes: initialNodes(protocol, setup),
    inFlight: [],
    cuts: setup.cluster.ids.map(() => 0),
    off: [],
    held: setup.held,
    heldSince: 0,
    network: setup.network,
    byzantine: NO_BYZANTINE,
  });
}

function initialNodes(protocol: Protocol, { cluster, options }: Setup): readonly Node[] {
  return cluster.ids.map((id, i) => {
    const kind = kindOf(protocol, cluster.kinds[i]!);
    const peers = cluster.byKind.get(cluster.kinds[i]!)!.filter((peer) => peer !== id);
    const state = kind.initial(id, peers, options);
    return {
      id,
      kind: cluster.kinds[i]!,
      up: true,
      state,
      timers: {},
      sent: cluster.ids.map(() => 0),
      draws: 0,
    };
  });
}

const bootAll = (protocol: Protocol, unbooted: World): World =>
  unbooted.setup.cluster.ids.reduce(
    (world, id) => respond(protocol, world, id, { on: 'boot' }, world.inFlight).world,
    unbooted,
  );

/**
 * Restores the initial state at the current time. Counters are kept so that message ids and random draws
 * never repeat.
 */
export function reset(protocol: Protocol, world: World): World {
  const nodes = initialNodes(protocol, world.setup).map((node, i): Node => {
    const { sent, draws, other, faults } = world.nodes[i]!;
    const copy = other && { other: { state: node.state, audience: other.audience } };
    return withFaults({ ...node, sent, draws, ...copy }, { off: faults?.off });
  });
  const cuts = world.cuts.map(() => 0);
  const network = withSlowLinks(world, undefined, 0);
  return bootAll(protocol, { ...world, nodes, inFlight: [], cuts, network, heldSince: world.now });
}

export function crashed(protocol: Protocol, world: World, id: NodeId): Node {
  const node = world.nodes[indexOf(world.setup.cluster, id)]!;
  const kind = kindOf(protocol, node.kind);
  const peers = world.setup.cluster.byKind.get(node.kind)!.filter((peer) => peer !== id);
  const durable = durableFields(protocol, world, node);
  const onDisk = (kept: unknown): unknown => {
    const state = { ...(kind.initial(id, peers, world.setup.options) as Record<string, unknown>) };
    for (const field of durable) state[field] = (kept as typeof state)[field];
    return kind.recover?.(state) ?? state;
  };
  const { other, heard: _, ...rest } = unpaused(node, world.now);
  return {
    ...rest,
    up: false,
    state: onDisk(node.faults?.synced ?? node.state),
    timers: {},
    ...(other && { other: { state: onDisk(other.state), audience: other.audience } }),
  };
}

export function given(protocol: Protocol, world: World, id: NodeId, text: string): World {
  const node = world.nodes[indexOf(world.setup.cluster, id)]!;
  const kind = kindOf(protocol, node.kind);
  if (!kind.given) throw new Error(`the state of a ${node.kind} cannot be set with given`);
  const { state, startTimers = [], stopTimers = [] } = kind.given(text, node);
  const timers: Record<string, Timer> = { ...node.timers };
  for (const name of stopTimers) delete timers[name];
  const lengths = kind.timers(world.setup.options);
  for (const name of startTimers)
    timers[name] = { startedAt: world.now, dueAt: world.now + longest(lengths[name]!) / clockRateOf(node) };
  return withNode(world, { ...node, state, timers });
}

const longest = (length: TimerLength): number => (typeof length === 'number' ? length : length.max);
