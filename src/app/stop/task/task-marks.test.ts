import { lessons } from 'virtual:lessons';
import { expect, it, vi } from 'vitest';
import { createLessonPlayer } from '../../../playback/player/lesson-player.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { taskMarks } from './task-marks.ts';

it.each([
  ['says RETREAT', ['C to L1', 'L2 to L1']],
  ['silent', ['C to L1']],
])('a win against three generals, in which L2 %s, shows the order that L1 disobeys', async (way, arrows) => {
  const { lesson } = await lessons['generals-camp']!.load();
  const protocol = (await protocolCalled(lesson.protocol))!;
  const lessonPlayer = createLessonPlayer(lesson, protocol, { protocol });
  const { player, playback } = lessonPlayer;
  const rounds = playback.stops.flatMap(({ challenge, step }, i) =>
    challenge !== undefined && lesson.steps[step]!.id === 'worlds' ? i : [],
  );
  lessonPlayer.go(rounds[0]!);
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  player.act({ kind: 'turn', node: 'L2', way });
  player.dispatch({ kind: 'settle' });
  const { isHarm, subject } = taskMarks(player.task()!, undefined);
  expect([isHarm, subject!.messages.map(({ message }) => `${message.from} to ${message.to}`)]).toEqual([
    true,
    arrows,
  ]);
});
