/** Random runs in which every timer fires exactly when it is due, for protocols that rely on clocks. */
import { Rng } from '../../src/features/checker/logic/rng.ts';
import { act, latest, type Run, startRun, tick } from '../../src/simulator/drivers/run.ts';
import { type Action, linksBetween } from '../../src/engine/action.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { type NodeId, nodeOf, nodesOf, type Setup, type World } from '../../src/engine/world.ts';

/** Several election timeouts, in virtual ms. */
const LONGEST_DELAY = 900;

/** The chance that the first message of a type is delayed. It has halved after `RARE` messages of that type. */
const MOST_DELAYED = 0.6;
const RARE = 6;

/** The mean time between two requests or faults, in virtual ms. */
const PACE = 25;

type Disturbance = (world: World, protocol: Protocol, rng: Rng) => readonly Action[];

const serversIn = ({ setup }: World): readonly NodeId[] => setup.cluster.byKind.get('server')!;

/** A server that believes that it leads, or else any server. */
const someLeader = (world: World, { facts }: Protocol, rng: Rng): NodeId =>
  rng.pick(world.nodes.filter((node) => facts.node(node, world).leads))?.id ?? rng.pick(serversIn(world))!;

const request =
  (commandAt: (now: number) => string): Disturbance =>
  (world, protocol, rng) => {
    const client = rng.pick(
      nodesOf(world, 'client').filter(({ id }) => !protocol.waiting!(world).includes(id)),
    );
    const to = someLeader(world, protocol, rng);
    return client ? [{ kind: 'command', node: client.id, command: commandAt(world.now), to }] : [];
  };

const read = request(() => 'X?');
const write = request((now) => `X=${Math.floor(now)}`);

/** Some servers lose their links to the leader and start elections, while the others go on renewing its lease. */
const estrange: Disturbance = (world, protocol, rng) => {
  const leader = someLeader(world, protocol, rng);
  const others = serversIn(world).filter((id) => id !== leader);
  const lost = rng.sample(others, rng.chance(0.8) ? others.length / 2 : others.length);
  return [{ kind: 'heal' }, { kind: 'cut', links: linksBetween([leader], lost) }];
};

const heal: Disturbance = () => [{ kind: 'heal' }];

const reboot: Disturbance = (world, { mayCrash }, rng) => {
  const node = rng.pick(serversIn(world))!;
  return mayCrash?.(world) === false ? [] : (['crash', 'restart'] as const).map((kind) => ({ kind, node }));
};

/** A leadership transfer, a membership change or a snapshot. Protocols derive these from the clock. */
const administer: Disturbance = (world, protocol, rng) => {
  const offered = [0, 1, 2, 3].flatMap(
    () => protocol.adminCommands?.({ ...world, now: rng.below(2000) }) ?? [],
  );
  const one = rng.pickBy(offered, (action) => (action.kind === 'command' ? action.command.slice(0, 4) : ''));
  return one ? [one] : [];
};

/** Disturbances with their possible weights. A weight is often 0, because one fault can mask another. */
const WEIGHTS: readonly (readonly [Disturbance, readonly number[]])[] = [
  [read, [12]],
  // A server that misses a write cannot be elected, so some runs have few.
  [write, [0, 1, 1, 6]],
  [estrange, [0, 1, 2]],
  [heal, [1, 2]],
  [reboot, [0, 0, 2]],
  [administer, [0, 2, 4]],
];

/** Plays `duration` virtual ms with cut links, restarts, administrative commands and long delays. */
export function timedRun(protocol: Protocol, setup: Setup, duration: number, off?: string): Run {
  const rng = new Rng(setup.seed);
  const run = startRun(protocol, setup);
  const world = (): World => latest(run).world;
  const mix = WEIGHTS.flatMap(([one, weights]) => Array.from({ length: rng.pick(weights)! }, () => one));
  const secrecy = rng.pick([0, 0.5, 1])!;
  const delayRate = rng.pick([0, 0, 0.1, 0.4])!;
  const counts = new Map<string, number>();
  const known = new Set<number>();
  const delayed = new Set<number>();

  /** Rare types of message are delayed most, so that heartbeats still get through to renew leases. */
  function delaySome(): void {
    for (const { id, body, lost } of world().inFlight) {
      if (known.has(id) || lost !== '' || body.type.startsWith('Client')) continue;
      known.add(id);
      const sent = (counts.get(body.type) ?? 0) + 1;
      counts.set(body.type, sent);
      if (!rng.chance(Math.max(delayRate, RARE / (RARE + sent)) * MOST_DELAYED)) continue;
      delayed.add(id);
      act(run, { kind: 'delay', message: id, by: rng.below(LONGEST_DELAY) });
    }
  }

  /** When a node enters a new term or view, old messages reach it, and the leader may be kept from finding out. */
  function surprise(before: World, node: NodeId): void {
    const epochIn = (one: World): number | undefined => protocol.facts.node(nodeOf(one, node), one).epoch;
    if (epochIn(before) === epochIn(world())) return;
    const leader = someLeader(world(), protocol, rng);
    if (leader !== node && rng.chance(secrecy))
      act(run, { kind: 'cut', links: linksBetween([leader], [node]) });
    for (const { id, to, lost } of world().inFlight)
      if (to === node && lost === '' && delayed.has(id) && rng.chance(0.5))
        act(run, { kind: 'deliver', message: id });
  }

  if (off) act(run, { kind: 'switch', rule: off, on: false });
  for (let until = 0; until < duration; until += 1 + rng.below(2 * PACE)) {
    for (;;) {
      delaySome();
      const before = world();
      const moment = tick(run, until);
      if (!moment) break;
      if (moment.fired[0]) surprise(before, moment.fired[0].node);
    }
    act(run, { kind: 'wait', until });
    for (const action of rng.pick(mix)!(world(), protocol, rng)) act(run, action);
  }
  return run;
}
