/** Tests of two-phase commit: message counts, termination, blocking, views and commands. */
import { describe, expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { randomWalk } from '../../simulator/drivers/random-walk.ts';
import { act, advance, latest, type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { languageOf, claimContextOf } from '../../course/lesson/language/script.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { sentencesOf } from '../../views/narration/narration.ts';
import { coordinatorOf, membersOf, participantsOf } from './nodes.ts';
import { viewModel } from './view-model.ts';
import { scenarios } from './scenarios.ts';
import { decisionOf } from './state.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';
import { commands } from './vocabulary.ts';

const everybody = { termination: 'everybody' };

/** Evaluates a claim: true, or a description of the actual state. */
function claimed(run: Run, text: string): boolean | string {
  const line = languageOf(twoPhaseCommit).claim(text, { nodes: latest(run).world.setup.cluster.ids });
  if (!line.ok) throw new Error(`"${text}": ${line.message}`);
  return line.test(claimContextOf(run, 0));
}

const begun = (options = {}, participant = 3): Run =>
  startRun(
    twoPhaseCommit,
    setupOf(twoPhaseCommit, { nodes: { coordinator: 1, participant }, options, held: true }),
  );

describe('two-phase commit', () => {
  it.each([2, 3, 7])('takes 3n messages, and n more where they are acknowledged (n = %i)', (n) => {
    for (const acks of [false, true]) {
      const run = begun({ acks }, n);
      playLines(run, ['begin', 'settle']);
      expect(claimed(run, 'every node committed')).toBe(true);
      expect(claimed(run, `messages sent are ${(acks ? 4 : 3) * n}`)).toBe(true);
    }
  });

  it.each(scenarios.filter(({ id }) => id !== 'bare').map(({ id }) => id))(
    'runs scenario %s without intervention',
    (id) => {
      const { run } = openScenario(
        twoPhaseCommit,
        scenarios.find((one) => one.id === id)!,
      );
      advance(run, 5000);
      const { world, broken } = latest(run);
      expect(broken).toEqual([]);
      const ends = {
        three: ['commit', 'commit', 'commit'],
        'no-vote': ['abort', 'abort', 'abort'],
        'coordinator-dies': [null, null, null],
        'told-one': ['commit', 'commit', 'commit'],
      };
      expect(participantsOf(world).map(({ state }) => state.decision)).toEqual(ends[id as keyof typeof ends]);
    },
  );

  it('waits for "begin" when timers are off, then completes', () => {
    const { run } = openScenario(
      twoPhaseCommit,
      scenarios.find(({ id }) => id === 'bare')!,
    );
    expect(advance(run, 5000)).toBe(0);
    act(run, { kind: 'command', node: 'C', command: 'begin' });
    advance(run, 5000);
    expect(claimed(run, 'every node committed')).toBe(true);
    expect(latest(run).world.nodes.every(({ timers }) => Object.keys(timers).length === 0)).toBe(true);
  });

  it('terminates once all nodes are up and connected', () => {
    for (let seed = 1; seed <= 200; seed++) {
      const setup = setupOf(twoPhaseCommit, {
        nodes: { coordinator: 1, participant: 2 + (seed % 3) },
        seed,
        options: { termination: seed % 2 === 0 ? 'everybody' : 'coordinator' },
      });
      const walk = randomWalk(twoPhaseCommit, setup, seed, 60);
      const run: Run = {
        protocol: twoPhaseCommit,
        branch: { id: 0, moments: [walk.last], forked: undefined },
      };
      act(run, { kind: 'heal' });
      for (const { id, up } of latest(run).world.nodes) if (!up) act(run, { kind: 'restart', node: id });
      advance(run, latest(run).world.now + 20_000, 2000);
      const decisions = membersOf(latest(run).world).map(({ state }) => decisionOf(state));
      expect(new Set(decisions).size, `seed ${seed}`).toBe(1);
      expect(decisions[0]).not.toBeNull();
    }
  });
});

describe('blocking', () => {
  it('excludes a participant that can still receive the decision', () => {
    const run = begun();
    playLines(run, ['begin', 'collect votes']);
    // The decision is in flight.
    expect(claimed(run, 'nobody is blocked')).toBe(true);
    playLines(run, ['cut C -> P1', 'drop all']);
    expect(claimed(run, 'P1 is blocked')).toBe(true);
    expect(claimed(run, 'P2 is blocked')).toBe('P2 is in doubt, but not blocked');
    playLines(run, ['heal']);
    expect(claimed(run, 'nobody is blocked')).toBe(true);
    playLines(run, ['crash C']);
    expect(claimed(run, 'P1 P2 P3 are blocked')).toBe(true);
  });

  it('depends on the termination protocol', () => {
    const lines = ['begin', 'collect votes', 'crash C after reaching P1', 'settle'];
    const alone = begun();
    playLines(alone, lines);
    expect(claimed(alone, 'P2 is blocked')).toBe(true);
    const together = begun(everybody);
    playLines(together, lines);
    expect(claimed(together, 'nobody is blocked')).toBe(true);
    playLines(together, ['partition P1 | P2 P3 C']);
    expect(claimed(together, 'P2 P3 are blocked')).toBe(true);
  });
});

describe('the view model', () => {
  const lookOf = (run: Run, id: string) => {
    const { world } = latest(run);
    const {
      mark,
      card = [],
      role,
    } = viewModel.nodeDisplay(
      world.nodes.find((node) => node.id === id)!,
      world,
    );
    return [role, mark, ...card.map(({ text }) => text)];
  };

  it('shows durable state, doubt and blocking on the cards', () => {
    const run = begun();
    expect(lookOf(run, 'C')).toEqual(['coordinator', 'none', 'not started', 'undecided']);
    expect(lookOf(run, 'P1')).toEqual(['participant', 'none', 'no vote yet', 'working']);
    playLines(run, ['P2 votes no', 'begin', 'deliver Prepare C->P1']);
    expect(lookOf(run, 'P2')).toEqual(['participant', 'none', 'will vote no', 'working']);
    expect(lookOf(run, 'P1')).toEqual(['participant', 'question', 'voted yes', 'in doubt']);
    playLines(run, ['crash C', 'drop all']);
    expect(lookOf(run, 'C')).toEqual(['crashed', 'none', 'on disk', 'undecided']);
    // It has not queried the coordinator yet.
    expect(lookOf(run, 'P1')).toEqual(['participant', 'question', 'voted yes', 'in doubt']);
    playLines(run, ['P1 times out']);
    expect(lookOf(run, 'P1')).toEqual(['participant', 'question', 'voted yes', 'blocked']);
    playLines(run, ['crash P2']);
    expect(lookOf(run, 'P2')).toEqual(['crashed', 'none', 'no vote yet', 'work lost']);
  });

  it('marks durable fields in the inspector', () => {
    const { world } = latest(begun());
    const durable = world.nodes.map((node) =>
      viewModel
        .fields(node, world)
        .filter((one) => one.durable)
        .map(({ name }) => name),
    );
    expect(durable[0]).toEqual(['began', 'decision', 'done']);
    expect(durable[1]).toEqual(['vote', 'decision']);
  });
});

describe('a command', () => {
  it('is offered only as long as it makes a difference', () => {
    const run = begun();
    const offers = () => latest(run).world.nodes.map(({ id }) => commands(latest(run).world, id));
    expect(offers()).toEqual([['begin'], ['vote no'], ['vote no'], ['vote no']]);
    playLines(run, ['begin', 'collect votes']);
    expect(offers()).toEqual([[], [], [], []]);
  });

  it('is refused with a reason when it comes too late', () => {
    const run = begun();
    playLines(run, ['begin', 'collect votes']);
    expect(() => playLines(run, ['P1 votes no'])).toThrow('too late: P1 is in doubt');
    expect(() => playLines(run, ['begin'])).toThrow('C has already sent Prepare');
    const refused = (node: string, command: string) => {
      const { fired } = act(run, { kind: 'command', node, command });
      const event = eventAt(run.branch, run.branch.moments.length - 1)!;
      return [
        ...fired.flatMap(({ rule, notes }) => [rule, notes[0]?.because]),
        ...sentencesOf(twoPhaseCommit, event),
      ];
    };
    expect(refused('P1', 'vote no')).toEqual(['TP.2n', 'final', 'P1 does nothing: it has voted yes.']);
    expect(refused('P1', 'sing')).toEqual([
      'TP.2n',
      'unknown',
      'P1 does nothing: its only command is "vote no".',
    ]);
    expect(refused('C', 'begin')).toEqual(['TC.1n', 'begun', 'C has already sent Prepare.']);
    expect(coordinatorOf(latest(run).world).state.decision).toBe('commit');
  });
});
