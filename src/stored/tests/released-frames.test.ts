/** A frame plays the edition that its address or a student's work records. */
import { editions } from 'virtual:editions';
import { describe, expect, it } from 'vitest';
import { archived } from '../../../tools/release/archive.ts';
import type { DemoFixture } from '../../../tools/release/demos.ts';
import { fixture, releasesWith } from '../../../tools/release/fixture-files.ts';
import type { RecordFixture } from '../../../tools/release/fixtures.ts';
import type { ReleasedLesson } from '../../../tools/release/scripts.ts';
import { answerAll, goTo, openFrame } from '../../../tools/testing/frames.ts';
import { reviseCourse } from '../../../tools/testing/revised-course.ts';
import type { LessonFrame } from '../../features/teach/embed/lesson-frame.ts';
import type { LessonRecord } from '../grades/lesson-record.ts';
import { gradedQuestionsOf } from '../../course/lesson/questions.ts';
import { movedLessons } from '../ids/moved-lessons.ts';
import { EARLIER_RELEASES } from '../editions/releases.ts';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';

const playerOf = ({ shown }: LessonFrame) => shown.getState().lessonPlayer;

/** Records of 0.6.0, by lesson, stop and score, that 0.7 could also have written, and what they meant there. */
const AMBIGUOUS = new Map<string, { score?: number; step?: string }>([
  ['consensus-problem 3 0.11', { score: 1 / 6 }],
  ['generals-loyal-commander 9 1.00', { step: 'any' }],
]);

async function expectKept({ lesson, part, step, score, state }: RecordFixture, questions: number) {
  const address = part ? `?embed=1&to=${part[1]}#/lesson/${lesson}/${part[0]}` : `?embed=1#/lesson/${lesson}`;
  const { firsts, stage } = state as LessonRecord;
  const about = `${lesson} ${stage.cue} ${score.toFixed(2)}`;
  const meant = { score, step, ...AMBIGUOUS.get(about) };
  const frame = await openFrame(address, state);
  expect.soft(frame.embedded.score() ?? 0, about).toBe(meant.score);
  const verdicts = Object.values(firsts);
  if (verdicts.length > 0) expect.soft(frame.embedded.progress().step, about).toBe(meant.step);
  const restored = frame.embedded.state() as LessonRecord;
  expect
    .soft(
      Object.values(restored.grade!.answers)
        .flatMap(({ right }) => right ?? [])
        .sort(),
      about,
    )
    .toEqual(verdicts.toSorted());
  // Paging through the lesson without answering must cost nothing.
  for (const stop of playerOf(frame).playback.stops.keys()) playerOf(frame).go(stop);
  expect.soft(frame.embedded.score() ?? 0, about).toBeGreaterThanOrEqual(score);
  expect
    .soft(frame.embedded.read(JSON.parse(JSON.stringify(frame.embedded.state()))), about)
    .toEqual(frame.embedded.state());
  const again = await openFrame(address, restored);
  expect.soft(again.embedded.steps, about).toEqual(frame.embedded.steps);
  const { length } = gradedQuestionsOf(playerOf(again).lesson);
  if (verdicts.length > 0 && meant.score === score) expect.soft(length, about).toBe(questions);
  answerAll(playerOf(again));
  if (length > 0)
    expect
      .soft(again.embedded.score(), about)
      .toBeCloseTo(1 - verdicts.filter((right) => !right).length / length);
}

describe.each(EARLIER_RELEASES)(
  'grades from $release keep their score and total, and can be finished',
  ({ release, name }) => {
    const records = fixture<RecordFixture[]>(name, 'lms-records');
    const scripts = fixture<ReleasedLesson[]>(name, 'scripts');

    async function expectLessonKept({ id, steps }: ReleasedLesson) {
      for (const record of records.filter(({ lesson }) => lesson === id)) {
        const [from = 0, to = Infinity] =
          record.part?.map((one) => steps.findIndex((step) => step.id === one)) ?? [];
        await expectKept(
          record,
          steps
            .slice(from, to + 1)
            .flatMap(({ questions }) => questions)
            .filter(({ correct }) => correct.length > 0).length,
        );
      }
    }

    // CI takes all lessons of the last release, and every sixth of the releases before.
    for (const [i, lesson] of scripts.entries())
      it(
        `in ${lesson.id}`,
        { tags: release !== EARLIER_RELEASES[0]!.release && i % 6 > 0 ? ['slow'] : [] },
        () => expectLessonKept(lesson),
      );

    it(
      'after questions and a lesson were deleted',
      { tags: release === '1.0.0' ? [] : ['slow'] },
      async () => {
        reviseCourse();
        for (const lesson of scripts) await expectLessonKept(lesson);
      },
    );
  },
);

it.each(releasesWith('demos'))('grades on the demonstrations of %s are kept', async (name) => {
  for (const record of fixture<DemoFixture[]>(name, 'demos').flatMap(({ records }) => records))
    await expectKept(record, 1);
});

it.each([...editions.keys()])('a frame of %s goes to every step that was released', async (id) => {
  const { embedded } = await openFrame(`?embed=1#/lesson/${id}`);
  const all = editions.get(id)!;
  for (const step of new Set(all.flatMap(({ steps }) => steps.map((one) => one.id)))) {
    const isThere = embedded.goTo(step, 0, 0);
    if (movedLessons.has(id) && all[0]!.steps.some((one) => one.id === step))
      expect([isThere, embedded.progress().step]).toEqual([true, step]);
    if (!isThere) await embedded.loadStop!(step, 0);
    expect(embedded.goTo(step, 0, 0), step).toBe(true);
  }
  await embedded.loadStop!('no-such-step', 0);
  expect(embedded.goTo('no-such-step', 0, 0)).toBe(false);
});

it.each([
  ['raft-one-leader', 'raft-one-leader.1.0.0'],
  ['raft-one-leader.latest', 'raft-one-leader'],
  [`raft-one-leader.${CURRENT_RELEASE}`, 'raft-one-leader'],
  ['raft-one-leader.0.9.0', 'raft-one-leader.0.9.0'],
  ['raft-one-leader.99.0.0', 'raft-one-leader'],
  ['raft-old-leaders', 'raft-old-leaders.0.10.0'],
  ['raft-old-leaders/typo', 'raft-old-leaders.0.10.0'],
  ['raft-old-leaders.grd7w/refused?beat=2&rev=5.grd7w.43a', 'raft-old-leaders.0.10.0'],
  ['raft-paused-leader/lock', 'raft-paused-leader.1.0.0'],
  ['demo--cap.0.10.0', 'demo--cap.0.10.0'],
  [
    `five-servers/1?rev=3.${editions.get('five-servers')!.find(({ release }) => release === '0.9.0')!.script}.abc`,
    'five-servers.0.9.0',
  ],
])('the address %s opens %s', async (path, id) => {
  expect(playerOf(await openFrame(`?embed=1#/lesson/${path}`)).lesson.id).toBe(id);
});

describe('a range of a lesson that 1.0.0 merged', () => {
  const ADDRESS = '?embed=1&to=asked#/lesson/raft-old-leaders/refused';

  it('has its steps and questions for a new student', async () => {
    const { lesson } = playerOf(await openFrame(ADDRESS));
    expect([lesson.steps.length, gradedQuestionsOf(lesson).length]).toEqual([4, 3]);
  });

  it('lets a student who has a third of the points earn the rest', async () => {
    const frame = await openFrame(ADDRESS, fixture<RecordFixture>('aaafa1dd', 'frame-state').state);
    expect(frame.embedded.score()).toBe(1 / 3);
    answerAll(playerOf(frame));
    expect(frame.embedded.score()).toBe(1);
  });

  it('keeps the work that 1.0.0 saved on the successor', async () => {
    for (const record of fixture<(RecordFixture & { questions: number })[]>('45e823ff', 'successor-records'))
      await expectKept(record, record.questions);
  });

  it('adds what the student answered while the saved grade was loading', async () => {
    const { state } = fixture<RecordFixture[]>('08e4688c', 'lms-records').find(
      ({ lesson, score }) => lesson === 'raft-old-leaders' && score > 0 && score < 1,
    )!;
    const frame = await openFrame('?embed=1#/lesson/raft-old-leaders');
    const saved = (await frame.embedded.migrate(state)) as LessonRecord;
    answerAll(playerOf(frame));
    frame.embedded.put(frame.embedded.merge(saved));
    expect(frame.embedded.state()).toMatchObject({ release: '0.9.0', firsts: saved.firsts });
    expect(frame.embedded.score()).toBeGreaterThan(saved.grade!.earned);
  });
});

it('goes to a stop of another edition, unless the address names one or the student has answered', async () => {
  expect(await goTo(await openFrame('?embed=1#/lesson/raft-one-leader'), 'two', 1)).toMatchObject({
    step: 'two',
    beat: 1,
  });
  // 1.1.0 made this step longer.
  const [id, last] = ['joint', 3];
  const open = (edition = '') => openFrame(`?embed=1#/lesson/raft-membership${edition}`);
  expect(await goTo(await open(), id, last)).toMatchObject({ step: id, beat: last });
  expect(await goTo(await open('.1.0.0'), id, last)).toBeUndefined();
  const answered = await open();
  answerAll(playerOf(answered));
  expect(await goTo(answered, id, last)).toBeUndefined();
});

it('opens the moment that 0.7 shared by its number alone, or says that it cannot', async () => {
  const { steps } = fixture<ReleasedLesson[]>('11bb933', 'scripts').find(
    ({ id }) => id === 'raft-one-leader',
  )!;
  for (const { id, stops } of steps)
    for (const [beat, { traffic }] of [...stops.entries()].slice(1)) {
      const frame = await openFrame(`?embed=1#/lesson/raft-one-leader/${id}?beat=${beat}`);
      const { lessonPlayer, warning } = frame.shown.getState();
      const { step, stopNumber } = lessonPlayer.currentStop();
      expect(frame.embedded.progress().step).toBe(id);
      if (archived(lessonPlayer).steps[step]!.stops[stopNumber]!.traffic !== traffic)
        expect(warning, `${id} ${beat}`).toContain('nearest moment');
    }
});

it('a range whose last step has become optional keeps the steps that it had', async () => {
  const frame = await openFrame('?embed=1&to=lost#/lesson/same-order/order');
  expect(frame.embedded.steps.map(({ id }) => id)).toEqual(['order', 'lost']);
});
