/** The checks that the slow tier makes for every cluster size and pair of options. Each returns what went wrong. */
import { choicesOf, writeModel } from '../../src/features/checker/logic/models.ts';
import { type Origin, RandomSearch } from '../../src/features/checker/logic/random/random-search.ts';
import { replicasOf } from '../../src/features/checker/logic/random/phase-groups.ts';
import { Rng } from '../../src/features/checker/logic/rng.ts';
import { ProgressSearch } from '../../src/features/checker/logic/timed/progress-search.ts';
import { monitored } from '../../src/simulator/drivers/monitor.ts';
import { act, advance, latest, type Run, startRun } from '../../src/simulator/drivers/run.ts';
import { setupOf } from '../../src/simulator/drivers/setup.ts';
import { linksBetween } from '../../src/engine/action.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import { nodeOf, type Options, type World } from '../../src/engine/world.ts';
import type { Moment } from '../../src/simulator/timeline/timeline.ts';
import { pairwise } from './pairwise.ts';
import { timedRun } from './timed-runs.ts';

export interface SweptModel {
  readonly nodes: Readonly<Record<string, number>>;
  readonly options: Options;
  readonly seed: number;
}

/** Numeric options that a search leaves at their default, but that change which rules fire. */
const MORE_VALUES: Readonly<Record<string, readonly number[]>> = {
  batch: [64, 1],
  window: [0, 1],
  lease: [0, 80],
};

/** Every supported number of servers or acceptors, with up to two nodes of each other kind. */
const clustersOf = ({ sizes }: Protocol): readonly SweptModel['nodes'][] =>
  sizes.flatMap((size) => {
    const main = 'acceptor' in size ? 'acceptor' : 'server';
    const [least, most] = size[main]!;
    const others = Object.fromEntries(
      Object.entries(size).map(([kind, range]) => [kind, Math.min(2, range[1])]),
    );
    return Array.from({ length: most - least + 1 }, (_, i) => ({ ...others, [main]: least + i }));
  });

/** Models that cover every pair of option values, and every value with every size. */
export function sweptModels(protocol: Protocol): readonly SweptModel[] {
  const clusters = clustersOf(protocol);
  const options = Object.entries(protocol.options)
    .map(([name, spec]) => [name, MORE_VALUES[name] ?? [...new Set(choicesOf(spec))]] as const)
    .filter(([, values]) => values.length > 1)
    .sort(([, a], [, b]) => b.length - a.length);
  return pairwise([clusters.length, ...options.map(([, { length }]) => length)]).map(
    ([cluster, ...picks], row) => ({
      nodes: clusters[cluster!]!,
      options: Object.fromEntries(options.map(([name, values], i) => [name, values[picks[i]!]!])),
      seed: row + 1,
    }),
  );
}

const opened = (protocol: Protocol, model: SweptModel): Run =>
  monitored(startRun(protocol, setupOf(protocol, model)));

const originOf = (protocol: Protocol, model: SweptModel): Origin => ({
  start: writeModel(protocol, model.nodes, model.options),
  from: latest(opened(protocol, model)),
});

const alarmAt = ({ monitor, broken }: Moment): string | undefined => (monitor?.wrong[0] ?? broken[0])?.says;

/** A lease assumes punctual timers, so it is off in the random search, and gets a timed run instead. */
export function wrongStepOrViolation(
  protocol: Protocol,
  model: SweptModel,
  runs: number,
): string | undefined {
  const hasLease = Number(model.options.lease) > 0;
  const origin = originOf(protocol, hasLease ? { ...model, options: { ...model.options, lease: 0 } } : model);
  const search = new RandomSearch(protocol, [], () => true, model.seed);
  while (search.runs < runs) {
    const { wrong } = search.run(() => origin).trial;
    if (wrong) return alarmAt(wrong.moment);
  }
  return hasLease
    ? alarmAt(latest(monitored(timedRun(protocol, setupOf(protocol, model), 1000))))
    : undefined;
}

export function stall(protocol: Protocol, model: SweptModel, runs: number): string | undefined {
  const origin = originOf(protocol, model);
  const search = new ProgressSearch(protocol, { off: [] }, new Rng(model.seed), () => () => true);
  for (let i = 0; i < runs; i++) {
    const found = search.run(() => origin)?.();
    if (found) return `${found.says} ${found.stall?.why}`;
  }
  return undefined;
}

/** In virtual ms. */
const LOAD = { pace: 100, lasts: 1500, slowerBy: 50 };

/** A slow link holds a heartbeat or two and a few requests, each with its answer. */
const MOST_PER_LINK = 12;

/** Submits steady requests while one follower is behind a slow link, and watches how many messages each link holds. */
export function flood(protocol: Protocol, model: SweptModel): string | undefined {
  const run = opened(protocol, model);
  const world = (): World => latest(run).world;
  advance(run, 500);
  const { ids } = world().setup.cluster;
  const slow = replicasOf(world()).find((id) => !protocol.facts.node(nodeOf(world(), id), world()).leads);
  if (slow && ids.length > 1)
    act(run, {
      kind: 'slow',
      links: linksBetween(
        [slow],
        ids.filter((id) => id !== slow),
      ),
      by: LOAD.slowerBy,
    });
  for (let until = 500 + LOAD.pace; until <= 500 + LOAD.lasts; until += LOAD.pace) {
    for (const request of protocol.requests(world()).slice(0, 1)) act(run, request);
    advance(run, until);
    act(run, { kind: 'wait', until });
    const links = world()
      .inFlight.map(({ from, to }) => `${from} to ${to}`)
      .sort();
    const full = links.find((link, i) => link === links[i + MOST_PER_LINK]);
    if (full) return `At ${until} ms, more than ${MOST_PER_LINK} messages are in flight from ${full}.`;
  }
  return alarmAt(latest(run));
}
