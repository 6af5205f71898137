import { expect, it } from 'vitest';
import { samplePlayer, STOPS } from '../../../../tools/testing/sample-lesson.ts';
import { picturesOf } from './figure-pictures.ts';

it('draws a question at its own moment, without hints', () => {
  const { lesson, playback, player } = samplePlayer();
  const { stops } = playback;
  const at = (index: number) => picturesOf({ lesson, stops, runs: [player.run()] }, index, 'Figure 1');
  expect(at(STOPS.asksOne)).toMatchObject({
    isAsking: true,
    pictures: [{ title: undefined, view: { index: stops[STOPS.asksOne]!.to, marks: { hidesHints: true } } }],
  });
  expect(at(STOPS.elected)).toMatchObject({
    isAsking: false,
    pictures: [{ view: { marks: { hidesHints: false } } }],
  });
});

it('shows each run of a pair at its own moment, under its title', () => {
  const { lesson, playback, player } = samplePlayer();
  const beside = { from: 0, to: 1 };
  const stops = playback.stops.map((stop) => ({ ...stop, beside }));
  const { pictures } = picturesOf(
    { lesson, stops, runs: [player.run(), player.run()] },
    STOPS.elected,
    'Figure 2',
  );
  const { from, to } = stops[STOPS.elected]!;
  expect(pictures).toMatchObject([
    { title: 'Left: Raft', view: { index: to, marks: { stop: { from, to } } } },
    { title: 'Right: Raft', view: { index: 1, marks: { stop: beside } } },
  ]);
});
