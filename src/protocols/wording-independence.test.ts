/** Scrambling all of a protocol's display text changes neither a search's result nor the grouping of its events. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { reworded } from '../../tools/testing/scramble.ts';
import { listEvents } from '../app/explanation/event-list.ts';
import { DEFAULT_BOUNDS } from '../features/checker/logic/exhaustive/bounds.ts';
import { searchClustersOf, writeModel } from '../features/checker/logic/models.ts';
import { searching } from '../features/checker/logic/search.ts';
import { PROGRESS, type Search } from '../features/checker/logic/search-types.ts';
import { withLemmas } from '../simulator/drivers/monitor.ts';
import { act, advance, latest } from '../simulator/drivers/run.ts';
import { leadersOf } from '../engine/facts.ts';
import type { Protocol } from '../engine/protocol.ts';
import { openRun } from '../playback/lab/open-run.ts';
import { workloadOf } from '../playback/lab/workload.ts';
import { openScenario } from '../playback/player/scenario.ts';
import { keyEventsOf } from '../simulator/timeline/key-events.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

/** The clock advances at each reading, so the search is the same on any machine. */
function resultOf(protocol: Protocol, given: Partial<Search>) {
  let ms = 0;
  const search: Search = {
    protocol: protocol.id,
    start: writeModel(protocol, searchClustersOf(protocol)[0]!, {}),
    off: [],
    seek: (given.off ?? []).flatMap((rule) => protocol.switches[rule]!.breaks),
    search: 'random',
    elsewhere: true,
    bounds: DEFAULT_BOUNDS,
    seed: 1,
    seconds: 3,
    states: 1000,
    share: { index: 0, of: 1 },
    ...given,
  };
  const course = searching(
    protocol,
    search,
    (start) => openRun(protocol, { protocol: protocol.id, ...start }).run,
    [],
    () => (ms += 2),
  );
  let step = course.next();
  while (!step.done) step = course.next();
  const { ending, found, progress } = step.value;
  const { walks, steps, states, tried } = progress;
  const { property, start, timed, wrongStep } = found ?? {};
  return {
    ending,
    walks,
    steps,
    states,
    tried,
    property,
    start,
    cause: wrongStep && [wrongStep.lemma, wrongStep.at],
    round: timed?.stall?.round.map(({ moments }) => moments),
  };
}

describe('a search', () => {
  /** With lemmas, as users search. The runs that a find takes vary tenfold by seed, and it ends the search, so the limit is generous. */
  async function findsTheSame(id: string, rule: string): Promise<void> {
    const protocol = await withLemmas(protocols[id]!);
    const given = { off: [rule], seconds: 20 };
    const plain = resultOf(protocol, given);
    expect(plain.property).toBeDefined();
    expect(resultOf(reworded(protocol), given)).toEqual(plain);
  }

  it('finds the same counterexample in Paxos, after as many steps', () => findsTheSame('paxos', 'PSW-CHECK'));

  it.each([
    ['raft', 'SW-CONSIST'],
    ['multi-paxos', 'PSW-VALUE'],
    ['vr', 'VSW-KEEP'],
    ['pbft', 'BSW-COMMIT'],
    ['two-phase-commit', 'TSW-VOTE-DISK'],
  ])('finds the same counterexample in %s without %s', { tags: 'slow' }, findsTheSame);

  it('finds the same stall', { tags: 'slow' }, () => {
    const given = { off: ['SW-RANDOM'], seek: [PROGRESS], seconds: 60 };
    const plain = resultOf(protocols.raft!, given);
    expect(plain.round?.length).toBeGreaterThan(0);
    expect(resultOf(reworded(protocols.raft!), given)).toEqual(plain);
  });

  it.each(['raft', 'paxos'])('visits the same states of %s within a bound on epochs', (id) => {
    const given = {
      search: 'exhaustive',
      elsewhere: false,
      bounds: { ...DEFAULT_BOUNDS, epoch: 1 },
    } as const;
    const plain = resultOf(protocols[id]!, given);
    expect(plain.states).toBeGreaterThan(100);
    expect(resultOf(reworded(protocols[id]!), given)).toEqual(plain);
  });
});

/** The lab's list for a run with its workload, in which the leader or else the first node crashes. */
function listOf(protocol: Protocol) {
  const { run, start } = openScenario(protocol, protocol.scenarios[0]!);
  advance(run, Infinity, 150, workloadOf(protocol));
  const { world } = latest(run);
  act(run, {
    kind: 'crash',
    node: (leadersOf(protocol.facts, world)[0] ?? world.nodes.find(({ up }) => up)!).id,
  });
  advance(run, Infinity, 200, workloadOf(protocol));
  const { events } = keyEventsOf({ protocol, branch: run.branch, start });
  return { events, listed: listEvents(protocol, run.branch, events) };
}

it.each(Object.values(protocols))('$id: the lab finds and groups the same events', (protocol) => {
  const [plain, garbled] = [listOf(protocol), listOf(reworded(protocol))];
  const grouping = ({ listed }: typeof plain) =>
    listed.map(({ index, number, kind }) => [index, number, kind]);
  expect(garbled.events).toEqual(plain.events);
  expect(grouping(garbled)).toEqual(grouping(plain));
});

it('really scrambles the text, of a list that is really grouped', () => {
  const [plain, garbled] = [listOf(protocols.raft!), listOf(reworded(protocols.raft!))];
  expect(plain.listed.length).toBeLessThan(plain.events.length / 2);
  expect(plain.listed[0]!.text).toMatch(/leads term 1/);
  expect(garbled.listed[0]!.text).toMatch(/leads ¿mret 1/);
});
