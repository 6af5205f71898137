/** Lectures, assignments, practice problems and class journals of the releases that have them. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { join } from '../../node/files/paths.ts';
import { csvText } from '../../course/lesson/files/csv.ts';
import { votesTable } from '../../features/teach/class/logic/votes-table.ts';
import { openMemoryStore } from '../../features/teach/class/node/memory-store.ts';
import { Rooms } from '../../features/teach/class/node/rooms.ts';
import {
  type JournalFixture,
  type LectureFixture,
  type PracticeFixture,
  problemHash,
} from '../../../tools/release/teaching-fixtures.ts';
import type { TeachingFixture } from '../../../tools/release/teaching-storage.ts';
import { fixture, protocols, releasesWith } from '../../../tools/release/test-support.ts';
import { readResults } from '../grades/results-file.ts';
import { scored, totalsOf } from '../grades/scoring.ts';
import { assignmentFor } from '../../features/teach/assign/student/assignment.ts';
import { browserStorage } from '../../features/teach/assign/student/storage.ts';
import { readWork } from '../grades/suspend-data.ts';
import { prepareLecture } from '../../features/teach/lectures/content/load-lecture.ts';
import { parseLecture } from '../../course/lecture/parse.ts';
import { problemKinds } from '../../course/lesson/course/problem-kinds.ts';
import { generateProblem } from '../../features/practice/logic/generate.ts';
import { grade } from '../../features/practice/logic/grade.ts';
import { EARLIER_RELEASES } from '../editions/releases.ts';
import { CLASS_LIMITS } from '../../features/teach/class/logic/limits.ts';
import { restoreLecture } from '../lectures/restore-lecture.ts';

describe.each(releasesWith('teaching'))('of %s', (release) => {
  const teaching = fixture<TeachingFixture>(release, 'teaching');

  it.each(fixture<LectureFixture[]>(release, 'lectures').map((one) => [one.lecture.id, one] as const))(
    'the lecture %s reads as it did, and every item plays',
    async (id, { text, lecture }) => {
      const parsed = parseLecture(text);
      expect(parsed).toMatchObject({ lecture, problems: [] });
      const { items } = await prepareLecture(id, await restoreLecture(parsed.lecture!, true));
      if (id.endsWith('-lecture'))
        expect(new Set(items.flatMap(({ item }) => item.release ?? []))).toEqual(
          new Set([EARLIER_RELEASES.find(({ name }) => name === release)!.release]),
        );
      // Pages need a browser, and are opened by `e2e/upgrade.spec.ts`.
      expect(items.flatMap(({ item, error }) => (item.kind === 'page' ? [] : (error ?? [])))).toEqual([]);
    },
  );

  it('practice links show the same problems, and their answers are still correct', () => {
    for (const { kind, seed, hash, answers } of fixture<PracticeFixture[]>(release, 'practice')) {
      const problem = generateProblem(kind, seed, protocols[problemKinds[kind].protocol]!);
      const results = problem.parts.map((part, i) => grade(part, answers[i]!).result);
      expect([problemHash(problem), results], `${kind}/${seed}`).toEqual([
        hash,
        answers.map(() => 'correct'),
      ]);
    }
  });

  it('SCORM state, a browser’s work and a results file keep their points and percentage in a new export', async () => {
    const items = new Map(Object.entries(teaching.assignmentStorage));
    vi.stubGlobal('localStorage', { getItem: (name: string) => items.get(name) ?? null });
    const lecture = parseLecture(teaching.lectureText).lecture!;
    const exported = await prepareLecture(lecture.id, await restoreLecture(lecture));
    const results = readResults(new TextEncoder().encode(teaching.resultsFile), 'results.json');
    if (typeof results === 'string') throw new Error(results);
    const totals = totalsOf(results.exercises);
    expect(`Results: ${totals.points} of ${totals.outOf}`).toBe(teaching.score);
    expect(totals).toMatchObject({ answered: 2, percent: Number(teaching.scorm['cmi.core.score.raw']) });
    for (const work of [
      readWork(teaching.scorm['cmi.suspend_data']!)!,
      readWork(results.work)!,
      browserStorage(lecture.id, results.student).read(),
    ])
      expect(totalsOf(scored((await assignmentFor(exported, work)).exercises, work))).toEqual(totals);
  });

  it('a class journal keeps its votes, and its room stays open', async () => {
    const { written, text, control, phone, polls } = fixture<JournalFixture>(release, 'class-journal');
    const folder = mkdtempSync(join(tmpdir(), 'parley-journal-'));
    writeFileSync(join(folder, 'journal'), text);
    const clock = vi.spyOn(Date, 'now').mockReturnValue(written + 1000);
    onTestFinished(() => {
      clock.mockRestore();
      rmSync(folder, { recursive: true });
    });
    const store = await openMemoryStore(join(folder, 'journal'), CLASS_LIMITS.records);
    const rooms = new Rooms(store, CLASS_LIMITS);
    expect((await rooms.results(control)).polls).toMatchObject(polls);
    const { code } = control;
    await rooms.join({ code, phone });
    await rooms.vote({ code, phone, vote: { poll: 'q2', round: 0, choices: [1], seq: 2 } });
    expect((await rooms.status(control)).tally!.counts[0]).toEqual([0, 2, 1]);
    await store.close();
  });

  it('a class journal that has expired leaves its totals', async () => {
    const { written, text, control, polls } = fixture<JournalFixture>(release, 'class-journal');
    const folder = mkdtempSync(join(tmpdir(), 'parley-journal-'));
    writeFileSync(join(folder, 'class.jsonl'), text);
    const clock = vi.spyOn(Date, 'now').mockReturnValue(written + 7 * 24 * 3_600_000);
    onTestFinished(() => {
      clock.mockRestore();
      rmSync(folder, { recursive: true });
    });
    await (await openMemoryStore(join(folder, 'class.jsonl'), CLASS_LIMITS.records)).close();
    const [name = ''] = readdirSync(join(folder, 'class-votes'));
    expect(name).toMatch(new RegExp(`^\\d{4}-\\d\\d-\\d\\d-${control.code}.csv$`));
    expect(readFileSync(join(folder, 'class-votes', name), 'utf8')).toBe(csvText(votesTable(polls)));
  });
});
