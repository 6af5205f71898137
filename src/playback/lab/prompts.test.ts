import { describe, expect, it } from 'vitest';
import { type Action, linksBetween } from '../../engine/action.ts';
import { KEY_EVENT_CATEGORIES } from '../../engine/key-event.ts';
import { type LabPrompt, teachingOf } from '../../engine/teaching.ts';
import { allProtocols } from '../../protocols/index.ts';
import { act, advance, latest, type Run } from '../../simulator/drivers/run.ts';
import { keyEventsOf } from '../../simulator/timeline/key-events.ts';
import { openScenario } from '../player/scenario.ts';
import { afterSteps, NO_PROGRESS, promptsOf, skipped, stepsAt } from './prompts.ts';
import { leaderIn, workloadOf } from './workload.ts';

const protocols = await allProtocols();

function labAfter(
  id: string,
  scenarioId: string,
  ms: number,
): { readonly run: Run; readonly shown: () => string } {
  const protocol = protocols[id]!;
  const scenario = protocol.scenarios.find((one) => one.id === scenarioId)!;
  const { run, start } = openScenario(protocol, scenario, {});
  advance(run, ms, Infinity, workloadOf(protocol));
  const prompts = promptsOf(protocol, scenario, false);
  const shown = (): string => {
    const { events } = keyEventsOf({ ...run, start });
    const prompt =
      prompts[events.reduce((at, event) => afterSteps(prompts, at, stepsAt(run, event)), NO_PROGRESS).shown]!;
    return typeof prompt === 'string' ? prompt : prompt.text;
  };
  return { run, shown };
}

describe('a suggestion', () => {
  it('gives way once it has been followed, and those that were tried out of turn are skipped', () => {
    const { run, shown } = labAfter('raft', 'two-clients', 500);
    const { world } = latest(run);
    const leader = leaderIn(run.protocol, world)!.id;
    const others = world.setup.cluster.ids.filter((id) => id !== leader);
    const after = (...actions: readonly Action[]): string => {
      for (const action of actions) act(run, action);
      return shown();
    };
    expect(after({ kind: 'crash', node: others[0]! }, { kind: 'restart', node: others[0]! })).toMatch(
      /^Crash the leader/,
    );
    expect(after({ kind: 'crash', node: leader })).toMatch(/^Cut the leader/);
    expect(after({ kind: 'cut', links: linksBetween([leader], others) })).toMatch(/^Cut the leader/);
    expect(after({ kind: 'heal' })).toMatch(/^Crash one follower after another/);
  });

  it('can be followed by letting the run happen', () => {
    expect(labAfter('paxos', 'three', 30).shown()).toMatch(/^P1 wants a cat/);
    expect(labAfter('paxos', 'three', 2000).shown()).toMatch(/^Start a duel/);
  });

  it('stays until the user asks for another, if it is plain text', () => {
    const prompts: readonly LabPrompt[] = ['Crash S1.', { text: 'Crash S2.', steps: ['crash'] }];
    const crashed = afterSteps(prompts, NO_PROGRESS, ['crash']);
    expect([crashed.shown, skipped(prompts, crashed).shown]).toEqual([0, 1]);
    expect(afterSteps(prompts, skipped(prompts, crashed), ['elected']).shown).toBe(1);
  });
});

const ACTIONS: readonly Action['kind'][] = [
  'crash',
  'restart',
  'pause',
  'resume',
  'cut',
  'heal',
  'drop',
  'turn',
  'clock',
  'disk',
  'command',
];

it('names only steps that can happen', () => {
  const unknown = Object.values(protocols).flatMap((protocol) => {
    const roles = ['', ' leader', ' follower', ...Object.keys(protocol.kinds).map((kind) => ` ${kind}`)];
    const known = [
      ...Object.keys(KEY_EVENT_CATEGORIES),
      ...ACTIONS.flatMap((kind) => roles.map((role) => kind + role)),
    ];
    return (teachingOf(protocol).lab?.prompts ?? [])
      .flatMap((prompt) => (typeof prompt === 'string' ? [] : prompt.steps))
      .filter((step) => !known.includes(step))
      .map((step) => `${protocol.id}: ${step}`);
  });
  expect(unknown).toEqual([]);
});
