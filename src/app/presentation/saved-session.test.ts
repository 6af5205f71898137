import { expect, it } from 'vitest';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { carriedOver } from './saved-session.ts';
import { ballotsOf, restoreVotes } from '../../stored/progress/restore-presentation.ts';

it('moves votes with their question and options, and drops those of a removed question', async () => {
  const lesson = sampleLesson();
  const [key, [name, a, b]] = Object.entries(ballotsOf(lesson))[0]!;
  const votes = {
    round: 1,
    rounds: [
      [1, 2, 3],
      [4, 5, 6],
    ],
  };
  const saved = {
    ballots: { '7.7': [name, b, 'removed', a], '8.8': ['sample/removed', a] },
    hall: { votes: { '7.7': votes, '8.8': votes } },
  };
  expect(await restoreVotes(saved as unknown as Parameters<typeof restoreVotes>[0], lesson)).toEqual({
    [key]: {
      round: 1,
      rounds: [
        [3, 1, 0],
        [6, 4, 0],
      ],
    },
  });
});

it('carries the plan into the next lesson once the timer has run, and never into a lecture', () => {
  const timerIn = (next: string, startedAt: number | null, spent: number) =>
    carriedOver(
      { lesson: 'a', planned: 60, hall: { timer: { startedAt, spent, plannedBefore: 30 } } } as Parameters<
        typeof carriedOver
      >[0],
      next,
    ).timer;
  expect(
    [timerIn('b', 5, 0), timerIn('b', null, 1), timerIn('b', null, 0)].map(
      ({ plannedBefore }) => plannedBefore,
    ),
  ).toEqual([90, 90, 0]);
  expect(timerIn('lecture:b', 5, 1)).toEqual({ startedAt: null, spent: 0, plannedBefore: 0 });
});
