/** Whatever is drawn as committed, chosen or decided and is then lost raises a violation, and the published rules never raise one. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Action, linksBetween } from '../../../src/engine/action.ts';
import { benignFaults, enabled, faults } from '../../../src/engine/enabled.ts';
import type { Protocol } from '../../../src/engine/protocol.ts';
import type { NodeId, World } from '../../../src/engine/world.ts';
import { contextAt } from '../../../src/playback/explanation/claims/claim.ts';
import { standingOf } from '../../../src/playback/explanation/claims/entries.ts';
import { workloadOf } from '../../../src/playback/lab/workload.ts';
import { allProtocols } from '../../../src/protocols/index.ts';
import { mixedOptions } from '../../../src/features/checker/logic/models.ts';
import { isBeyondRules } from '../../../src/simulator/drivers/dead-end.ts';
import { faultRatesOf, randomWalkFrom } from '../../../src/simulator/drivers/random-walk.ts';
import { act, advance, latest, type Run, startRun } from '../../../src/simulator/drivers/run.ts';
import { setupOf } from '../../../src/simulator/drivers/setup.ts';
import type { Moment } from '../../../src/simulator/timeline/timeline.ts';
import { NO_MARKS } from '../../../src/views/shared/subject/marks.ts';
import { cellAt, knows, readLogs } from '../../../src/views/shared/value/entries.ts';
import { testRandomRuns } from '../../testing/random-runs.ts';
import { runOf as runOfScene, scenesOf } from '../../testing/scenes.ts';

const KINDS = [
  'play',
  'play',
  'commit',
  'commit',
  'walk',
  'cut',
  'heal',
  'timeout',
  'power',
  'power',
  'sweep',
] as const;

interface Move {
  readonly kind: (typeof KINDS)[number];
  /** Chooses among the move's possibilities. */
  readonly n: number;
}

interface Plan {
  readonly seed: number;
  readonly off: readonly string[];
  /** The disks do not sync, and any number of nodes may crash. */
  readonly isReckless: boolean;
  readonly moves: readonly Move[];
}

const plansOf = (protocol: Protocol, isPublished: boolean): fc.Arbitrary<Plan> => {
  const switches = Object.keys(protocol.switches);
  return fc.record({
    seed: fc.noShrink(fc.integer({ min: 1, max: 1e6 })),
    off: fc.subarray(isPublished ? [] : switches, {
      maxLength: isPublished ? 0 : Math.min(3, switches.length),
    }),
    isReckless: isPublished ? fc.constant(false) : fc.constantFrom(false, false, false, true),
    moves: fc.array(fc.record({ kind: fc.constantFrom(...KINDS), n: fc.noBias(fc.nat(999)) }), {
      minLength: 8,
      maxLength: 30,
      size: 'max',
    }),
  });
};

function make(run: Run, { kind, n }: Move, isReckless: boolean): void {
  const { protocol } = run;
  const { world, history } = latest(run);
  const one = (actions: readonly Action[]): readonly Action[] =>
    actions.slice(n % actions.length).slice(0, 1);
  let actions: readonly Action[] = [];
  if (kind === 'walk' || protocol.faults || protocol.inRounds)
    ({ actions } = randomWalkFrom(protocol, latest(run), n, 30, { faultRates: faultRatesOf(n) }));
  else if (kind === 'play') advance(run, Infinity, n % 60, workloadOf(protocol));
  else if (kind === 'commit') {
    // Faults are most dangerous just after a commit, before any node knows of it.
    const was = protocol.commitment?.log(world, history).through;
    for (let left = 60; left > 0; left--) {
      advance(run, Infinity, 1, workloadOf(protocol));
      if (protocol.commitment?.log(latest(run).world, latest(run).history).through !== was) break;
    }
  } else if (kind === 'cut') {
    const { ids } = world.setup.cluster;
    const side = ids.filter((_, i) => (n >> i) & 1);
    actions = [
      {
        kind,
        links: linksBetween(
          side,
          ids.filter((id) => !side.includes(id)),
        ),
      },
    ];
  } else if (kind === 'heal') actions = [{ kind }];
  else if (kind === 'sweep') actions = world.inFlight.map(({ id }) => ({ kind: 'drop', message: id }));
  else if (kind === 'timeout') actions = one(enabled(world).filter((action) => action.kind === 'fire'));
  else
    actions = one(
      (isReckless ? faults(world) : benignFaults(protocol, world)).filter((action) => 'node' in action),
    );
  for (const action of actions) act(run, action, 'user', latest(run).world.now + 1);
}

function runOf(protocol: Protocol, { seed, off, isReckless, moves }: Plan): Run {
  const nodes = protocol.searchClusters[seed % protocol.searchClusters.length]!;
  const run = startRun(protocol, setupOf(protocol, { nodes, seed, options: mixedOptions(protocol, seed) }));
  for (const rule of off) act(run, { kind: 'switch', rule, on: false });
  if (isReckless && !protocol.faults)
    for (const { id, kind } of latest(run).world.nodes)
      if (kind !== 'client') act(run, { kind: 'disk', node: id, syncs: false });
  try {
    for (const move of moves) if (latest(run).broken.length === 0) make(run, move, isReckless);
  } catch (error) {
    if (!isBeyondRules(error, latest(run))) throw error;
  }
  return run;
}

/** Follows the moments of a run, and returns what is wrong with each if no property is violated. */
interface Watcher {
  readonly green: ReadonlyMap<unknown, unknown>;
  look(moment: Moment): Iterable<string>;
}

const isCorrect = (world: World, id: NodeId): boolean => !(id in world.byzantine);

function watchLogs(run: Run): Watcher {
  const { protocol } = run;
  /** `by` is the highest epoch that any node had reached when it turned green. */
  const green = new Map<number, { name: string; by: number }>();
  let holders = new Set<string>();
  function* look(moment: Moment): Iterable<string> {
    const { world } = moment;
    const { logs, last, entriesAt, decided } = readLogs({ ...protocol, moment }, NO_MARKS);
    const epochs = new Map(world.nodes.map((node) => [node.id, protocol.facts.node(node, world).epoch ?? 0]));
    const [held, bySlot] = [holders, [...logs.values()][0]!.bySlot];
    const nameOf = ({ text, epoch }: { text: string; epoch: number }): string =>
      bySlot ? text : `${text} of ${epoch}`;
    holders = new Set();
    // PBFT counts correct replicas, so an entry stops being committed if one of them turns out not to be.
    if (moment.action?.kind === 'turn')
      for (const index of green.keys()) if (!decided!.at(index)) green.delete(index);
    for (let index = 1; index <= last; index++)
      for (const [node, log] of logs) {
        const [entry] = isCorrect(world, node) ? entriesAt(node, index) : [];
        if (!entry) continue;
        const [place, isGreen] = [`${node} at ${index}`, entry.marks.includes('committed')];
        if (isGreen && !green.has(index))
          green.set(index, { name: nameOf(entry), by: Math.max(...epochs.values()) });
        if (isGreen) holders.add(place);
        if (standingOf(contextAt(run, moment.index), { node, position: index }).isCommitted !== isGreen)
          yield `${place}: the explanation disagrees with the picture`;
        const first = green.get(index);
        if (!first) continue;
        if (isGreen !== (nameOf(entry) === first.name))
          yield `${place}: ${entry.says}, but ${first.name} was green`;
        if (!isGreen && knows(log, entry))
          yield `${place}: ${entry.text} is known to be committed, but ${first.name} was green`;
        if (!isGreen && held.has(place) && (bySlot ? entry.epoch : epochs.get(node)!) >= first.by)
          yield `${place}: ${first.name} is overwritten`;
      }
    for (const [index, { name }] of green) {
      const exists = [...logs.values()].some((log) => {
        const cell = cellAt(log, index);
        return cell ? nameOf(cell) === name : index < log.first;
      });
      if (!exists && Object.keys(world.byzantine).length === 0)
        yield `no copy of ${name} is left at ${index}`;
      if (decided!.at(index)?.lost !== false)
        yield `${name} at ${index} is marked as lost, or no longer as committed`;
    }
  }
  return { green, look };
}

function watchDecisions({ protocol: { facts, viewModel } }: Run): Watcher {
  const green = new Map<string, NodeId>();
  function* look({ world, history }: Moment): Iterable<string> {
    const nodes = world.nodes.map((node) => ({ id: node.id, ...facts.node(node, world) }));
    for (const [value, id] of green) if (!isCorrect(world, id)) green.delete(value);
    for (const { id, decision } of nodes)
      if (decision !== undefined && isCorrect(world, id))
        green.set(typeof decision === 'string' ? decision : JSON.stringify(decision), id);
    const rows = viewModel.ledger?.(world, history)?.rows.filter(({ chosen }) => chosen) ?? [];
    for (const { cells } of rows) {
      const values = cells.flatMap(({ state, value }) => (state === 'accepted' ? value! : []));
      // In a fast ballot, a minority may have accepted another value.
      const chosen = values.find(
        (value) => 2 * values.filter((other) => other === value).length > values.length,
      );
      if (chosen === undefined) continue;
      green.set(chosen, '');
      if (!nodes.some(({ vote }) => vote === chosen)) yield `no copy of ${chosen} is left`;
    }
    if (green.size > 1) yield `${[...green.keys()].join(' and ')} were decided`;
  }
  return { green, look };
}

const protocols = Object.values(await allProtocols()).filter(
  ({ id, commitment, kinds, viewModel }) =>
    // Each customer of the ticket machines is meant to get another number.
    id !== 'tickets' &&
    (commitment !== undefined ||
      'ledger' in viewModel ||
      Object.values(kinds).some((kind) => 'decision' in kind)),
);

describe.each(protocols)('$id', (protocol) => {
  for (const isPublished of [false, true])
    testRandomRuns(
      isPublished
        ? 'loses nothing green, and violates nothing, by the published rules'
        : 'loses nothing green without a violation',
      { all: protocol.commitment ? 304 : 64, quick: 4, batch: 150 },
      ({ first, count }) => {
        let withGreen = 0;
        const property = fc.property(plansOf(protocol, isPublished), (plan) => {
          const run = runOf(protocol, plan);
          const watcher = protocol.commitment ? watchLogs(run) : watchDecisions(run);
          for (const moment of run.branch.moments)
            if (
              moment.broken.length === 0 &&
              moment.world.nodes !== run.branch.moments[moment.index - 1]?.world.nodes
            )
              expect([...watcher.look(moment)], `moment ${moment.index}`).toEqual([]);
          if (watcher.green.size > 0) withGreen++;
          if (isPublished)
            expect(latest(run).broken.filter(({ property: id }) => !protocol.unsafe?.includes(id))).toEqual(
              [],
            );
        });
        fc.assert(property, { seed: first, numRuns: count });
        expect(withGreen).toBeGreaterThanOrEqual(Math.floor(count / 10));
      },
    );
});

it('keeps a VR operation green when a new view takes the same request from an older one', () => {
  const protocol = protocols.find(({ id }) => id === 'vr')!;
  const run = runOfScene(scenesOf(protocol).find(({ file }) => file.includes('same-request'))!);
  const { moments } = run.branch;
  const committed = moments.filter(({ world, history }) => protocol.commitment!.log(world, history).at(1));
  expect(committed.at(-1)).toBe(latest(run));
  for (const moment of committed) {
    const { logs, entriesAt } = readLogs({ ...protocol, moment }, NO_MARKS);
    const green = [...logs.keys()].filter((node) => entriesAt(node, 1)[0]?.marks.includes('committed'));
    expect(green, `moment ${moment.index}`).toContain('S3');
    for (const node of green) expect(entriesAt(node, 1)[0]!.marks).not.toContain('conflict');
    expect(standingOf(contextAt(run, moment.index), { node: 'S3', position: 1 }).isCommitted).toBe(true);
  }
  expect(readLogs({ ...protocol, moment: latest(run) }, NO_MARKS).entriesAt('S1', 1)).toMatchObject([
    { text: 'a', epoch: 0, marks: expect.arrayContaining(['committed']) as unknown },
  ]);
});
