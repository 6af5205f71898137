import { expect, it } from 'vitest';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import { samplePlayer, STOPS } from '../../../tools/testing/sample-lesson.ts';
import { liveStopView } from '../stop/live-stop-view.ts';
import { createPresentation } from './presentation.ts';
import { projectedPicture, showNextPicture } from './projected-picture.ts';

it('cycles through the pictures, and keeps the choice until the step ends', () => {
  fakeTime();
  const [lessonPlayer, presentation] = [samplePlayer(), createPresentation()];
  const shown = () => projectedPicture(liveStopView(lessonPlayer), presentation.getState().picture);
  const cycle = [1, 2, 3, 4].map(() => (showNextPicture(lessonPlayer, presentation), shown()));
  expect(cycle).toEqual(['sequence', 'logs', 'network', 'sequence']);
  expect([STOPS.settled, STOPS.asksOne].map((stop) => (lessonPlayer.go(stop), shown()))).toEqual([
    'sequence',
    'network',
  ]);
});
