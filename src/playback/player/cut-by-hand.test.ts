/** By hand there is no clock to see, so it must not decide what a cut does to a waiting message. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import { addressOf, type LessonRoute, openLesson } from '../../stored/links/open-lesson.ts';
import { readLesson } from '../../course/lesson/read.ts';
import { type Action, linksBetween } from '../../engine/action.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { atOnce } from '../../simulator/drivers/replay.ts';
import { writeScenarioActions } from '../../simulator/drivers/scenario-actions.ts';
import { openingPlayer } from '../lab/open-run.ts';
import { readRoute } from '../links/route.ts';
import { createLessonPlayer } from './lesson-player.ts';
import type { Player } from './player.ts';

beforeEach(() => {
  fakeTime();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
});

const CUT: Action = { kind: 'cut', links: linksBetween(['S1'], ['S3']) };

const waiting = (player: Player, to: string) => player.moment().world.inFlight.find((one) => one.to === to)!;

/** The fate of S1's message to S3, after the cut and perhaps after the delivery of the one to S2. */
function cut(player: Player, deliversFirst: boolean): string {
  if (deliversFirst) player.act({ kind: 'deliver', message: waiting(player, 'S2').id });
  player.finish();
  player.act(CUT);
  player.finish();
  return waiting(player, 'S3').lost;
}

describe('in the lab', () => {
  const SENT = '0.0.hold.yes~1.0.fire.S1.election~10.69%2E67414048919454.command.S1.a';
  const open = (userActions: string, at: number) =>
    atOnce(
      openingPlayer(raft, { protocol: 'raft', scenario: 'three', options: '', userActions, at, rev: '6' }),
    );

  it.each([false, true])(
    'a cut stops the message, and so does its link (another delivered first: %s)',
    (first) => {
      const { player, start } = open(SENT, 11);
      player.dispatch({ kind: 'set-mode', mode: 'manual' });
      expect(cut(player, first)).toBe('cut');
      const link = writeScenarioActions(player.run().branch, start);
      expect(open(link, player.moment().index).player.moment().world).toEqual(player.moment().world);
    },
  );

  it('a cut in a link of 1.3.0 still lets through the message that had passed it', () =>
    expect(waiting(open(`${SENT}~12.84%2E34063061652705.cut.S1>S3.S3>S1`, 13).player, 'S3').lost).toBe(''));

  it('with the clock, a message that is past the middle arrives', () =>
    expect(cut(open(SENT, 12).player, false)).toBe(''));
});

const parsed = await readLesson(`---
protocol: raft
cluster:
  nodes: [S1, S2, S3]
---

## Votes {#votes}

S1 asks for votes.
=> timeout S1

\`\`\`challenge only=deliver,cut moves=3
Make S1 the leader.
:= S1 is leader
=> deliver RequestVote S1->S2
=> deliver RequestVoteReply S2->S1
\`\`\`

One vote and its own are a majority.
`);

it.each([false, true])(
  'in a challenge, a cut stops the message as one move (another delivered first: %s)',
  (first) => {
    if (!parsed.ok) throw new Error(parsed.problems[0]!.message);
    const own = createLessonPlayer(parsed.lesson, raft);
    own.go(own.playback.stops.findIndex(({ challenge }) => challenge !== undefined));
    expect(own.player.task()).toBeDefined();
    expect(cut(own.player, first)).toBe('cut');
    const reopened = openLesson(parsed.lesson, raft, undefined, readRoute(addressOf(own)) as LessonRoute);
    expect(reopened.lessonPlayer.player.moment().world).toEqual(own.player.moment().world);
  },
);
