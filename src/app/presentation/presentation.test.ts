import { describe, expect, it } from 'vitest';
import {
  addVotes,
  createPresentation,
  elapsed,
  voteCount,
  noVotes,
  sharedPresentation,
  toggleStopwatch,
  startedIfNew,
} from './presentation.ts';
import { readAs } from '../../playback/player/validation.ts';
import { clockText, paceAt } from './pace.ts';
import { budgets } from '../../course/lesson/budgets.ts';
import { carriedOver, readSavedSession } from './saved-session.ts';
import { LECTURE_PREFIX } from '../../course/lesson/ids/id.ts';

describe('presentation state', () => {
  it('counts votes in the open round, never below zero', () => {
    const first = addVotes(addVotes(addVotes(noVotes(3), 1, 1), 1, 1), 0, -1);
    expect(first.rounds).toEqual([
      [0, 2, 0],
      [0, 0, 0],
    ]);
    const second = addVotes({ ...first, round: 1 }, 2, 1);
    expect(second.rounds).toEqual([
      [0, 2, 0],
      [0, 0, 1],
    ]);
    expect([voteCount(second, 0), voteCount(second, 1)]).toEqual([2, 1]);
  });

  it('computes elapsed time from the start time, so it survives a reload', () => {
    const running = toggleStopwatch({ startedAt: null, spent: 5000 }, 100_000);
    expect(elapsed(running, 103_000)).toBe(8000);
    const again = JSON.parse(JSON.stringify(running)) as typeof running;
    expect(elapsed(again, 200_000)).toBe(105_000);
    expect(elapsed(toggleStopwatch(again, 110_000), 999_999)).toBe(15_000);
  });

  it('accepts only valid state from another window', () => {
    const good = {
      blackout: 'none',
      theme: 'night',
      ...(JSON.parse(JSON.stringify(createPresentation().getState())) as Record<string, unknown>),
    };
    expect(readAs(sharedPresentation, good)).toEqual(good);
    const bad: readonly Record<string, unknown>[] = [
      { blackout: 'red' },
      { theme: 'x' },
      { tool: 1 },
      { zoom: [2, 0] },
      { zoom: 'all' },
      { scale: 3 },
      { scale: undefined },
      { votes: { a: { rounds: [[1]], round: 0 } } },
      { votes: { a: { rounds: [[1e6], []], round: 0 } } },
      { timer: { startedAt: 'now', spent: 0 } },
      { screen: [1, 1] },
      { shows: 'all' },
      { ended: 1 },
      { goTo: 3 },
    ];
    for (const part of bad)
      expect(readAs(sharedPresentation, { ...good, ...part }), JSON.stringify(part)).toBeUndefined();
    expect(readAs(sharedPresentation, null)).toBeUndefined();
  });
});

describe('the pace', () => {
  const step = { id: 's', title: 's', line: 1, show: [], blocks: [] };
  it('divides the remaining time equally among untimed steps', () => {
    expect(budgets({ minutes: 10, steps: [{ ...step, time: 120 }, step, step] })).toEqual([120, 240, 240]);
  });
  it('is on time within the step’s own time, behind after it, ahead before it', () => {
    const plan = [60, 120, 60];
    expect(paceAt(plan, 1, 100)).toEqual({ from: 60, to: 180, behind: 0 });
    expect(paceAt(plan, 1, 200).behind).toBe(20);
    expect(paceAt(plan, 2, 100).behind).toBe(-80);
  });
  it('formats durations as clock times', () => {
    expect([5, 65, 3725].map(clockText)).toEqual(['0:05', '1:05', '1:02:05']);
  });
});

it('carries the clock into the next lesson, but starts another lecture at zero', () => {
  const timer = { startedAt: 1000, spent: 5000 };
  const hall = { ...createPresentation().getState(), theme: 'night', blackout: 'none', timer };
  const saved = readSavedSession({ v: 3, lesson: 'raft-one-leader', planned: 60, hall })!;
  expect(carriedOver(saved, 'raft-replication').timer).toEqual({ ...timer, plannedBefore: 60 });
  expect(elapsed(carriedOver(saved, `${LECTURE_PREFIX}week-2`).timer, 9000)).toBe(0);
});

it('reads a saved picture that has its earlier name', () => {
  const hall = {
    ...createPresentation().getState(),
    theme: 'night',
    blackout: 'none',
    picture: { scope: 'one', id: 'stage' },
  };
  expect(readSavedSession({ v: 3, lesson: 'raft-one-leader', hall })?.hall.picture).toEqual({
    scope: 'one',
    id: 'network',
  });
});

it('starts the timer by itself only if it has not run', () => {
  const [running, stopped] = [
    { startedAt: 1, spent: 0 },
    { startedAt: null, spent: 5 },
  ];
  expect([{ startedAt: null, spent: 0 }, running, stopped].map((timer) => startedIfNew(timer, 9))).toEqual([
    { startedAt: 9, spent: 0 },
    running,
    stopped,
  ]);
});
