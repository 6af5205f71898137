import { expect, it, vi } from 'vitest';
import { demosOnFile } from '../../../tools/demos/demos-on-file.ts';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import type { Demo } from '../../course/lesson/course/demo.ts';
import { outcomeAt } from '../../playback/explanation/situation.ts';
import { createLessonPlayer } from '../../playback/player/lesson-player.ts';
import { topicOf } from '../../playback/player/stop-topic.ts';
import { allProtocols } from '../../protocols/index.ts';
import { candidateFaults, tryFault, worthTrying } from './faults-to-try.ts';
import { playFor } from '../../../tools/testing/players.ts';

const protocols = await allProtocols();

async function tryEveryStop({ lesson }: Demo) {
  fakeTime();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const lessonPlayer = createLessonPlayer(
    lesson,
    protocols[lesson.protocol]!,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
  );
  const { player, store, playback } = lessonPlayer;
  await playFor(lessonPlayer, 'class');
  let suggested = 0;
  for (const stop of playback.stops.keys()) {
    lessonPlayer.go(stop);
    // The presenter view suggests nothing in a challenge, where a fault is a move.
    if (player.task()) {
      expect(store.getState().mode).not.toBe('resting');
      continue;
    }
    const start = player.moment().index;
    const faults = worthTrying(candidateFaults(lessonPlayer).map((one) => tryFault(lessonPlayer, one)));
    suggested += Math.min(1, faults.length);
    for (const { label, action, headline } of faults) {
      const name = `${label} at stop ${stop}`;
      player.act(action);
      player.finish();
      const { hidden } = player.protocol.viewModel;
      const { index } = player.moment();
      expect(
        outcomeAt({ run: player.run(), index, start, hidden, topic: topicOf(lessonPlayer) }).headline,
        name,
      ).toBe(headline);
      for (let presses = 0; presses < 8 && player.store.getState().current !== 0; presses++)
        lessonPlayer.next();
      expect([player.store.getState().current, store.getState().stopIndex], name).toEqual([0, stop]);

      expect(player.moment().index, name).toBe(start);
    }
  }
  expect(suggested / playback.stops.length).toBeGreaterThan(0.5);
  player.close();
}

const [quick, slow] = [true, false].map((isQuick) =>
  demosOnFile().filter(({ id }) => ['majorities', 'three-generals'].includes(id) === isQuick),
);
const TITLE = 'the faults suggested in $id end as foretold, and Next returns from them';
it.each(quick!)(TITLE, tryEveryStop);
it.each(slow!)(TITLE, { tags: 'slow' }, tryEveryStop);
