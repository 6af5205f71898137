/** Reduces a release's lessons to their ids, moments and outlines. */
import { type ReleasedLesson, type ReleasedStep, trafficHash } from './scripts.ts';
import { demoOutline, outlineOf, type ReleasedOutline } from '../../src/stored/editions/step-outline.ts';
import type { Demo } from '../../src/course/lesson/course/demo.ts';
import { budgets } from '../../src/course/lesson/budgets.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import type { LessonPlayer } from '../../src/playback/player/lesson-player.ts';

/** The archive entry of a lesson, as the release itself plays it. */
export function archived({ lesson, playback }: LessonPlayer): ReleasedLesson {
  const steps = lesson.steps.map((step, index): ReleasedStep => {
    const stops = playback.stops
      .filter((stop) => stop.step === index)
      .map(({ stopNumber, to, beside }) => {
        const moments = [playback.branch.moments[to], beside && playback.beside?.branch.moments[beside.to]];
        return {
          id: step.stops![stopNumber]!,
          moment: to,
          traffic: trafficHash(moments.flatMap((moment) => moment?.world ?? [])),
        };
      });
    const questions = step.blocks.flatMap((question, block) => {
      if (question.kind !== 'predict') return [];
      const correct = question.options.flatMap(({ right }, i) => (right ? [i] : []));
      return [{ id: question.id!, block, options: question.options.map(({ id }) => id!), correct }];
    });
    return { id: step.id, stops, questions };
  });
  return { id: lesson.id, script: lesson.script!, steps };
}

/** What a lecture can be told about the steps of a release, which have `lesson/step` as their ids. */
export const outlinedSteps = (lessons: readonly Lesson[]): readonly ReleasedOutline[] =>
  lessons.flatMap((lesson) =>
    outlineOf(lesson).steps.map(({ id, title, run, asks }, i) => ({
      id: `${lesson.id}/${id}`,
      title,
      run,
      asks,
      seconds: Math.round(budgets(lesson)[i]!),
      ...(lesson.steps[i]!.isOptional && { isOptional: true }),
    })),
  );

export const outlinedDemos = (demos: readonly Demo[]): readonly ReleasedOutline[] =>
  demos.map((demo) => ({ ...demoOutline(demo).steps[0]!, seconds: 60 * demo.lesson.minutes }));
