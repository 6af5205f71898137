import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { plain } from '../../src/course/lesson/lesson.ts';
import { playLesson } from '../../src/course/lesson/playback/playback.ts';
import { questionsOf } from '../../src/course/lesson/questions.ts';
import { checkLesson } from '../../src/course/lesson/read.ts';
import { course, protocols } from '../release/test-support.ts';
import { parseDemos } from './demo-files.ts';
import { demosOnFile } from './demos-on-file.ts';

const demos = demosOnFile();

describe.each(demos)('the demonstration $id', ({ lesson, source }) => {
  const runs = [protocols[lesson.protocol]!, protocols[lesson.beside?.protocol ?? '']] as const;
  const { stops, problems } = checkLesson(lesson, ...runs);
  const headlines = lesson.steps.flatMap((step) => step.headlines!.map(plain));

  it('has true claims and figures, also in its what-if', () => {
    expect(problems.map(({ message, hint }) => `${message}; ${hint}`)).toEqual([]);
  });

  it('asks one question after its setup, and answers it before its what-if', () => {
    expect(questionsOf(lesson)).toHaveLength(1);
    expect(stops.findIndex(({ asks }) => asks !== undefined)).toBeGreaterThan(0);
    expect(stops.slice(0, -2).flatMap(({ answers }) => answers)).toHaveLength(1);
    expect(headlines.at(-2)).toMatch(/What if .*\?$/);
  });

  it('has a short headline at every stop, and time for each', () => {
    expect(headlines).toHaveLength(stops.length);
    expect(headlines.filter((text, i) => text.split(' ').length > (i === 0 ? 24 : 18))).toEqual([]);
    expect((60 * lesson.minutes) / stops.length).toBeGreaterThanOrEqual(15);
  });

  it('stops at the same moments as its lesson', () => {
    const original = course.get(source)!;
    const moments = (all: typeof stops, { steps }: typeof lesson) =>
      all.map(({ step, stopNumber, from, to }) => `${steps[step]!.stops![stopNumber]} ${from} ${to}`);
    expect(moments(playLesson(original, ...runs).stops, original)).toEqual(
      expect.arrayContaining(moments(stops.slice(0, -2), lesson)),
    );
  });
});

it.each([
  ['lesson: raft-figure-8', 'lesson: gone', /figure-8: there is no lesson "gone"/],
  ['- why/between', '- why/gone', /figure-8: the lesson has no "why\/gone"; use one of: /],
  ['cover: why/between', 'cover: noop/elect-s3', /figure-8: the cover .* is not one of its stops/],
  ['minutes: 5', 'minutes: 9', /lessons\/raft\/demos.yaml: [^]*minutes/],
])('names the place if %j becomes %j', (right, wrong, message) => {
  const text = readFileSync('lessons/raft/demos.yaml', 'utf8').replace(right, wrong);
  expect(() => parseDemos(text, 'raft', [...course.values()])).toThrow(message);
});

it('gives each demonstration its own id and title', () => {
  expect(new Set(demos.flatMap(({ id, lesson }) => [id, lesson.title])).size).toBe(2 * demos.length);
});
