/** The handout of a lesson: its text in order, with the figures of its article. */
import { playbackOf } from '../../../course/lesson/playback/recent-playbacks.ts';
import { choosesFigures, printedStep } from '../../../course/lesson/printed.ts';
import type { LoadedLesson } from '../../../app/course/loaded-lesson.ts';
import { narratedMoves } from '../../../app/stop/narrated-moves.ts';
import type { HandoutVariant } from './variant.ts';
import { drawLessonStop } from './figures.ts';
import { editionNoteOf, entriesOf, type Handout } from './section.ts';

export function lessonHandout(loaded: LoadedLesson, variant: HandoutVariant): Handout {
  const { lesson, protocol, beside } = loaded;
  const { stops, branch } = playbackOf(lesson, protocol, beside?.protocol);
  const hasChoice = choosesFigures(lesson.steps);
  const sections = lesson.steps.map((step, index) => {
    const own = stops.filter((stop) => stop.step === index);
    const moves = narratedMoves(lesson, own, { protocol, branch });
    const parts = printedStep(step, own, { hasChoice, moves, endsAtQuestion: variant === 'questions' });
    const entries = entriesOf(parts, (stopNumber, isSolution) =>
      drawLessonStop(loaded, stops.indexOf(own[stopNumber]!), isSolution),
    );
    const title = step.isOptional ? `Go deeper: ${step.title}` : step.title;
    return { number: index + 1, title, time: step.time, lesson: lesson.id, entries };
  });
  const { title, minutes, objectives } = lesson;
  return {
    title,
    minutes,
    objectives,
    protocol: protocol.title,
    sections,
    answersAtEnd: false,
    editionNote: editionNoteOf(lesson.steps),
  };
}
