/** Tests of manual mode and FloodSet that the scenes do not cover. */
import { describe, expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { randomWalk } from '../../simulator/drivers/random-walk.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { initialWorld } from '../../engine/perform.ts';
import type { Options } from '../../engine/world.ts';
import { languageOf } from '../../course/lesson/language/script.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { sentencesOf } from '../../views/narration/narration.ts';
import { readRequest } from './manual.ts';
import { consensus } from './consensus.ts';
import { viewModel } from './view-model.ts';
import { scenarios } from './scenarios.ts';
import type { ProcessState } from './state.ts';
import { switches } from './switches.ts';

const flood = { rule: 'flood', inputs: '10 0 5 7 3' };
const [three, fiveServers] = [{ process: 3 }, { process: 5 }];

/** Evaluates a claim in the initial state of five processes. */
function startClaim(text: string): boolean | string {
  const run = startRun(consensus, setupOf(consensus, { nodes: fiveServers }));
  const claim = languageOf(consensus).claim(text, { nodes: latest(run).world.setup.cluster.ids });
  if (!claim.ok) throw new Error(claim.message);
  const { world, history } = latest(run);
  return claim.test({ world, history, before: world, facts: consensus.facts, events: [], broken: [] });
}

describe('given', () => {
  const node = initialWorld(consensus, setupOf(consensus, { nodes: three })).nodes[0]!;
  it.each([
    ['proposes 7', { input: '7', decisions: [], known: ['7'] }],
    ['proposes nothing', { input: null, decisions: [] }],
    ['proposes 7, decided 5', { input: '7', decisions: ['5'] }],
  ])('"%s"', (text, state) => {
    expect(consensus.kinds.process!.given!(text, node).state).toMatchObject(state);
  });
  it('rejects other text', () => {
    expect(() => consensus.kinds.process!.given!('decided 5', node)).toThrow('not a process state');
  });
});

describe('claims', () => {
  it.each([
    ['P1 decided 10', 'P1 has decided nothing'],
    ['P1 proposed 3', 'P1 proposed 10'],
    ['P1 proposed nothing', 'P1 proposed 10'],
    ['P2 received 10 from P1', 'P2 received nothing from P1'],
    ['P1 knows 0 10', 'P1 knows 10'],
    ['99 was proposed by some process', 'no process proposed 99'],
    ['99 was proposed by a correct process', 'no process proposed 99'],
    ['every correct process proposed 10', 'P2 proposes 0'],
    ['round of P1 is 1', 'round of P1 is 0'],
    ['messages in all are 3', 'there were 0'],
  ])('"%s" fails and reports the actual state', (text, instead) => {
    expect(startClaim(text)).toBe(instead);
  });
  it('distinguishes a crashed proposer from a correct one', () => {
    const run = startRun(consensus, setupOf(consensus, { nodes: three, options: { inputs: '10 0 5 7 3' } }));
    act(run, { kind: 'crash', node: 'P1' });
    const { world, history } = latest(run);
    const claim = languageOf(consensus).claim('10 was proposed by a correct process', { nodes: [] });
    expect(
      claim.ok &&
        claim.test({ world, history, before: world, facts: consensus.facts, events: [], broken: [] }),
    ).toBe('P1 proposed it, and crashed');
  });
});

describe('commands', () => {
  it.each([
    ['propose 7', { kind: 'propose', value: '7' }],
    ['Decide cat', { kind: 'decide', value: 'cat' }],
    ['tell', { kind: 'tell' }],
    ['give up', { kind: 'give up' }],
    ['begin', { kind: 'begin' }],
    ['decide', undefined],
    ['decide 1 2', undefined],
    ['decide ?', undefined],
    ['decide elephants', undefined],
    ['tell P2', undefined],
    ['', undefined],
  ])('"%s"', (command, request) => {
    expect(readRequest(command)).toEqual(request);
  });
  it('refuses an invalid command with a reason', () => {
    const run = startRun(consensus, setupOf(consensus, { nodes: three }));
    const why = (command: string) =>
      sentencesOf(
        consensus,
        eventAt(run.branch, act(run, { kind: 'command', node: 'P3', command }).index)!,
      )[0];
    expect(why('dance')).toBe('P3 does nothing: the commands are propose 7, send, decide 7, begin and halt.');
    expect(why('tell')).toBe('P3 does nothing: it has proposed nothing yet.');
    act(run, { kind: 'command', node: 'P3', command: 'propose 7' });
    expect(why('propose 8')).toBe('P3 does nothing: it has already proposed 7.');
    act(run, { kind: 'command', node: 'P3', command: 'give up' });
    expect(why('decide 7')).toBe('P3 does nothing: it has halted.');
  });
  it.each([
    ['next round', 'no round is in progress: use "rounds begin" first', {}],
    ['P3 broadcasts', 'P3 rejects the command: it has proposed nothing yet', {}],
    ['P1 decides 10', 'P1 rejects the command: it is running FloodSet', flood],
  ])('"%s" cannot be done: %s', (text, why, options) => {
    const run = startRun(consensus, setupOf(consensus, { nodes: fiveServers, options }));
    const line = languageOf(consensus).action(text, { nodes: latest(run).world.setup.cluster.ids });
    expect(() => line.ok && line.play(run, 0)).toThrow(why);
  });
});

describe('FloodSet', () => {
  it.each([
    [3, 0, 6],
    [4, 2, 24],
    [5, 1, 40],
  ])('sends at most n(n-1) messages per round: n=%i, f=%i, %i in total', (n, f, count) => {
    const run = startRun(consensus, setupOf(consensus, { nodes: { process: n }, options: { ...flood, f } }));
    advance(run, 5000);
    expect(
      latest(run)
        .world.nodes.flatMap(({ sent }) => sent)
        .reduce((a, b) => a + b),
    ).toBe(count);
    expect(latest(run).world.nodes.every(({ state }) => (state as { hasHalted: boolean }).hasHalted)).toBe(
      true,
    );
  });
  it.each([2, 3])('tolerates %i crashes at any time', (f) => {
    let crashes = 0;
    for (let seed = 1; seed <= 300; seed++) {
      const setup = setupOf(consensus, { nodes: fiveServers, seed, options: { ...flood, f } });
      const faultRates = { fault: 0.15, request: 0.02, cut: 0 };
      const { broken, actions } = randomWalk(consensus, setup, seed, 220, { faultRates });
      expect(broken, `seed ${seed}`).toEqual([]);
      crashes += actions.filter(({ kind }) => kind === 'crash').length;
    }
    expect(crashes).toBeGreaterThan(100);
  });
  it('fails in some random run with one round too few', () => {
    const found = Array.from({ length: 400 }, (_, seed) => {
      const setup = setupOf(consensus, { nodes: fiveServers, seed, options: flood });
      const faultRates = { fault: 0.2, request: 0, cut: 0 };
      return randomWalk(consensus, setup, seed, 120, { off: ['CSW-ROUNDS'], faultRates }).broken[0]?.property;
    });
    expect(found).toContain('AGREE');
  });
});

describe('view model', () => {
  const worldWith = (options: Options) =>
    initialWorld(consensus, setupOf(consensus, { nodes: fiveServers, options }));
  it('shows the input and decision on the card', () => {
    const run = startRun(consensus, setupOf(consensus, { nodes: fiveServers }));
    act(run, { kind: 'command', node: 'P3', command: 'decide 10' });
    const { world } = latest(run);
    const cards = world.nodes.map((node) => viewModel.nodeDisplay(node, world).card?.map(({ text }) => text));
    expect(cards.slice(1, 4)).toEqual([
      ['X = 0', 'undecided'],
      ['X = ?', 'decided 10'],
      ['X = 5', 'undecided'],
    ]);
    expect(viewModel.nodeDisplay(world.nodes[2]!, world).decision).toEqual({ text: '10', tone: 'accent' });
  });
  it('marks a value that was never proposed', () => {
    const run = startRun(consensus, setupOf(consensus, { nodes: fiveServers }));
    act(run, { kind: 'command', node: 'P3', command: 'decide 4' });
    const { world } = latest(run);
    expect(viewModel.nodeDisplay(world.nodes[2]!, world).decision?.tone).toBe('bad');
  });
  it('lists received values with a summary', () => {
    const run = startRun(consensus, setupOf(consensus, { nodes: three, options: { ...flood, f: 0 } }));
    const heard = () => viewModel.received!(latest(run).world)!;
    expect(heard().says).toBe('No process has decided yet.');
    advance(run, 1000);
    const [first] = heard().rows;
    expect(first).toMatchObject({ label: 'P1: X = 10', result: { text: '10' }, why: 'of 0, 5, 10' });
    expect(first?.cells.map((cell) => cell?.value?.text)).toEqual([undefined, '0', '5']);
    expect(heard().says).toBe('Decided: 10. Every running process has decided.');
  });
  it('shows a missing message in a single-round run', () => {
    const run = startRun(
      consensus,
      setupOf(consensus, { nodes: three, options: { ...flood, f: 0 }, held: true }),
    );
    playLines(run, ['next round', 'crash P1 after reaching P2', 'next round']);
    const cells = viewModel.received!(latest(run).world)!.rows[2]!.cells;
    expect(cells.map((cell) => cell?.missing)).toEqual([true, false, undefined]);
  });
  it('says how many crashes the rounds tolerate', () => {
    expect(viewModel.faultBound!(worldWith({}))).toBeUndefined();
    expect(viewModel.faultBound!(worldWith(flood))).toEqual({
      holds: true,
      says: '2 rounds tolerate 1 crash; 0 so far.',
    });
    const run = startRun(consensus, setupOf(consensus, { nodes: three, options: { ...flood, f: 0 } }));
    act(run, { kind: 'crash', node: 'P1' });
    expect(viewModel.faultBound!(latest(run).world)).toEqual({
      holds: false,
      says: '1 round tolerates 0 crashes; 1 so far.',
    });
  });
});

describe('rounds', () => {
  it('buffers an early message until its round ends', () => {
    const run = startRun(consensus, setupOf(consensus, { nodes: three, options: flood, held: true }));
    playLines(run, ['next round', 'deliver Values P2->P1', 'deliver Values P3->P1', 'fire round of P1']);
    playLines(run, ['drop Values P1->P2', 'drop Values P3->P2', 'settle', 'fire round of P2']);
    // P1 sent 0 and 5 in round 2, but P2 has only finished round 1.
    expect((latest(run).world.nodes[1]!.state as ProcessState).known).toEqual(['0']);
    playLines(run, ['settle', 'fire round of P2', '? P2 knows 0 5']);
  });
});

describe('reset', () => {
  it('clears the message count and the crash history', () => {
    const run = startRun(
      consensus,
      setupOf(consensus, { nodes: three, options: { ...flood, f: 0 }, held: true }),
    );
    playLines(run, ['next round', 'crash P1', 'reset', '? messages in all are 0']);
    playLines(run, ['? P1 proposed 10']);
    expect(latest(run).history).toMatchObject({ crashed: [] });
  });
});

describe('termination', () => {
  it('is not required of a restarted process', () => {
    const undecided = (...lines: readonly string[]) => {
      const run = startRun(consensus, setupOf(consensus, { nodes: three, held: true }));
      playLines(run, [...lines, 'P1 halts']);
      return latest(run).broken.map(({ property }) => property);
    };
    expect(undecided()).toEqual(['TERM']);
    expect(undecided('crash P1', 'restart P1')).toEqual([]);
  });
});

describe('scenarios', () => {
  it.each(scenarios)('$id can be opened', (scenario) => {
    const { run } = openScenario(consensus, scenario);
    const { world, broken } = latest(run);
    expect(broken).toEqual([]);
    for (const node of world.nodes) {
      expect(viewModel.nodeDisplay(node, world).role).not.toBe('');
      expect(viewModel.fields(node, world).length).toBeGreaterThan(3);
    }
    for (const message of world.inFlight)
      expect(viewModel.messageDisplay(message, world).says).toContain(message.from);
    expect(viewModel.received!(world)!.rows).toHaveLength(world.nodes.length);
  });
});

it('lists the properties that no switch violates', () => {
  const named = new Set(Object.values(switches).flatMap(({ breaks }) => breaks));
  expect(Object.keys(consensus.properties).filter((id) => !named.has(id))).toEqual(['UNANIMITY', 'TERM']);
});
