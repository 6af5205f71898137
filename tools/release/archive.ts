/** Reduces a release's lessons to the ids and action scripts that the site keeps. */
import { type ReleasedLesson, type ReleasedStep, trafficHash } from '../../src/course/compat/release.ts';
import { outlineOf, type StepOutline } from '../../src/course/compat/step-outline.ts';
import { actionsOf } from '../../src/course/lesson/ids/action-script.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import type { LessonPlayer } from '../../src/playback/player/lesson-player.ts';

/** The archive entry of a lesson, as the release itself plays it. */
export function archived({ lesson, playback }: LessonPlayer): ReleasedLesson {
  const steps = lesson.steps.map((step, index): ReleasedStep => {
    const actions = actionsOf(step);
    const stops = playback.stops
      .filter((stop) => stop.step === index)
      .map(({ stopNumber, asks, to, beside }) => {
        const asked = step.blocks[asks ?? -1];
        const moments = [playback.branch.moments[to], beside && playback.beside?.branch.moments[beside.to]];
        return {
          id: step.stops![stopNumber]!,
          actions: actions.stops[stopNumber]!,
          moment: to,
          traffic: trafficHash(moments.flatMap((moment) => moment?.world ?? [])),
          ...(asked?.kind === 'predict' && { asks: asked.id! }),
        };
      });
    const questions = step.blocks.flatMap((question, block) => {
      if (question.kind !== 'predict') return [];
      const correct = question.options.flatMap(({ right }, i) => (right ? [i] : []));
      return [{ id: question.id!, block, options: question.options.map(({ id }) => id!), correct }];
    });
    const { id, show, viewpoint } = step;
    return {
      id,
      show,
      ...(viewpoint && { eyes: viewpoint }),
      setup: actions.setup,
      stops,
      questions,
    };
  });
  const { id, protocol, cluster, beside } = lesson;
  return {
    id,
    script: lesson.script!,
    protocol,
    cluster,
    ...(beside && { beside }),
    steps,
  };
}

/** What a lecture can be told about the steps of a release, which have `lesson/step` as their ids. */
export const outlinedSteps = (lessons: readonly Lesson[]): readonly StepOutline[] =>
  lessons.flatMap((lesson) =>
    outlineOf(lesson).steps.map(({ id, title, run, asks }) => ({
      id: `${lesson.id}/${id}`,
      title,
      run,
      asks,
    })),
  );
