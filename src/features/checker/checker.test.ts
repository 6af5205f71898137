import { describe, expect, it, vi } from 'vitest';
import { type Counterexample, type Search, searching, type Start } from './logic/search.ts';
import { drawStart } from './logic/models.ts';
import { Rng } from './logic/rng.ts';
import { act, advance, latest, type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Action } from '../../engine/action.ts';
import { roll } from '../../engine/random.ts';
import { parseLesson } from '../../course/lesson/parser/parse.ts';
import { checkClaims } from '../../course/lesson/checks/check-claims.ts';
import { createPlayer, type Player } from '../../playback/player/player.ts';
import { openScenario, writeProtocolOptions } from '../../playback/player/scenario.ts';
import { consensus } from '../../protocols/consensus/consensus.ts';
import { allProtocols } from '../../protocols/index.ts';
import { paxos } from '../../protocols/paxos/paxos.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { openRun } from '../../playback/lab/open-run.ts';
import { ROUND_NOT_OVER } from '../../playback/player/actions.ts';
import { asLesson } from './as-lesson.ts';
import { possibleActions } from '../../../tools/testing/possible-actions.ts';
import { lineOf, openFound, withRuleOn } from './counterexample-run.ts';
import { baseOf, gameAt } from '../../playback/lab/adversary-game.ts';
import { goalOf, goalsOf, isReached, withGoals } from '../../playback/lab/goal.ts';
import { beginningOf, startAtMoment, isSameStart, labStartOf } from './lab-start.ts';
import { ruleEffectsAt, ruleEffectsOf } from '../../app/workbench/rule-effects.ts';
import { protectedBy } from './logic/sought.ts';
import { defaultSearchOptions, searchOf } from './search-options.ts';

const protocols = Object.values(await allProtocols());

const labStart = { scenario: 'three', seed: 1, options: '', start: 0 };
const three = (): Run =>
  openScenario(
    paxos,
    paxos.scenarios.find(({ id }) => id === 'three')!,
    { seed: 1 },
  ).run;

/** Searches Paxos with this rule off, using a fake clock. */
function findWithout(rule: string, seek: readonly string[]): Counterexample {
  const request: Search = {
    ...searchOf(paxos, { ...defaultSearchOptions, seek, search: 'random', where: 'beginning' }, [rule], {
      beginning: beginningOf(labStart),
      here: { ...beginningOf(labStart), off: [] },
    }),
    share: { index: 0, of: 1 },
  };
  const open = (start: Start): Run => openRun(paxos, { protocol: 'paxos', ...start }).run;
  let ms = 0;
  const search = searching(paxos, request, open, [], () => (ms += 2));
  let next = search.next();
  while (!next.done) next = search.next();
  return next.value.found!;
}

const found = findWithout('PSW-VALUE', ['X1']);
const opened = openFound(paxos, found);

function manualPlayer(player: Player) {
  player.dispatch({ kind: 'set-mode', mode: 'manual' });
  return player;
}

describe('a counterexample', () => {
  it('opens like its link, with the violation first appearing at the last step', () => {
    const { run, base, end } = opened;
    expect(end - base).toBe(found.length);
    const broken = run.branch.moments.map((moment) =>
      moment.broken.some(({ property }) => property === 'X1'),
    );
    expect(broken.indexOf(true)).toBe(end);
    expect(opened.says).toMatch(/chosen/);
  });

  it('is recognized among a player’s branches', () => {
    const player = createPlayer(three());
    expect(lineOf(player, opened.run)).toBeUndefined();
    player.adopt(opened.run);
    expect(lineOf(player, opened.run)).toBe(1);
  });

  it('opens beside the same actions with the rule on, which violate nothing', () => {
    const route = withRuleOn(paxos, found, opened);
    if (route.page !== 'beside') throw new Error('not beside');
    expect(route.left.userActions).toContain('PSW-VALUE');
    expect(route.right.userActions).not.toContain('PSW-VALUE');
    const right = openRun(paxos, { ...route.right, seed: route.seed });
    expect(right.warnings).toEqual([]);
    expect(latest(right.run).broken).toEqual([]);
    expect(latest(right.run).index).toBeGreaterThan(found.length / 2);
  });

  it('becomes a lesson whose claim is true', () => {
    const text = asLesson(opened, 'X1')!;
    const parsed = parseLesson(text);
    if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
    const { problems, claims } = checkClaims(parsed.lesson, paxos);
    expect(problems).toEqual([]);
    expect(claims).toHaveLength(1);
  });
});

describe('effects of a disabled rule', () => {
  it('are the steps whose result differs with the rule on', () => {
    const { effects, run } = opened;
    expect(effects.length).toBeGreaterThan(0);
    for (const { off, rules, index, instead } of effects) {
      expect(off).toBe('PSW-VALUE');
      expect(rules.map(({ rule }) => rule)).toEqual(['PR.2']);
      expect(run.branch.moments[index]!.fired.some(({ rule }) => rule === 'PR.2')).toBe(true);
      expect(instead).toBeDefined();
    }
  });

  it('are empty when all rules are on', () => {
    const run = three();
    act(run, { kind: 'command', node: 'P1', command: 'cat' });
    advance(run, 200, 40);
    expect(ruleEffectsOf(paxos, run.branch, 0)).toEqual([]);
  });

  it('name the rule that would have rejected the message', () => {
    const check = openFound(paxos, findWithout('PSW-CHECK', ['X1']));
    expect(check.effects.flatMap(({ rules }) => rules.map(({ rule }) => rule))).toContain('AC.2');
    expect(ruleEffectsAt(paxos, check.run.branch, 1)).toEqual([]);
  });
});

describe('with all rules on', () => {
  // Choices that pick the winners of a lottery can always undo a block.
  it.each(protocols.filter(({ followsLongestChain }) => !followsLongestChain))(
    'no choices violate a property of $title',
    (protocol) => {
      const nodes = protocol.searchClusters[0]!;
      const options = protocol.id === 'consensus' ? { rule: 'flood' } : {};
      for (let seed = 0; seed < 8; seed++) {
        const run = startRun(protocol, setupOf(protocol, { nodes, options }));
        for (let n = 0; n < 50; n++) {
          const { world } = latest(run);
          const all = possibleActions(protocol, world);
          const chosen = all[Math.floor(roll(seed, n) * all.length)];
          if (chosen) act(run, chosen, 'user', world.now + 1);
        }
        expect(latest(run).broken, `seed ${seed}`).toEqual([]);
      }
    },
  );

  it('rejects firing a timer in the middle of a round', () => {
    const run = startRun(
      consensus,
      setupOf(consensus, { nodes: { process: 3 }, options: { rule: 'flood' } }),
    );
    act(run, { kind: 'fire', node: 'P1', timer: 'round' });
    expect(latest(run).world.inFlight.length).toBeGreaterThan(0);
    const clocked = createPlayer(run);
    const player = manualPlayer(clocked);
    expect(player.act({ kind: 'fire', node: 'P2', timer: 'round' })).toBe(false);
    expect(player.store.getState().notice).toBe(ROUND_NOT_OVER);
    expect(latest(run).index).toBe(1);
    clocked.close();
  });
});

describe('a game', () => {
  const goal = goalOf(paxos, 'X1')!;

  it('starts after the rule switches and is won at the violation', () => {
    const { branch } = opened.run;
    expect(baseOf(branch, 0)).toBe(1);
    const end = branch.moments.length - 1;
    expect(gameAt(paxos, branch, 0, end, goal)).toEqual({ base: 1, steps: found.length, won: end });
    expect(gameAt(paxos, branch, 0, end - 1, goal)).toMatchObject({
      steps: found.length - 1,
      won: undefined,
    });
  });

  it('offers every property and reachability condition as a goal', () => {
    const reaching = {
      ...paxos,
      sometimes: {
        asked: {
          says: 'somebody asks',
          test: ({ inFlight }: { readonly inFlight: readonly unknown[] }) => inFlight.length > 0,
        },
      },
    };
    expect(goalsOf(reaching)[0]).toMatchObject({
      id: 'sometimes:asked',
      kind: 'reach',
      label: 'somebody asks',
    });
    expect(goalsOf(paxos).map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(paxos.properties)));
    const run = three();
    const asked = goalOf(reaching, 'sometimes:asked')!;
    expect(isReached(reaching, asked, latest(run))).toBe(false);
    act(run, { kind: 'command', node: 'P1', command: 'cat' });
    expect(isReached(reaching, asked, latest(run))).toBe(true);
    // The search treats the goal as an invariant that it is never reached.
    const sought = withGoals(reaching, ['sometimes:asked']);
    const again = openRun(sought, { protocol: 'paxos', ...beginningOf(labStart) }).run;
    act(again, { kind: 'command', node: 'P1', command: 'cat' });
    expect(latest(again).broken.map(({ property }) => property)).toEqual(['sometimes:asked']);
  });

  it('rejects unknown goal ids', () => {
    for (const id of ['', 'X99', '__proto__', 'toString', 'sometimes:toString', 'sometimes:'])
      expect(goalOf(paxos, id)).toBeUndefined();
  });
});

describe('the manual player', () => {
  const player = (): Player => {
    vi.stubGlobal('matchMedia', () => ({ matches: true }));
    return manualPlayer(createPlayer(three()));
  };
  const toA = (controller: Player, id: string): Action => ({
    kind: 'deliver',
    message: controller.moment().world.inFlight.find(({ to }) => to === id)!.id,
  });

  it('triggers no events on its own, even overdue ones', () => {
    const controller = player();
    controller.act({ kind: 'command', node: 'P1', command: 'cat' });
    controller.act({ kind: 'crash', node: 'L1' });
    for (let n = 0; n < 12; n++) controller.act({ kind: n % 2 === 0 ? 'restart' : 'crash', node: 'L1' });
    controller.play();
    controller.toggle();
    controller.stepEvent(1);
    controller.stepMessage(1);
    const { moments } = controller.run().branch;
    expect(moments.slice(1).every(({ by }) => by === 'user')).toBe(true);
    expect(controller.moment().world.inFlight).toHaveLength(3);
    expect(controller.act(toA(controller, 'A2'))).toBe(true);
    expect(
      controller
        .moment()
        .world.inFlight.map(({ to }) => to)
        .sort(),
    ).toEqual(['A1', 'A3', 'P1']);
  });

  it('branches after an undo and keeps the old branch', () => {
    const controller = player();
    controller.act({ kind: 'command', node: 'P1', command: 'cat' });
    controller.act(toA(controller, 'A1'));
    controller.stepEvent(-1);
    controller.act(toA(controller, 'A3'));
    const { runs, current, index } = controller.store.getState();
    expect([runs.length, current, index]).toEqual([2, 1, 2]);
    expect(runs[0]!.branch.moments).toHaveLength(3);
  });

  it('reports an impossible action and changes nothing', () => {
    const controller = player();
    expect(controller.act({ kind: 'restart', node: 'P1' })).toBe(false);
    expect(controller.store.getState().notice).toMatch(/^[A-Z].*\.$/);
    expect(controller.run().branch.moments).toHaveLength(1);
  });
});

describe('search options', () => {
  it('switch off only the rules that are still on', () => {
    const here = { ...beginningOf(labStart), userActions: '0.0.switch.PSW-MAJ.off', off: ['PSW-MAJ'] };
    const both = ['PSW-MAJ', 'PSW-CHECK'];
    const beginning = beginningOf(labStart);
    expect(
      searchOf(paxos, { ...defaultSearchOptions, where: 'here' }, both, { beginning, here }).off,
    ).toEqual(['PSW-CHECK']);
    expect(
      searchOf(paxos, { ...defaultSearchOptions, where: 'elsewhere' }, both, { beginning, here }),
    ).toMatchObject({
      off: both,
      elsewhere: true,
      start: { userActions: '' },
    });
  });

  it('default to the properties that the disabled rules protect', () => {
    expect(protectedBy(paxos, ['PSW-CHECK', 'PSW-MAJ'])).toEqual(['X1', 'P1a', 'P2c']);
    expect(protectedBy(paxos, ['PSW-BACKOFF'])).toEqual(['PROGRESS']);
  });
});

describe('a search’s starting point', () => {
  it('reproduces the state after the clock has advanced', () => {
    const { run, start } = openScenario(raft, raft.scenarios[0]!, { seed: 4 });
    act(run, { kind: 'crash', node: 'S2' });
    advance(run, 300, 25);
    const own = { scenario: raft.scenarios[0]!.id, seed: 4, options: '', start };
    const { index, world } = latest(run);
    const again = openRun(raft, { protocol: 'raft', ...startAtMoment(own, run.branch, index) });
    expect(again.warnings).toEqual([]);
    expect(latest(again.run).world.now).toBe(world.now);
    expect(latest(again.run).world.nodes).toEqual(world.nodes);
  });

  it('is derived from the player outside a lab', () => {
    const made = labStartOf(createPlayer(three()));
    const again = openRun(paxos, { protocol: 'paxos', ...beginningOf(made) });
    expect(again.warnings).toEqual([]);
    expect(latest(again.run).world.setup.cluster.ids).toEqual(latest(three()).world.setup.cluster.ids);
    expect(isSameStart(paxos, made, beginningOf(made))).toBe(true);
  });

  it.each(protocols)('is recognized in the lab that it opens, whatever options $id draws', (protocol) => {
    const rng = new Rng(1);
    for (let i = 0; i < 20; i++) {
      const start = drawStart(protocol, rng);
      const { scenario, seed, options } = openRun(protocol, { protocol: protocol.id, ...start });
      const lab = { scenario: scenario.id, seed, options: writeProtocolOptions(protocol, scenario, options) };
      expect(isSameStart(protocol, lab, start), start.options).toBe(true);
    }
  });

  it('differs from one with another option', () => {
    const withOptions = (options: string) => ({ scenario: 'five', seed: 1, options });
    expect(isSameStart(raft, withOptions('preVote:false'), withOptions(''))).toBe(true);
    expect(isSameStart(raft, withOptions('preVote:true'), withOptions(''))).toBe(false);
  });
});
