/** Tests of Raft's snapshot check, given states and scenarios. */
import { describe, expect, it } from 'vitest';
import { act, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { languageOf, claimContextOf } from '../../course/lesson/language/script.ts';
import { playLines } from '../../../tools/testing/scenes.ts';
import { scenarios } from './scenarios.ts';
import { raft } from './raft.ts';
import type { ServerState } from './state.ts';

describe('Raft', () => {
  it('detects a snapshot that differs from the entries it replaces', () => {
    const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
    playLines(run, ['elect S1', 'settle', 'write X=3 to S1', 'settle', 'snapshot S1']);
    const before = run.branch.moments.at(-2)!;
    const { world, history, fired } = latest(run);
    const [s1, ...rest] = world.nodes;
    const judge = (machine: Readonly<Record<string, string>>) => {
      const state = s1!.state as ServerState;
      const forged = { ...s1!, state: { ...state, snapshot: { ...state.snapshot!, machine } } };
      const after = { ...world, nodes: [forged, ...rest] };
      const event = { before: before.world, after, action: { kind: 'wait', until: 0 }, fired } as const;
      return raft.properties.I15!.judge(event, history, before.history);
    };
    expect(judge({ X: '3' })).toBeUndefined();
    expect(judge({ X: '4' })?.says).toBe('The snapshot of S1 has X=4; applying entries 1–1 gives 3.');
  });

  it('accepts given commit indexes unless they conflict', () => {
    const brokenAfter = (...given: readonly string[]): readonly string[] => {
      const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
      given.forEach((text, i) => act(run, { kind: 'given', node: `S${i + 1}`, text }));
      playLines(run, ['elect S1', 'settle', 'write Z=1 to S1', 'settle', 'beat S1']);
      return latest(run).broken.map(({ property }) => property);
    };
    const same = 'follower term 3 : 1:X=3 1:Y=8 2 | commit 2';
    expect(brokenAfter(same, same, 'follower term 1 : 1:X=3')).toEqual([]);
    expect(brokenAfter(same, 'follower term 3 : 1:X=3 1:Y=9 2 | commit 2')).toContain('I11');
  });

  it('opens every scenario', async () => {
    const { openScenario } = await import('../../playback/player/scenario.ts');
    for (const scenario of scenarios) {
      const { run } = openScenario(raft, scenario);
      expect(latest(run).broken, scenario.id).toEqual([]);
    }
  });

  it.each([
    ['figure-7', ['log of S5 is 1 1 1 4 4 5 5 6 6 6 7 7', 'electable S1', 'not electable S3']],
    ['figure-8', ['leader of term 4 is S1', 'log of S1 S2 S3 is 1 2', 'commit of S1 is 0']],
    ['figure-8-three', ['leader of term 3 is S1', 'log of S3 is 1', 'commit of S1 is 0']],
    ['old-leader', ['leader of term 1 is S1', 'leader of term 2 is S3', 'commit of S3 is 2']],
    ['unsent', ['log of S1 is 1 1', 'log of S2 S3 is 1', 'S1 is down']],
    ['unanswered', ['machine of S2 has ctr=1', 'C1 waits for an answer']],
    ['joint', ['members of S1 are S1 S2 S3', 'log of S4 is nothing']],
    ['one-in-one-out', ['S1 is leader', 'members of S5 are none']],
    ['disturber', ['members of S4 are S2 S3 S4', 'members of S1 are S1 S2 S3 S4']],
    ['far-behind', ['snapshot of S1 is 5', 'log of S3 is nothing']],
    ['stale-read', ['machine of S3 has x=2', 'machine of S1 has x=1', 'C2 waits for an answer']],
  ])('starts scenario %s in the described state', async (id, claims) => {
    const { openScenario } = await import('../../playback/player/scenario.ts');
    const { run } = openScenario(
      raft,
      scenarios.find((scenario) => scenario.id === id)!,
    );
    const language = languageOf(raft);
    const scope = { nodes: latest(run).world.setup.cluster.ids };
    for (const text of claims) {
      const claim = language.claim(text, scope);
      if (!claim.ok) throw new Error(claim.message);
      expect(claim.test(claimContextOf(run, 0)), text).toBe(true);
    }
  });
});
