import { describe, expect, it } from 'vitest';
import { advance, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { PACE, schedule } from '../../../../simulator/timeline/schedule.ts';
import { raft } from '../../../../protocols/raft/raft.ts';
import { lengthOf, lessonVideo, runVideo, type ScheduledStop } from './frame-plan.ts';

const run = startRun(raft, setupOf(raft, { nodes: { server: 3, client: 1 }, seed: 3 }));
advance(run, 400);
const { branch } = run;
const timeOf = (index: number): number => branch.moments[index]!.world.now;
const last = branch.moments.length - 1;

describe('the video of a run', () => {
  it('starts and ends at exact moments and advances uniformly', () => {
    const video = runVideo(branch, [2, 12], 1, 20);
    expect(video[0]).toMatchObject({ index: 2, t: timeOf(2) });
    expect(video.at(-1)).toMatchObject({ index: 12, t: timeOf(12) });
    const moving = video.slice(0, -1);
    for (const [i, { t, ms }] of moving.entries()) {
      expect(ms).toBe(50);
      expect(t).toBeCloseTo(timeOf(2) + i * 50 * PACE, 6);
      expect(t).toBeLessThan(timeOf(12));
    }
  });

  it('is half as long at double speed, and at most a minute', () => {
    const once = runVideo(branch, [0, last], 0.25, 20);
    const twice = runVideo(branch, [0, last], 0.5, 20);
    expect(lengthOf(once) - 2_400).toBeCloseTo(2 * (lengthOf(twice) - 2_400), -2);
    expect(lengthOf(runVideo(branch, [0, last], 0.001, 20))).toBeLessThan(63_000);
  });
});

describe('the video of lesson steps', () => {
  const currentStop = (step: number, from: number, to: number): ScheduledStop => ({
    stop: { step, stopNumber: 0, blocks: [0, 1], after: 1, answers: [], from, to },
    timing: schedule({ protocol: raft, branch, from, to }, 5),
  });
  const stops = [currentStop(0, 0, 5), currentStop(1, 5, 5), currentStop(1, 5, 14), currentStop(2, 14, last)];

  it('shows the requested steps and pauses at their stops', () => {
    const video = lessonVideo(branch, stops, [1, 1], 10);
    expect(video.map(({ step }) => step)).toEqual(video.map(() => 1));
    expect([video[0]!.index, video.at(-1)!.index]).toEqual([5, 14]);
    expect(video.at(-1)!.ms).toBe(2_400);
  });

  it('takes as long as the lesson does', () => {
    const all = currentStop(0, 0, last);
    const video = lessonVideo(branch, [all], [0, 0], 20);
    expect(Math.abs(lengthOf(video) - all.timing.ms - 2_400)).toBeLessThan(51);
  });

  it('is empty for steps that do not exist', () => {
    expect(lessonVideo(branch, stops, [7, 9], 20)).toEqual([]);
  });
});
