/** Tests of signal reading, voting and views. The incident itself is in `scenes`. */
import { describe, expect, it } from 'vitest';
import { act, advance, latest, type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { languageOf } from '../../course/lesson/language/script.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { viewModel } from './view-model.ts';
import { scenarios } from './scenarios.ts';
import { shuttle } from './shuttle.ts';
import { read, thresholdOf } from './signal.ts';
import { groupsOf, majorityOf } from './vote.ts';

const nodes = { box: 1, computer: 4 };

const states = (...texts: readonly string[]) => new Map(texts.map((text, i) => [`GPC${i + 1}`, text]));

describe('reading and counting', () => {
  it('applies each computer’s threshold', () => {
    const ids = ['GPC1', 'GPC2', 'GPC3', 'GPC4'];
    expect(ids.map(thresholdOf)).toEqual([0.4, 0.48, 0.42, 0.55]);
    const bits = (level: number) => ids.map((id) => read(id, level)).join('');
    expect([1, 0.5, 0.45, 0.41].map(bits)).toEqual(['1111', '1110', '1010', '1000']);
    expect(ids.map((id) => read(id, thresholdOf(id))).join('')).toBe('1111');
  });
  it.each([
    [['1', '1', '1', '1'], '4', '1'],
    [['1', '1', '1', '0'], '3-1', '1'],
    [['1', '1', '0', '0'], '2-2', undefined],
    [['a', 'b', 'a', 'c'], '2-1-1', undefined],
    [['a', 'b', 'a'], '2-1', 'a'],
    [['a', 'b'], '1-1', undefined],
  ])('%j is %s, and its majority %s', (texts, split, majority) => {
    expect(groupsOf(states(...texts)).join('-')).toBe(split);
    expect(majorityOf(states(...texts))).toBe(majority);
  });
});

/** A run of that scenario, played to its end. */
function played(id: string): Run {
  const { run } = openScenario(
    shuttle,
    scenarios.find((one) => one.id === id)!,
  );
  act(run, { kind: 'hold', held: false });
  advance(run, 10_000);
  return run;
}

describe('scenarios without intervention', () => {
  it.each([
    ['history', '1-1-1-1', ['HEALTHY', 'SAME-INPUT', 'SAME-STATE']],
    ['agreed', '4', []],
    ['launch', '4', []],
    ['sound', '4', []],
    ['tie', '2-2', ['SAME-STATE']],
    ['three', '3', []],
  ])('%s ends %s', (id, split, broken) => {
    const { world, broken: found } = latest(played(id));
    expect(viewModel.signal!(world)!.split).toBe(split);
    expect(found.map(({ property }) => property).sort()).toEqual(broken);
  });
});

describe('view model', () => {
  it('shows the signal, the readings and the split', () => {
    const { world } = latest(played('history'));
    const scope = viewModel.signal!(world)!;
    expect(scope.samples.map(({ level }) => level)).toEqual([1, 0.5, 0.45, 0.41]);
    expect(scope.samples.map(({ bits }) => bits.map(({ bit }) => bit).join(''))).toEqual([
      '1111',
      '1110',
      '1010',
      '1000',
    ]);
    expect(scope.states.map(({ text }) => text)).toEqual(['1111', '1100', '1110', '1000']);
    expect(scope.states.map(({ group }) => group === 0)).toEqual([false, true, false, true]);
    expect(scope.says).toContain('No state has a majority');
  });
  it('starts with no readings and no split', () => {
    const scope = viewModel.signal!(latest(startRun(shuttle, setupOf(shuttle, { nodes }))).world)!;
    expect([scope.split, scope.samples[0]!.bits]).toEqual(['', []]);
  });
  it('puts the MDM above the computers', () => {
    const { world } = latest(startRun(shuttle, setupOf(shuttle, { nodes })));
    expect(viewModel.rows!(world)).toEqual([['MDM'], ['GPC1', 'GPC2', 'GPC3', 'GPC4']]);
  });
  it('outlines the agreeing computers while they are a majority', () => {
    const run = played('history');
    const loops = run.branch.moments
      .slice(1)
      .flatMap(({ index }) => viewModel.quorums(eventAt(run.branch, index)!).map(({ says }) => says));
    expect(new Set(loops)).toContain('3 of 4 in state 11');
    expect(new Set(loops)).toContain('3 of 3 in state 11; GPC4 voted out');
    expect(new Set(loops)).toContain('2 of 3 in state 111');
    expect(viewModel.quorums(eventAt(run.branch, latest(run).index)!)).toEqual([]);
  });
  it('lists readings only if they are exchanged', () => {
    expect(viewModel.received!(latest(played('history')).world)).toBeUndefined();
    const rows = viewModel.received!(latest(played('agreed')).world)!.rows;
    expect(rows.map(({ cells }) => cells.map((cell) => cell?.value?.text).join(''))).toEqual(
      Array.from({ length: 4 }, () => '1000'),
    );
    expect(rows[3]).toMatchObject({ result: { text: '0' }, why: '1 of 4 read 1' });
  });
  it('reports whether the fault bound holds', () => {
    const bound = (id: string) => viewModel.faultBound!(latest(played(id)).world)!.holds;
    expect(['agreed', 'three', 'history'].map(bound)).toEqual([true, true, false]);
    const two = startRun(shuttle, setupOf(shuttle, { nodes: { box: 1, computer: 2 } }));
    expect(viewModel.faultBound!(latest(two).world)).toEqual({
      holds: false,
      says: 'An MDM and 2 computers cannot tolerate one Byzantine fault: that takes four nodes.',
    });
  });
  it.each(scenarios)('$id: every node, field and message has a description', (scenario) => {
    const { run } = openScenario(shuttle, scenario);
    advance(run, latest(run).world.now + 310);
    const { world } = latest(run);
    for (const node of world.nodes) {
      expect(viewModel.nodeDisplay(node, world).role).not.toBe('');
      expect(viewModel.fields(node, world).length).toBeGreaterThan(2);
    }
    for (const message of world.inFlight)
      expect(viewModel.messageDisplay(message, world).says).toContain(message.to);
  });
});

describe('verbs', () => {
  const tried = (lines: readonly string[]) => {
    const run = startRun(shuttle, setupOf(shuttle, { nodes, held: true }));
    for (const text of lines) {
      const line = languageOf(shuttle).action(text, { nodes: latest(run).world.setup.cluster.ids });
      if (!line.ok) throw new Error(line.message);
      line.play(run, 0);
    }
  };
  it.each([
    [['vote'], 'there is no input yet: use "next signal" first'],
    [
      ['next sample', 'next sample', 'next sample', 'next sample', 'next signal'],
      'there is no further sample',
    ],
    [['crash MDM', 'next signal'], 'MDM is down'],
  ])('%j cannot be done', (lines, why) => {
    expect(() => tried(lines)).toThrow(why);
  });
});
