// @module-tag slow: it visits every stop of the course.
import * as v from 'valibot';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { runsBeside } from '../../../playback/player/figure-runs.ts';
import { CLASS_LIMITS } from '../../../playback/voting/limits.ts';
import { requestSchemas } from '../../../playback/voting/messages.ts';
import { readTrace } from '../../../playback/voting/trace.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { fingerprint } from '../../../engine/fingerprint.ts';
import { plain, textsIn } from '../../../course/lesson/lesson.ts';
import { createLessonPlayer } from '../../../playback/player/lesson-player.ts';
import { createPair } from '../../../playback/player/pair.ts';
import { allProtocols, protocolCalled } from '../../../protocols/index.ts';
import { currentPoll, screenOf } from './screen.ts';

const protocols = await allProtocols();

it.each(Object.keys(lessons))('phones get every stop of %s, without notes or early answers', async (id) => {
  const { lesson } = await lessons[id]!.load();
  const lessonPlayer = createLessonPlayer(
    lesson,
    protocols[lesson.protocol]!,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]!, createPair },
  );
  const polls = new Set<string>();
  for (const [stopIndex, { step, asks, answers }] of lessonPlayer.playback.stops.entries()) {
    lessonPlayer.go(stopIndex);
    const screen = screenOf(lessonPlayer, currentPoll(lessonPlayer, {}, { revealed: [] }, {})?.poll);
    v.parse(requestSchemas.publish.entries.screen, screen);
    expect(Buffer.byteLength(JSON.stringify(screen))).toBeLessThan(CLASS_LIMITS.messageBytes / 2);
    expect(screen.poll !== undefined && !screen.poll.closed).toBe(asks !== undefined);
    expect(screen.poll?.closed?.answer !== undefined).toBe(asks === undefined && answers.length > 0);
    if (asks !== undefined) polls.add(screen.poll!.id);
    const notes = lesson.steps[step]!.blocks.flatMap((block) =>
      block.kind === 'note' && block.note !== 'key' ? textsIn(block.prose).map(plain) : [],
    );
    expect(
      textsIn(screen.text)
        .map(plain)
        .filter((text) => notes.includes(text)),
    ).toEqual([]);
    const comparison = lessonPlayer.comparison();
    const moments = comparison
      ? runsBeside(comparison, 0).map(({ branch, to }) => branch.moments[to])
      : [lessonPlayer.player.moment(), lessonPlayer.beside?.moment()];
    for (const [i, { trace }] of screen.figures.entries()) {
      const [replayed, shown] = [latest(await readTrace(trace, protocolCalled)), moments[i]!].map(
        ({ index, world }) => [index, world.now, fingerprint(world)],
      );
      expect(replayed).toEqual(shown);
    }
  }
  expect(polls.size).toBe(lessonPlayer.playback.stops.filter(({ asks }) => asks !== undefined).length);
  lessonPlayer.player.close();
});

it.each(['', '!', btoa('not deflated')])('rejects the trace %j', async (trace) => {
  await expect(readTrace(trace, protocolCalled)).rejects.toBeInstanceOf(Error);
});
