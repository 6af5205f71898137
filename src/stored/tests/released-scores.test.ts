/** Work on an assignment of any release keeps its points and its total in a new export, and can be finished. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { outlinedSteps } from '../../../tools/release/archive.ts';
import { fixture } from '../../../tools/release/fixture-files.ts';
import type { LectureFixture } from '../../../tools/release/teaching-fixtures.ts';
import { course } from '../../../tools/release/test-support.ts';
import { answerAll } from '../../../tools/testing/frames.ts';
import { stubLocalStorage } from '../../../tools/testing/local-storage.ts';
import { reviseCourse } from '../../../tools/testing/revised-course.ts';
import { assignmentFor } from '../../features/teach/assign/student/assignment.ts';
import { lessonAssignmentId } from '../grades/bundled.ts';
import { lectureOf } from '../../features/teach/assign/export/sources.ts';
import { csvRows, gradebooksOf } from '../../features/teach/assign/results/gradebook.ts';
import {
  exerciseKey,
  itemKey,
  scored,
  type ScoredExercise,
  type StudentWork,
  totalsOf,
} from '../grades/scoring.ts';
import { resumeFromFile, resumeInBrowser, resumeInLms } from '../../features/teach/assign/student/resume.ts';
import { lmsStorage } from '../../features/teach/assign/student/scorm.ts';
import type { AssignmentSession } from '../../features/teach/assign/student/session.ts';
import { browserStorage } from '../../features/teach/assign/student/storage.ts';
import { readWork, writeWork } from '../grades/suspend-data.ts';
import { changesInLecture } from '../../features/teach/lectures/content/lesson-library.ts';
import { type LoadedLecture, prepareLecture } from '../../features/teach/lectures/content/load-lecture.ts';
import { findLecture, isReadyMade } from '../../features/teach/lectures/storage/find-lecture.ts';
import { withAccepted } from '../lectures/changes.ts';
import { withItemsAt } from '../../course/lecture/edits.ts';
import { emptyLecture, type Lecture, newItem } from '../../course/lecture/lecture.ts';
import { parseLecture } from '../../course/lecture/parse.ts';
import { withRelease } from '../../course/lecture/releases.ts';
import { writeLecture } from '../../course/lecture/write.ts';
import { currentPlace, releasedOutline, releasedOutlines } from '../editions/released-steps.ts';
import { compareReleases } from '../../course/lesson/course/version.ts';
import { EARLIER_RELEASES, WITH_LECTURES } from '../editions/releases.ts';

beforeEach(() => {
  stubLocalStorage();
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', Object.assign(new EventTarget(), { querySelector: () => null }));
});

let students = 0;
const newStudent = () => ({ name: 'Student', id: String(++students) });

const exported = (lecture: Lecture) =>
  prepareLecture(lecture.id, parseLecture(writeLecture(lecture)).lecture!);
const accepted = async (lecture: Lecture) => withAccepted(lecture, await changesInLecture(lecture));
const quizOf = (release: string, targets: readonly string[], kind: 'step' | 'demo' = 'step') =>
  withItemsAt(
    emptyLecture('quiz'),
    0,
    targets.map((target) => ({ ...newItem(kind, target), release })),
  );
const row = (name: string, score: number | null = 1): ScoredExercise => ({
  name,
  label: name,
  outOf: 1,
  score,
});

/** Work as an earlier release saved it. */
const workOf = (release: string, rows: readonly ScoredExercise[], item = 'end'): StudentWork => ({
  item: itemKey(item),
  stop: 0,
  entries: new Map(
    rows.flatMap(({ name, score }) => (score === null ? [] : [[exerciseKey(name), { score, answers: [] }]])),
  ),
  ...(compareReleases(release, '1.0.0') >= 0 && { release }),
});

const fileOf = (id: string, exercises: readonly ScoredExercise[], work = '') => ({
  file: 'results.json',
  results: {
    assignment: { id, title: 'Quiz' },
    student: newStudent(),
    saved: '2026-03-01T10:00:00.000Z',
    exercises,
    work,
  },
});

const rowsOf = ({ exercises, store }: AssignmentSession) => scored(exercises, store.getState().work);
const scoreIn = (rows: readonly ScoredExercise[]) => `${totalsOf(rows).points} of ${totalsOf(rows).outOf}`;

async function scoreOf(opening: Promise<AssignmentSession>) {
  const session = await opening;
  session.close();
  return scoreIn(rowsOf(session));
}

function lmsWith(work: string, percent = 0) {
  const cmi = new Map([
    ['cmi.suspend_data', work],
    ['cmi.core.score.raw', String(percent)],
  ]);
  const api = {
    LMSInitialize: () => true,
    LMSFinish: () => true,
    LMSCommit: () => true,
    LMSGetLastError: () => 0,
    LMSGetValue: (name: string) => cmi.get(name) ?? '',
    LMSSetValue: (name: string, value: string) => cmi.set(name, value).has(name),
  };
  return {
    cmi,
    open: (page: LoadedLecture) =>
      resumeInLms(
        page,
        lmsStorage(api, () => Promise.resolve(true)),
      ),
  };
}

async function finished(opening: Promise<AssignmentSession>) {
  const session = await opening;
  for (const { index, name } of session.exercises) {
    if (session.entryOf(name)) continue;
    session.player.go(index);
    answerAll(session.player.lessonPlayer());
  }
  return session;
}

type Asked = readonly (readonly [name: string, item: string])[];

/** Empty, half-finished and finished work, with every third answer wrong. */
async function expectKept(
  page: LoadedLecture,
  release: string,
  asked: Asked,
  id = page.lecture.id,
  shares = [0, 0.5, 1],
) {
  // A student who begins in the new export is collected in the same table.
  const fresh = (await assignmentFor(page)).exercises.map(({ name }) => row(name));
  const files = [asked.map(([name]) => row(name)), fresh].map((rows) => fileOf(page.lecture.id, rows));
  expect.soft(gradebooksOf(files), `tables of ${asked[0]?.[0]}`).toHaveLength(1);
  for (const share of shares) {
    stubLocalStorage();
    const count = Math.ceil(share * asked.length);
    const rows = asked.map(([name], i) => row(name, i < count ? Number(i % 3 < 2) : null));
    const work = writeWork(workOf(release, rows, asked[count]?.[1]), []);
    const about = `${asked[0]?.[0]}, ${count} answered`;
    const file = fileOf(id, rows, work);
    expect.soft(await scoreOf(resumeFromFile(page, file)), about).toBe(scoreIn(rows));
    const again = finished(resumeInBrowser(page, file.results.student));
    expect
      .soft(await scoreOf(again), about)
      .toBe(scoreIn(rows.map(({ name, score }) => row(name, score ?? 1))));
    if (count === 0) continue;
    const lms = lmsWith(work, totalsOf(rows).percent);
    expect.soft(await scoreOf(lms.open(page)), `${about} in an LMS`).toBe(scoreIn(rows));
    expect
      .soft(lms.cmi.get('cmi.core.lesson_status'), about)
      .toBe(count === asked.length ? 'completed' : 'incomplete');
  }
}

const askedInLesson = async (lesson: string, release: string): Promise<Asked> =>
  (await releasedOutlines('step', release))
    .filter(({ id, isOptional }) => id.startsWith(`${lesson}/`) && !isOptional)
    .flatMap(({ id, asks }) => asks.map((name) => [name, id.split('/')[1]!] as const));

const askedIn = async ({ items }: Lecture): Promise<Asked> => [
  ...new Map(
    (
      await Promise.all(
        items.map(async (item) =>
          ((await releasedOutline(item))?.asks ?? []).map((name) => [name, item.id] as const),
        ),
      )
    ).flat(),
  ),
];

describe.each(EARLIER_RELEASES.filter(({ release }) => WITH_LECTURES.includes(release)))(
  'work from $release',
  async ({ release, name }) => {
    const steps = (await releasedOutlines('step', release)).map(({ id }) => id);
    const lessons = [...new Set(steps.map((id) => id.split('/')[0]!))];

    async function expectLessonKept(lesson: string) {
      await expectKept(
        await exported(await lectureOf(`lesson/${lesson}`)),
        release,
        await askedInLesson(lesson, release),
        lessonAssignmentId(lesson),
      );
    }

    for (const [i, lesson] of lessons.entries()) {
      const isLast = release === EARLIER_RELEASES[0]!.release;
      const tags = i === 0 || (isLast && i % 16 === 0) || lesson === 'raft-one-leader' ? [] : ['slow'];
      it(`on the lesson ${lesson}`, { tags }, () => expectLessonKept(lesson));
      it(
        `on ${lesson}, after questions and a lesson were deleted`,
        { tags: isLast || i === 0 ? tags : ['slow'] },
        () => {
          reviseCourse();
          return expectLessonKept(lesson);
        },
      );
    }

    // Each lesson is a test of its own, so that none grows with the course.
    it.each(['the demonstrations', ...lessons])(
      'on a lecturer’s selection from %s, before and after an update is accepted',
      { tags: ['slow'] },
      async (source) => {
        const quizzes = lessons.includes(source)
          ? [
              quizOf(
                release,
                steps.filter((id) => id.startsWith(`${source}/`)),
              ),
            ]
          : (await releasedOutlines('demo', release)).map(({ id }) => quizOf(release, [id], 'demo'));
        for (const quiz of quizzes) {
          const [asked, page, updated] = [
            await askedIn(quiz),
            await exported(quiz),
            await exported(await accepted(quiz)),
          ];
          await expectKept(page, release, asked);
          await expectKept(updated, release, asked, 'quiz', [1]);
          // Begun in this release, which records the steps.
          const lms = lmsWith('');
          await scoreOf(lms.open(page));
          const session = await finished(lms.open(updated));
          session.close();
          expect
            .soft(
              rowsOf(session)
                .map((one) => [one.name, one.score])
                .sort(),
            )
            .toEqual(asked.map(([one]) => [one, 1]).sort());
        }
      },
    );

    it(
      'on each ready-made lecture, on its file and on a copy',
      { tags: release === '1.0.0' ? [] : ['slow'] },
      async () => {
        const lectures = new Map(
          fixture<LectureFixture[]>(name, 'lectures').map(({ lecture }) => [
            lecture.id,
            withRelease(lecture, release),
          ]),
        );
        for (const [id, then] of [...lectures].filter(([one]) => isReadyMade(one))) {
          const asked = (await askedIn(then)).map(([one]) => one);
          const problems = then.items.flatMap(({ kind, target }) => (kind === 'practice' ? target : []));
          for (const now of [await findLecture(id), then, { ...then, id: 'copy' }]) {
            const { exercises } = await assignmentFor(
              await exported(now),
              workOf(
                release,
                [...asked, ...problems].map((one) => row(one)),
              ),
            );
            expect.soft(exercises.map((one) => one.name).sort(), id).toEqual([...asked, ...problems].sort());
          }
        }
      },
    );
  },
);

describe('a lesson that 1.0.0 merged', () => {
  it('finds the work of 0.10.0 in the student’s browser', async () => {
    const student = newStudent();
    browserStorage('lesson-hde0m9gc', student).write(
      readWork('P1.5wt7wvhw.1.523hk1b2beu1.i45WSlKK1YlWSiwpSUzOVoqNBQA.zv6rme')!,
      [],
      false,
    );
    expect(
      await scoreOf(resumeInBrowser(await exported(await lectureOf('lesson/generals-om-zero')), student)),
    ).toBe('2 of 4');
  });

  it('keeps the work that was done on its successor', async () => {
    const page = await exported(await lectureOf('lesson/generals-om-zero'));
    const [asked, id] = [
      await askedInLesson('generals-seven', '1.0.0'),
      lessonAssignmentId('generals-seven'),
    ];
    await expectKept(page, '1.0.0', asked, id, [0.5, 1]);
    const student = newStudent();
    browserStorage(id, student).write(workOf('1.0.0', [row(asked[0]![0])]), [], false);
    expect(await scoreOf(resumeInBrowser(page, student))).toBe(`1 of ${asked.length}`);
  });

  const quiz = quizOf(
    '0.10.0',
    ['reign', 'refused', 'told', 'asked', 'obey'].map((step) => `raft-old-leaders/${step}`),
  );
  const BEGUN = 'P1.6u84btyh.2.m2p9r1.i45WSlaKjQUA.tz3rcc';

  it('does not turn an unfinished quiz into full marks, even after the update is accepted', async () => {
    const lms = lmsWith(BEGUN, 20);
    expect(await scoreOf(lms.open(await exported(quiz)))).toBe('1 of 5');
    const updated = await exported(await accepted(quiz));
    expect(updated.items.length).toBeLessThan(5);
    expect(await scoreOf(lmsWith(BEGUN, 20).open(updated))).toBe('1 of 5');
    expect(await scoreOf(finished(lms.open(updated)))).toBe('5 of 5');
    expect([lms.cmi.get('cmi.core.score.raw'), lms.cmi.get('cmi.core.lesson_status')]).toEqual([
      '100',
      'completed',
    ]);
  });

  it('is not taken over by the assignment of its successor', async () => {
    const page = await exported(await lectureOf('lesson/generals-om-zero'));
    const rows = (await askedInLesson('generals-seven', '1.0.0')).map(([one]) => row(one));
    const [id, first, second] = [lessonAssignmentId('generals-seven'), newStudent(), newStudent()];
    browserStorage(id, first).write(workOf('0.10.0', rows), [], false);
    expect(await scoreOf(resumeInBrowser(page, first))).toBe('0 of 4');
    browserStorage(id, second).write(workOf('1.0.0', rows), [], false);
    browserStorage(page.lecture.id, second).write(
      workOf('0.10.0', [row('generals-om-zero/silence')]),
      [],
      false,
    );
    expect(await scoreOf(resumeInBrowser(page, second))).toBe('1 of 4');
    await expect(
      resumeFromFile(page, fileOf(id, rows, writeWork(workOf('0.10.0', rows), []))),
    ).rejects.toThrow('another assignment');
  });

  it.each([3, 5])(
    'keeps a total of %i in the browser if the update is accepted before the student returns',
    async (count) => {
      const student = newStudent();
      browserStorage('quiz', student).write(readWork(BEGUN)!, [], false);
      const page = await exported(await accepted({ ...quiz, items: quiz.items.slice(0, count) }));
      expect(await scoreOf(resumeInBrowser(page, student))).toBe(`1 of ${count}`);
    },
  );

  it('keeps the steps that were merged into one of today’s, also after that was removed and restored', async () => {
    const mixed = withItemsAt(quiz, 1, [newItem('step', currentPlace(quiz.items[1]!))]);
    const updated = await accepted(mixed);
    const lms = lmsWith('');
    const before = await scoreOf(lms.open(await exported(mixed)));
    expect(await scoreOf(lms.open(await exported(updated)))).toBe(before);
    expect(await scoreOf(lms.open(await exported({ ...updated, items: updated.items.slice(0, 1) })))).toBe(
      '0 of 1',
    );
    expect(await scoreOf(lms.open(await exported(updated)))).toBe(before);
  });

  it('keeps today’s edition if the student then opens the export of an earlier one', async () => {
    for (const [today, earlier] of [
      [await lectureOf('lesson/generals-seven'), await lectureOf('lesson/generals-seven.0.10.0')],
      [await accepted(quiz), quiz],
    ] as const) {
      const lms = lmsWith('');
      const before = await scoreOf(finished(lms.open(await exported(today))));
      expect(await scoreOf(lms.open(await exported(earlier)))).toBe(before);
    }
  });

  it('keeps the work on the steps that 1.0.0 showed in a quiz', async () => {
    const page = await exported(
      quizOf(
        '0.10.0',
        (await releasedOutlines('step', '0.10.0'))
          .map(({ id }) => id)
          .filter((id) => id.startsWith('paxos-remember/')),
      ),
    );
    const shown = withRelease(
      {
        ...page.lecture,
        items: page.lecture.items.map((item) => ({
          ...item,
          target: currentPlace(item),
          release: undefined,
        })),
      },
      '1.0.0',
    );
    const asked = await askedIn(shown);
    expect(asked.length).toBeGreaterThan(0);
    await expectKept(page, '1.0.0', asked, 'quiz', [0.5, 1]);
  });
});

describe('a question that 0.10.0 replaced', async () => {
  const OLD = 'raft-replication/enough';
  const quiz = quizOf('0.9.0', [OLD]);
  const [NEW = ''] = (await releasedOutline({ kind: 'step', target: OLD, release: '0.10.0' }))!.asks;

  it.each([
    [1, null, '1 of 1'],
    [1, 0, '1 of 1'],
    [1, 1, '2 of 2'],
    [0, null, '0 of 1'],
    [0, 1, '1 of 2'],
    [null, null, '0 of 1'],
    [null, 1, '1 of 1'],
  ])(
    'with the score %s, and %s for its replacement, gives %s at every visit',
    async (before, after, expected) => {
      const page = await exported(quiz);
      const lms = lmsWith(
        writeWork({ ...workOf('0.9.0', [row(OLD, before), row(NEW, after)]), release: '0.9.0' }, []),
      );
      expect([await scoreOf(lms.open(page)), await scoreOf(lms.open(page))]).toEqual([expected, expected]);
    },
  );

  it('excuses nothing that the lecturer has added, and counts nothing that the lecturer has removed', async () => {
    const lms = lmsWith('P1.w4wcw5xo.2.qw0q61.i45WSlSKjQUA.d63fmp', 100);
    const longer = withItemsAt(quiz, 1, [newItem('step', 'raft-diverging-logs/nap')]);
    expect(await scoreOf(lms.open(await exported(quiz)))).toBe('1 of 1');
    expect(await scoreOf(lms.open(await exported(longer)))).toBe('1 of 2');
    expect(await scoreOf(lms.open(await exported(await accepted(longer))))).toBe('1 of 2');
    expect(await scoreOf(lms.open(await exported({ ...longer, items: longer.items.slice(1) })))).toBe(
      '0 of 1',
    );
  });

  it('has a column beside its replacement', () => {
    const [book] = gradebooksOf([fileOf('quiz', [row(OLD)]), fileOf('quiz', [row(NEW, 0)])]);
    expect(
      csvRows(book!)
        .slice(1)
        .map((cells) => [cells[4], ...cells.slice(9)]),
    ).toEqual([
      [100, 1, ''],
      [0, '', 0],
    ]);
  });

  it('does not join two quizzes that only share their name', () => {
    expect(
      gradebooksOf([OLD, NEW, 'raft-diverging-logs/nap'].map((one) => fileOf('quiz', [row(one)]))),
    ).toHaveLength(2);
  });
});

it.each(WITH_LECTURES)(
  'a quiz of one step of %s shares a table with its update, and not with a namesake on another step',
  async (release) => {
    const tablesOf = (...quizzes: readonly (readonly string[])[]) =>
      gradebooksOf(
        quizzes.map((names) =>
          fileOf(
            'quiz',
            names.map((name) => row(name)),
          ),
        ),
      ).length;
    const today = outlinedSteps([...course.values()]);
    const other = today.find(({ id }) => id === 'raft-diverging-logs/nap')!;
    for (const { id: target, asks } of await releasedOutlines('step', release)) {
      const now = today.find(({ id }) => id === currentPlace({ kind: 'step', target, release }))!;
      expect.soft(tablesOf(asks, now.asks), target).toBe(1);
      if (asks.length > 0 && now !== other) expect.soft(tablesOf(asks, other.asks), target).toBe(2);
    }
  },
);

it('scores the question of an optional step that a lecturer has chosen', async () => {
  const { id } = (await releasedOutlines('step', '1.1.0')).find(
    ({ isOptional, asks }) => isOptional && asks.length === 1,
  )!;
  expect(await scoreOf(finished(lmsWith('').open(await exported(quizOf('1.1.0', [id])))))).toBe('1 of 1');
});

it('gives a student who began a whole lesson in 1.1.0 its main steps, after the course was revised', async () => {
  const lecture = await lectureOf('lesson/raft-reading');
  const items = (await releasedOutlines('step', '1.1.0'))
    .filter(({ id, isOptional }) => id.startsWith('raft-reading/') && !isOptional)
    .map(({ id }) => ({ ...newItem('step', id), id: id.split('/')[1]!, release: '1.1.0' }));
  const lms = lmsWith('');
  const before = await scoreOf(finished(lms.open(await exported({ ...lecture, items }))));
  reviseCourse();
  expect(await scoreOf(lms.open(await exported(await lectureOf('lesson/raft-reading'))))).toBe(before);
});

it('counts an item that the lecturer added to the imported assignment of a whole lesson', async () => {
  const whole = await lectureOf('lesson/generals-om-zero');
  const longer = withItemsAt(whole, 0, [newItem('step', 'raft-diverging-logs/nap')]);
  const lms = lmsWith('');
  expect(await scoreOf(finished(lms.open(await exported(whole))))).toBe('4 of 4');
  expect(await scoreOf(lms.open(await exported(longer)))).toBe('4 of 5');
});
