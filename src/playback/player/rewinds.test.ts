import { beforeEach, expect, it } from 'vitest';
import { type FakeTime, fakeTime } from '../../../tools/testing/fake-time.ts';
import { sampleLesson, samplePlayer } from '../../../tools/testing/sample-lesson.ts';
import { watchRewinds } from './rewinds.ts';

const LESSON = `---
cluster: { nodes: [S1, S2, S3] }
---
## First

Nothing has happened yet.
=> stop

S1 wins.
=> elect S1

It gets a command.
=> write X=1 to S1
=> settle

## Second

=> reset
=> elect S2

This time S2 has won.
=> stop

Once more, with S3.
=> reset
=> elect S3

Now it is your turn.

\`\`\`challenge only=crash
Crash the leader.
:= S3 is down
=> crash S3
Why: It is down.
\`\`\`

The lesson goes on.
=> settle
`;

let time: FakeTime;
beforeEach(() => void (time = fakeTime()));

function watchedAt(stopIndex: number) {
  const lessonPlayer = samplePlayer(sampleLesson(LESSON));
  lessonPlayer.go(stopIndex);
  const spans: string[] = [];
  watchRewinds(lessonPlayer.player, (span) => span && spans.push(`${span.from} to ${span.to}`));
  return { lessonPlayer, spans, stops: lessonPlayer.playback.stops };
}

it('reports nothing while the run goes on', () => {
  const { lessonPlayer, spans } = watchedAt(0);
  for (let i = 0; i < 2; i++) {
    lessonPlayer.next();
    time.pass(60_000);
  }
  expect([lessonPlayer.store.getState().stopIndex, spans]).toEqual([2, []]);
});

it('takes the whole run back when a step opens with a reset', () => {
  const { lessonPlayer, spans, stops } = watchedAt(2);
  lessonPlayer.next();
  expect(spans).toEqual([`${stops[2]!.to} to 0`]);
});

it('waits for a reset within an animation, and goes back only to the reset before', () => {
  const { lessonPlayer, spans, stops } = watchedAt(3);
  lessonPlayer.next();
  expect(spans).toEqual([]);
  time.pass(60_000);
  expect(spans).toEqual([`${stops[3]!.to} to ${stops[2]!.to + 1}`]);
});

it('takes back the moves of a challenge, but not the run from which it branched', () => {
  const { lessonPlayer, spans, stops } = watchedAt(4);
  lessonPlayer.next();
  lessonPlayer.player.act({ kind: 'crash', node: 'S3' });
  time.pass(60_000);
  expect(spans).toEqual([]);
  const { index } = lessonPlayer.player.moment();
  lessonPlayer.next();
  expect(spans).toEqual([`${index} to ${stops[4]!.to}`]);
});

it('stops at a given state, because the empty cluster before it is no part of the story', () => {
  const lessonPlayer = samplePlayer(
    sampleLesson(
      LESSON.replace('Nothing has', '```given\nS1 S2 S3 follower term 1 : 1:a\n```\n\nNothing has'),
    ),
  );
  lessonPlayer.go(2);
  const ends: unknown[] = [];
  watchRewinds(lessonPlayer.player, (span) => {
    if (span) ends.push(span.run.branch.moments[span.to]!.world.nodes.map(span.protocol.facts.log));
  });
  lessonPlayer.next();
  expect(ends).toMatchObject([[{ last: 1 }, { last: 1 }, { last: 1 }]]);
});

it('takes back a what-if', () => {
  const { lessonPlayer, spans, stops } = watchedAt(2);
  lessonPlayer.player.act({ kind: 'crash', node: 'S2' });
  const { index } = lessonPlayer.player.moment();
  lessonPlayer.endWhatIf();
  expect(spans).toEqual([`${index} to ${stops[2]!.to}`]);
});

it('leaves Back, Replay and jumps alone', () => {
  const { lessonPlayer, spans } = watchedAt(3);
  lessonPlayer.back();
  lessonPlayer.replayStop();
  time.pass(60_000);
  lessonPlayer.go(4);
  lessonPlayer.go(0);
  expect(spans).toEqual([]);
});
