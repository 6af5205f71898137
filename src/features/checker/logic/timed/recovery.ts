/** Ends the faults of a run, except for one that is meant to last. */
import { type Action, type Link, linksBetween } from '../../../../engine/action.ts';
import { clockRateOf, isPaused } from '../../../../engine/node-faults.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { indexOf, type NodeId, type World } from '../../../../engine/world.ts';
import { hasConnectedQuorum } from '../../../../simulator/liveness/connected-quorum.ts';
import type { Rng } from '../rng.ts';
import { serversOf, timeScale } from '../../../../simulator/liveness/time-scale.ts';

/** Most protocols promise no progress under these. */
export const LASTING_FAULTS = ['partial partition', 'slow network', 'crashed node'] as const;
export type LastingKind = (typeof LASTING_FAULTS)[number];

export type LastingFault =
  | { readonly kind: 'partial partition'; readonly links: readonly Link[] }
  | { readonly kind: 'slow network'; readonly latencyMin: number; readonly latencyMax: number }
  | { readonly kind: 'crashed node'; readonly node: NodeId };

/** So many partitions are drawn before the cluster counts as having no link to spare. */
const ATTEMPTS = 20;

/** Either one server hears nobody, or some pairs of servers are cut off from each other. */
function partialPartition(servers: readonly NodeId[], rng: Rng): readonly Link[] {
  const [hub, ...others] = rng.sample(servers, servers.length);
  if (rng.chance(0.35)) return [hub!, ...others.slice(1)].map((from) => [from, others[0]!]);
  const pairs = others.flatMap((a, i) => others.slice(i + 1).map((b) => [a, b] as const));
  return rng.sample(pairs, 1 + rng.below(pairs.length)).flatMap(([a, b]) => linksBetween([a], [b]));
}

export function drawLastingFault(
  kind: LastingKind,
  protocol: Protocol,
  world: World,
  rng: Rng,
): LastingFault | undefined {
  const servers = serversOf(world);
  if (kind === 'slow network') {
    const latencyMax = Math.round(timeScale(protocol, world) * rng.pick([0.1, 0.3, 0.6, 1.5])!);
    return { kind, latencyMin: Math.round(latencyMax * rng.pick([1, 0.8, 0.1])!), latencyMax };
  }
  if (servers.length < 3) return undefined;
  if (kind === 'partial partition') return { kind, links: partialPartition(servers, rng) };
  // A crash on top of a Byzantine node may be one fault too many.
  return Object.keys(world.byzantine).length > 0 ? undefined : { kind, node: rng.pick(servers)! };
}

/** A partial partition that leaves a connected quorum once every node has restarted. */
export function drawTolerablePartition(protocol: Protocol, world: World, rng: Rng): LastingFault | undefined {
  const { cluster } = world.setup;
  const nodes = world.nodes.map((node) => ({ ...node, up: true }));
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const fault = drawLastingFault('partial partition', protocol, world, rng);
    if (fault?.kind !== 'partial partition') break;
    const cuts = world.cuts.map(() => 0);
    for (const [from, to] of fault.links) cuts[indexOf(cluster, from)]! |= 1 << indexOf(cluster, to);
    if (hasConnectedQuorum(protocol, { ...world, cuts, nodes })) return fault;
  }
  return undefined;
}

/** Byzantine nodes stay Byzantine, because that is what their protocols promise to tolerate. */
export function recoveryOf(world: World, lasting: LastingFault | undefined): readonly Action[] {
  const { cuts, network, held, nodes } = world;
  const actions: Action[] = [];
  if (network.slow ?? cuts.some((row) => row !== 0)) actions.push({ kind: 'heal' });
  if (network.loss > 0) actions.push({ kind: 'network', loss: 0 });
  if (held) actions.push({ kind: 'hold', held: false });
  for (const one of nodes) {
    const { id: node, up } = one;
    const staysDown = lasting?.kind === 'crashed node' && lasting.node === node;
    if (isPaused(one)) actions.push({ kind: 'resume', node });
    if (clockRateOf(one) !== 1) actions.push({ kind: 'clock', node, rate: 1 });
    if (up === staysDown) actions.push({ kind: up ? 'crash' : 'restart', node });
  }
  if (lasting?.kind === 'partial partition') actions.push({ kind: 'cut', links: lasting.links });
  if (lasting?.kind === 'slow network') actions.push({ ...lasting, kind: 'network' });
  return actions;
}
