import { expect, it } from 'vitest';
import { SAMPLE_LESSON, samplePlayer, STOPS } from '../../../../tools/testing/sample-lesson.ts';
import { stopAtLine } from './stop-at-line.ts';

const { lesson, playback } = samplePlayer();

it.each([
  ['title: Sample', STOPS.start],
  ['S1 wins term 1.', STOPS.elected],
  ['=> elect S1', STOPS.elected],
  ['## Crash {#crash}', STOPS.asksOne],
  ['=> elect S2', STOPS.answersOne],
])('the line %j belongs to stop %i', (text, stop) => {
  expect(stopAtLine(lesson, playback.stops, SAMPLE_LESSON.split('\n').indexOf(text) + 1)).toBe(stop);
});
