import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesBelow } from '../../node/files/paths.ts';
import { course, protocols, releases, fixture, routeOf } from '../../../tools/release/test-support.ts';
import type { LinkFixture } from '../../../tools/release/fixtures.ts';
import { missingIds } from '../../course/lesson/ids/add-ids.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { questionsOf } from '../../course/lesson/questions.ts';
import type { ReleasedLesson } from '../../../tools/release/scripts.ts';
import { currentLessonId, movedLessons } from '../ids/moved-lessons.ts';
import { currentOption, currentQuestion, currentStop, redirects } from '../ids/redirects.ts';

const released = releases.flatMap((release) => fixture<ReleasedLesson[]>(release, 'scripts'));

/** The released ids that lead nowhere in these lessons. */
function lostIds(lessons: ReadonlyMap<string, Lesson>) {
  const questions = new Map(
    [...lessons.values()].flatMap(questionsOf).map((one) => [one.name, one.prediction]),
  );
  const exists = (...path: Parameters<typeof currentStop>) => {
    const [lesson, id, stop] = currentStop(...path);
    const step = lessons.get(lesson)?.steps.find((one) => one.id === id);
    return step !== undefined && (stop === undefined || step.stops!.includes(stop));
  };
  const lost = new Set<string>();
  for (const { id: lesson, steps } of released) {
    if (!lessons.has(currentLessonId(lesson))) lost.add(`lesson ${lesson}`);
    for (const step of steps) {
      if (!exists(lesson, step.id)) lost.add(`step ${lesson}/${step.id}`);
      for (const { id } of step.stops)
        if (id && !exists(lesson, step.id, id)) lost.add(`stop ${lesson}/${step.id}/${id}`);
      for (const { id, options } of step.questions) {
        const name = `${lesson}/${id}`;
        if (redirects.questions.get(name) === null) continue;
        const question = questions.get(currentQuestion(name));
        if (!question) lost.add(`question ${name}`);
        for (const option of options) {
          const isThere = question?.options.some((one) => one.id === currentOption(name, option));
          if (!isThere && redirects.options.get(`${name}/${option}`) !== null)
            lost.add(`option ${name}/${option}`);
        }
      }
    }
  }
  return [...lost];
}

it('keeps every released id, or redirects it', () => {
  expect(lostIds(course), 'add these to src/stored/ids/redirects.ts or moved-lessons.ts').toEqual([]);
});

it('notices every kind of removed id', () => {
  const lost = lostIds(new Map([...course].filter(([id]) => id !== currentLessonId('raft-log-repair'))));
  expect(new Set(lost.map((entry) => entry.split(' ')[0]))).toEqual(
    new Set(['lesson', 'step', 'stop', 'question', 'option']),
  );
});

it('does not reuse a redirected id', () => {
  const lessons = [...course.values()];
  const reused = lessons.flatMap((lesson) => [
    ...[lesson.id].filter((id) => movedLessons.has(id)),
    ...lesson.steps
      .flatMap(({ id, stops }) => [
        `${lesson.id}/${id}`,
        ...stops!.map((stop) => `${lesson.id}/${id}/${stop}`),
      ])
      .filter((path) => redirects.steps.has(path) || redirects.stops.has(path)),
    ...questionsOf(lesson)
      .flatMap(({ name, prediction }) => [name, ...prediction.options.map(({ id }) => `${name}/${id!}`)])
      .filter((path) => redirects.questions.has(path) || redirects.options.has(path)),
  ]);
  expect(reused).toEqual([]);
});

it('has every id of a released lesson written in its file', () => {
  const files = filesBelow('lessons').filter((name) => name.endsWith('.md'));
  const missing = files.flatMap((file) => {
    const text = readFileSync(`lessons/${file}`, 'utf8');
    const id = /^id: (.+)$/m.exec(text)![1]!;
    if (!released.some((one) => currentLessonId(one.id) === id)) return [];
    return missingIds(text, course.get(id)!).map(({ line, what }) => `${file}:${line} ${what}`);
  });
  expect(missing, 'run npm run lesson -- --add-ids FILE').toEqual([]);
});

it('keeps every released lab scenario', () => {
  const routes = releases.flatMap((release) =>
    fixture<LinkFixture[]>(release, 'lab-links').map(([link]) => routeOf(link)),
  );
  const lost = routes.filter(
    (route) =>
      route.page !== 'lab' || !protocols[route.protocol]?.scenarios.some(({ id }) => id === route.scenario),
  );
  expect(lost).toEqual([]);
});
