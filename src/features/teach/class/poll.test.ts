/** What the phones learn about a question, and when. */
import * as v from 'valibot';
import { beforeEach, expect, it } from 'vitest';
import { fakeTime } from '../../../../tools/testing/fake-time.ts';
import { optionCalled, sampleLesson, samplePlayer, STOPS } from '../../../../tools/testing/sample-lesson.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { fingerprint } from '../../../engine/fingerprint.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { requestSchemas } from './logic/messages.ts';
import { voteKey } from './logic/phone.ts';
import { readTrace } from './logic/trace.ts';
import { currentPoll, screenOf, stopName } from './screen.ts';

const lesson = sampleLesson();
let lessonPlayer: LessonPlayer;

beforeEach(() => {
  fakeTime();
  lessonPlayer = samplePlayer(lesson);
});

function pollAt(stop: number, room = {}, hands = {}, tallies = {}) {
  lessonPlayer.go(stop);
  return currentPoll(lessonPlayer, hands, { revealed: [], ...room }, tallies);
}

it('is open at a question, and has its answer only once that is shown', () => {
  expect(pollAt(STOPS.settled)).toBeUndefined();
  const open = pollAt(STOPS.asksOne)!;
  expect([open.isAsking, open.poll.many, open.poll.closed]).toEqual([true, false, undefined]);
  const correct = [optionCalled(lessonPlayer, 'S2')];
  expect(pollAt(STOPS.answersOne)).toMatchObject({
    isAsking: false,
    poll: { id: open.poll.id, closed: { answer: { correct } } },
  });
  expect(pollAt(STOPS.asksMany)!.poll.many).toBe(true);
});

it('adds hands to phones when a round is revealed, and opens again for the second round', () => {
  const { poll, question } = pollAt(STOPS.asksOne)!;
  const tallies = { [poll.id]: { id: poll.id, voters: [3, 0], counts: [[1, 2, 0], []] } };
  const inRound = (round: number) =>
    pollAt(
      STOPS.asksOne,
      { revealed: [voteKey(poll)] },
      { [question!]: { round, rounds: [[0, 10, 20], []] } },
      tallies,
    )!.poll;
  expect(inRound(0).closed).toEqual({
    counts: [
      [1, 12, 20],
      [0, 0, 0],
    ],
  });
  expect(inRound(1)).toEqual({ ...poll, round: 1 });
});

it('gives each question its own poll, and new ones after starting over', () => {
  const polls = [pollAt(STOPS.asksOne), pollAt(STOPS.asksMany), pollAt(STOPS.asksOne, { restarts: 1 })];
  expect(new Set(polls.map((one) => one!.poll.id)).size).toBe(3);
});

it('votes on a fault only at the stop where that began', () => {
  const fault = { id: 'f', at: stopName(lessonPlayer), action: 'crash', nodes: ['S1', 'S2'] };
  expect(pollAt(STOPS.start, { fault })!.poll.options).toMatchObject([[{ text: 'S1' }], [{ text: 'S2' }]]);
  expect(pollAt(STOPS.elected, { fault })).toBeUndefined();
});

it('sends the run up to the present, and no text from after the question', async () => {
  const screen = screenOf(lessonPlayer, pollAt(STOPS.asksOne)!.poll);
  expect(v.is(requestSchemas.publish.entries.screen, screen)).toBe(true);
  expect(JSON.stringify(screen)).not.toMatch(/wins term 2|are a majority/);
  const [replayed, shown] = [
    latest(await readTrace(screen.figures[0]!.trace, protocolCalled)),
    lessonPlayer.player.moment(),
  ];
  expect([replayed.index, fingerprint(replayed.world)]).toEqual([shown.index, fingerprint(shown.world)]);
});
