import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { act, advance, latest, type Run } from '../../drivers/run.ts';
import { roll } from '../../engine/random.ts';
import { priorRunIn, lastHealthyMoment, leaderIn } from '../../lesson/playback/prior-run.ts';
import { playLesson } from '../../lesson/playback/playback.ts';
import { continueFrom, continuationOf } from '../../lesson/playback/continuation.ts';
import { parseLesson } from '../../lesson/parser/parse.ts';
import { setupOfLesson } from '../../lesson/playback/setup.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { openDemoCluster } from './demo-cluster.ts';

const parsed = parseLesson(readFileSync('lessons/start/five-servers.md', 'utf8'));
if (!parsed.ok) throw new Error('the first lesson cannot be read');
const { lesson } = parsed;

/** Simulates a visitor who repeatedly waits, crashes the leader and sometimes restarts it. */
function playedWith(seed: number): Run {
  const run = openDemoCluster(raft);
  for (let i = 0; i < 1 + Math.floor(roll(seed, 0) * 3); i++) {
    const at = latest(run).world.now + roll(seed, i, 1) * 2000;
    advance(run, at);
    const leader = leaderIn(raft, latest(run).world);
    const down = latest(run).world.nodes.filter(({ up }) => !up);
    if (leader !== undefined && down.length < 2) act(run, { kind: 'crash', node: leader }, 'user', at);
    if (roll(seed, i, 2) < 0.5 && down[0]) act(run, { kind: 'restart', node: down[0].id }, 'user', at + 1);
  }
  advance(run, latest(run).world.now + roll(seed, 9) * 900);
  return run;
}

describe('the first lesson', () => {
  it('uses the home page’s cluster', () => {
    expect(setupOfLesson(lesson, raft, () => undefined)).toEqual(latest(openDemoCluster(raft)).world.setup);
  });

  it('names the crashed leader and its successor, if that had no rival', () => {
    const successors = Array.from({ length: 16 }, (_, i) => 430 + 50 * i).flatMap((at) => {
      const run = openDemoCluster(raft);
      advance(run, at);
      act(run, { kind: 'crash', node: 'S4' }, 'user', at);
      advance(run, at + 700);
      const next = leaderIn(raft, latest(run).world)!;
      const begun = lastHealthyMoment(run)!;
      const continued = continueFrom(lesson, raft, begun)!;
      const story = JSON.stringify(continued.steps[0]);
      expect(story).toContain('"crash S4"');
      if (continued.priorRun!.at !== begun.at) return [];
      expect(story).toContain(`"run until ${next} is leader"`);
      return next;
    });
    expect(new Set(successors).size).toBeGreaterThan(2);
  });

  it.each([
    'five-servers~0',
    'five-servers~60~40.412.crash.S9',
    'five-servers~60~%',
    'five-servers~no',
    'five-servers~60~61.900.crash.S1',
  ])('falls back to its own run for the unusable id %s', (id) =>
    expect(continuationOf(id, lesson, raft)).toBe(lesson),
  );

  it.each([60, 66, 72, 78, 84, 90, 96, 102, 108, 114])(
    'has one candidate when it continues from %i',
    (at) => {
      const continued = continuationOf(`five-servers~${at}`, lesson, raft);
      expect(continued.priorRun?.at).toBeGreaterThanOrEqual(at);
      const { branch, stops } = playLesson(continued, raft);
      const first = stops.filter(({ step }) => step === 0);
      const timeouts = branch.moments
        .slice(first[0]!.from + 1, first.at(-1)!.to + 1)
        .filter(({ action }) => action?.kind === 'fire' && action.timer === 'election');
      expect(timeouts).toHaveLength(1);
    },
  );

  it('continues a visitor’s run with all claims true', () => {
    const own = [];
    for (let seed = 0; seed < 24; seed++) {
      const run = playedWith(seed);
      const begun = lastHealthyMoment(run)!;
      const continued = continueFrom(lesson, raft, begun);
      if (!continued) own.push(seed);
      else expect(priorRunIn(continued.id)).toEqual({ ...begun, at: continued.priorRun!.at });
    }
    expect(own).toEqual([]);
  });
});
