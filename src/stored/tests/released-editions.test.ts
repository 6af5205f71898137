/** Every released lesson and demonstration plays as it did, or says what was corrected. */
import { editions } from 'virtual:editions';
import { describe, expect, it } from 'vitest';
import { archived } from '../../../tools/release/archive.ts';
import type { ReleasedLesson } from '../../../tools/release/scripts.ts';
import { course, fixture, play, protocols, releasesWith } from '../../../tools/release/test-support.ts';
import { loadEdition, releasedCourse } from '../editions/editions.ts';
import { checkLesson } from '../../course/lesson/read.ts';
import { CHANGED_RUNS } from '../links/corrections.ts';
import { EARLIER_RELEASES } from '../editions/releases.ts';

describe.each(EARLIER_RELEASES)('the edition $release', ({ release, name }) => {
  it('has the same ids, answers and moments, except in the steps that say so', async () => {
    for (const then of fixture<ReleasedLesson[]>(name, 'scripts')) {
      const lesson = await loadEdition(then.id, release);
      const now = archived(play(lesson));
      const outline = ({ script, steps }: ReleasedLesson) => [
        script,
        steps.map(({ id, stops, questions }, i) => [
          id,
          // The stops of 0.6.0 were never given ids.
          stops.map((stop, n) => then.steps[i]?.stops[n]?.id && stop.id),
          questions,
        ]),
      ];
      expect(outline(now), lesson.id).toEqual(outline(then));
      const changed = now.steps.filter(({ stops }, i) =>
        stops.some(({ traffic }, n) => traffic !== then.steps[i]!.stops[n]!.traffic),
      );
      expect
        .soft(
          changed.map(({ id }) => id),
          `CHANGED_RUNS of ${lesson.id}`,
        )
        .toEqual(CHANGED_RUNS[lesson.id] ?? []);
    }
  });
});

it('keeps the claims and figures of every released demonstration valid', async () => {
  const demos = [...editions].filter(([id]) => id.startsWith('demo--'));
  expect(demos.length).toBeGreaterThan(20);
  for (const [id, all] of demos)
    for (const { release } of all) {
      const lesson = await loadEdition(id, release);
      const { problems } = checkLesson(
        lesson,
        protocols[lesson.protocol]!,
        protocols[lesson.beside?.protocol ?? ''],
      );
      expect
        .soft(
          problems.map(({ message }) => message),
          lesson.id,
        )
        .toEqual([]);
    }
});

it('shows each correction wherever its false passage is, and today’s course has none of them', async () => {
  const { errata } = await releasedCourse('1.0.0');
  const texts = new Map<string, string>();
  for (const [id, all] of editions)
    for (const { release } of all)
      texts.set(`${id} ${release}`, JSON.stringify(await loadEdition(id, release)));
  const today = JSON.stringify([...course.values()]);
  for (const { quotes, correction } of errata)
    for (const quote of quotes) {
      const found = [...texts].filter(([, text]) => text.includes(quote));
      const uncorrected = found.flatMap(([id, text]) =>
        text.includes(JSON.stringify(` ${correction}`)) ? [] : id,
      );
      expect.soft([found.length > 0, uncorrected, today.includes(quote)], quote).toEqual([true, [], false]);
    }
});

it.each(EARLIER_RELEASES)(
  'gives $release its own files from the volume that it shares',
  async ({ release, name }) => {
    const { lessons, lectures, demos } = await releasedCourse(release);
    const recorded = (file: string): readonly unknown[] =>
      releasesWith(file).includes(name) ? Object.values(fixture<Record<string, unknown>>(name, file)) : [];
    expect(new Set(Object.values(lessons))).toEqual(new Set(recorded('lesson-files')));
    expect(new Set(Object.values(lectures))).toEqual(new Set(recorded('lecture-files')));
    expect(new Set(demos.map((demo) => JSON.stringify(demo)))).toEqual(
      new Set(recorded('built-demos').map((demo) => JSON.stringify(demo))),
    );
  },
);
