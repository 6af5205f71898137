/** No edit of a lecture takes a point from a student, or changes another lecture. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  backupOf,
  doHomework,
  editPassage,
  importItems,
  importText,
  STUDENT,
  withEmptyBrowser,
} from '../../../../../tools/testing/own-lectures.ts';
import { SAMPLE_LESSON } from '../../../../../tools/testing/sample-lesson.ts';
import { originalQuestion } from '../../../../stored/grades/copied-questions.ts';
import { releasedCourse } from '../../../../stored/editions/editions.ts';
import { withItemChanged, withItemMoved } from '../../../../course/lecture/edits.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { saveLesson } from '../../../../app/own-lessons/own-lessons.ts';
import { openDraft } from '../../lectures/builder/draft.ts';
import { ownLessonUpdates, withLessonUpdated } from '../../lectures/content/own-lesson-updates.ts';
import { findLecture } from '../../lectures/storage/find-lecture.ts';
import { gradebooksOf } from '../results/gradebook.ts';
import { readResults, type StudentResults } from '../../../../stored/grades/results-file.ts';
import { type ScoredExercise, totalsOf } from '../../../../stored/grades/scoring.ts';
import { browserStorage } from './storage.ts';
import { readWork, writeWork } from '../../../../stored/grades/suspend-data.ts';

withEmptyBrowser();

const earned = (scores: readonly ScoredExercise[]) => totalsOf(scores).points;

async function editLecture(key: string, change: (lecture: Lecture) => Lecture) {
  const draft = await openDraft(key);
  draft.edit(change);
  await draft.saveNow();
}

const ITEMS = `## {#a step=own-sample/crash}\n## {#b step=own-sample/survivors}\n## {#c demo=majorities}\n\n~~~~lesson own-sample\n${SAMPLE_LESSON}~~~~`;

const TEXT_EDITS: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => text.replaceAll(/^(~~~|```)predict.*\n/gm, '$&Think. '),
  (text) => text.replace(/^title: .*/m, 'title: Another'),
  (text) => text.replace(/^- \[ \] .*\n(?=- \[.\].*\n- \[)/gm, ''),
  (text) => text.replace(/^(~~~|```)predict[^]*?^\1\n/gm, ''),
];

/** Each returns the key at which the lecturer goes on. */
const ACTIONS: readonly ((
  key: string,
  item: string,
  n: number,
  backups: string[],
) => Promise<string | void>)[] = [
  ...TEXT_EDITS.map((change) => (key: string, item: string) => editPassage(key, item, change)),
  (key, item) => editLecture(key, (old) => withItemChanged(old, item, { edited: undefined })),
  (key, item, n) => editLecture(key, (old) => withItemMoved(old, item, n % 3)),
  (key, _, n) => editLecture(key, (old) => ({ ...old, title: `Week ${n}` })),
  ...(['undo', 'undo', 'redo'] as const).map((direction) => async (key: string) => {
    const draft = await openDraft(key);
    draft.revert(direction);
    await draft.saveNow();
  }),
  async (key, _item, _n, backups) => void backups.push(await backupOf(key)),
  async (_key, _item, n, backups) => {
    const backup = backups[n % backups.length]!;
    const key = await importText(backup);
    expect(await backupOf(key)).toBe(backup);
    return key;
  },
  async (key, _, n) => {
    await saveLesson({
      id: 'own-sample',
      markdown: SAMPLE_LESSON.replaceAll('?', ` in week ${n}?`),
      changed: n,
    });
    for (const update of await ownLessonUpdates(await findLecture(key)))
      await editLecture(key, (old) => withLessonUpdated(old, update));
  },
];

async function editAtRandom(seed: number) {
  const lectures = [];
  for (const key of [await importItems(ITEMS), await importItems(ITEMS)])
    lectures.push({ key, backups: [await backupOf(key)], points: earned(await doHomework(key, () => true)) });
  expect(lectures[0]!.points).toBeGreaterThan(2);
  const steps = fc.tuple(fc.nat(1), fc.constantFrom(...ACTIONS), fc.constantFrom('a', 'b', 'c'), fc.nat(99));
  for (const [which, action, item, n] of fc.sample(fc.noBias(steps), { seed, numRuns: 40 })) {
    const [one, other] = [lectures[which]!, lectures[1 - which]!];
    const before = await backupOf(other.key);
    one.key = (await action(one.key, item, n, one.backups)) ?? one.key;
    expect(await backupOf(other.key)).toBe(before);
    for (const { key, points } of lectures) expect(earned(await doHomework(key))).toEqual(points);
  }
}

describe('random edits, imports and Undo in two lectures change neither the other lecture nor a point', () => {
  it.each([1, 2])('seed %i', editAtRandom);
  it.each(Array.from({ length: 30 }, (_, i) => i + 3))('seed %i', { tags: 'slow' }, editAtRandom);
});

it('collects the results from before and after an edit in one table', async () => {
  const key = await importItems(ITEMS);
  async function submission(id: string) {
    const lecture = await findLecture(key);
    const [student, storage] = [{ name: id, id }, browserStorage(lecture.id, { name: id, id })];
    const exercises = await doHomework(key, () => true, storage);
    const work = writeWork(storage.read(), [], Infinity);
    const assignment = { id: lecture.id, title: lecture.title };
    return { file: id, results: { assignment, student, saved: '2027-01-05T10:00:00.000Z', exercises, work } };
  }
  const before = await submission('1');
  await editPassage(key, 'a', TEXT_EDITS.at(-1)!);
  await editLecture(key, (old) => ({ ...old, title: 'Renamed' }));
  const tables = gradebooksOf([before, await submission('2')]);
  expect(tables.map(({ rows }) => rows.map(({ percent }) => percent))).toEqual([[100, 100]]);
});

describe('points that 1.3.0 split between a lesson and its copy', () => {
  const [original, copied] = ['original', 'copied'].map(
    (name) => readResults(readFileSync(`e2e/fixtures/results/${name}-names.json`), name) as StudentResults,
  );
  const ITEMS_OF_WEEK =
    '## {step=raft-one-leader/majority to=split}\n## {step=raft-log-repair/conflict}\n## {step=raft-replication/again}';

  async function pointsIn(key: string, { work }: StudentResults) {
    const storage = browserStorage(`${key} ${work}`, STUDENT);
    storage.write(readWork(work)!, [], false);
    return totalsOf(await doHomework(key, undefined, storage));
  }

  it('are found for each demonstration of that release', async () => {
    const { demos } = await releasedCourse('1.3.0');
    expect(demos.map(({ id }) => originalQuestion(`own-my-${id}/q`))).toEqual(
      demos.map(({ source }) => `${source}/q`),
    );
  });

  it('are in one table, with one column for each question', () => {
    const tables = gradebooksOf([original!, copied!].map((results, i) => ({ file: `${i}`, results })));
    expect(tables.map(({ rows }) => rows.map(({ points, outOf }) => [points, outOf]))).toEqual([
      [
        [3, 4],
        [1, 4],
      ],
    ]);
    expect(tables[0]!.exercises).toHaveLength(4);
  });

  it('count in the lecture with the copy, and in the one without', async () => {
    const lesson = readFileSync('lessons/raft/one-leader.md', 'utf8');
    const withCopy = `${ITEMS_OF_WEEK.replace('raft-one-leader', 'own-copy')}\n\n~~~~~lesson own-copy\n${lesson}\n~~~~~`;
    for (const items of [ITEMS_OF_WEEK, withCopy]) {
      const key = await importItems(items, '1.3.0');
      expect([await pointsIn(key, original!), await pointsIn(key, copied!)]).toMatchObject([
        { points: 3, outOf: 4 },
        { points: 1, outOf: 4 },
      ]);
    }
  });
});
