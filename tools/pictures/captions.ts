/** What a storyboard says about each stop. */
import { type Lesson, plain, plainProse } from '../../src/course/lesson/lesson.ts';
import { stopOutlinesOf } from '../../src/course/lesson/stops.ts';
import { stopView } from '../../src/playback/player/stop-view.ts';
import { stopId } from '../course/stop-id.ts';
import type { SheetCell } from './sheet.ts';

export function captionsOf(lesson: Lesson): readonly Omit<SheetCell, 'html'>[] {
  const stops = lesson.steps.flatMap(stopOutlinesOf);
  return stops.map((stop, index) => {
    const { headline, text, question } = stopView(lesson, stops, { index });
    const lines = [
      headline ? plain(headline) : text.map(({ prose }) => plainProse(prose)).join(' '),
      question?.state === 'open' && `Question: ${plain(question.prediction.question)}`,
      question?.state === 'answered' && !headline && `Answer: ${plain(question.prediction.why)}`,
    ];
    return { label: String(index + 1), title: stopId(lesson, stop), text: lines.filter(Boolean).join('\n') };
  });
}
