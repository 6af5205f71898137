import { describe, expect, it } from 'vitest';
import { changedElements, moodleGrade, type ScormValues } from '../../../../../tools/testing/moodle.ts';
import { type StudentWork, withKeys } from '../../../../stored/grades/scoring.ts';
import type { ScormApi } from './lms-record.ts';
import { lmsStorage } from './scorm.ts';

const exercises = withKeys(['a', 'b', 'c'].map((name, index) => ({ name, index, label: name, outOf: 1 })));

const workWith = (scores: readonly number[]): StudentWork => ({
  item: 'item',
  stop: scores.length,
  entries: new Map(scores.map((score, i) => [exercises[i]!.key, { score, answers: ['x'] }])),
});
const percentOf = (scores: readonly number[]): number =>
  Number(((100 * scores.filter(Boolean).length) / exercises.length).toFixed(2));

const OUTCOMES = ['stored', 'request lost', 'reply lost'] as const;
type Outcome = (typeof OUTCOMES)[number];

const schedules = (length: number): readonly (readonly Outcome[])[] =>
  length === 0 ? [[]] : schedules(length - 1).flatMap((rest) => OUTCOMES.map((first) => [first, ...rest]));

/** A session whose requests have these outcomes, and succeed afterwards. `history` has the record after each request. */
function moodle(outcomes: readonly Outcome[], initial: ScormValues = {}) {
  const history = [initial];
  const current = { ...initial };
  const changed = changedElements(initial);
  const stored = (): ScormValues => history.at(-1)!;
  function request(): boolean {
    const outcome = outcomes[history.length - 1] ?? 'stored';
    const { 'cmi.core.session_time': _, ...sent } = changed(current);
    history.push({ ...stored(), ...(outcome !== 'request lost' && sent) });
    return outcome === 'stored';
  }
  const api: ScormApi = {
    LMSInitialize: () => true,
    LMSGetLastError: () => 0,
    LMSGetValue: (element) => current[element] ?? '',
    LMSSetValue(element, value) {
      if (element.includes('.score.') && !(Number(value) >= 0 && Number(value) <= 100)) return false;
      current[element] = value;
      return true;
    },
    LMSCommit: request,
    LMSFinish: request,
  };
  return { storage: lmsStorage(api, () => Promise.resolve(true)), history, stored };
}

/** The record that an LMS without failures holds after these answers. */
function cleanRecord(scores: readonly number[]): ScormValues {
  const { storage, stored } = moodle([]);
  storage.write(workWith(scores), exercises, scores.length === exercises.length);
  storage.commit();
  return stored();
}

describe.each([[[1, 0, 1]], [[1, 1, 1]], [[0, 0, 0]]])('answers that score %j in Moodle', (scores) => {
  const final = cleanRecord(scores);

  /** Answers each question, and then retries until the warning clears. */
  function play(outcomes: readonly Outcome[]) {
    const lms = moodle(outcomes);
    const confirmed: (readonly [held: ScormValues, answered: number])[] = [];
    for (let n = 1; confirmed.at(-1)?.[1] !== scores.length; n = Math.min(n + 1, scores.length)) {
      lms.storage.write(workWith(scores.slice(0, n)), exercises, n === scores.length);
      if (lms.storage.commit()) confirmed.push([lms.stored(), n]);
    }
    return { ...lms, confirmed };
  }

  it('are stored exactly whenever a commit is reported as successful, whichever requests fail', () => {
    expect(final).toMatchObject({
      'cmi.core.score.raw': String(percentOf(scores)),
      'cmi.core.lesson_status': 'completed',
      'cmi.core.exit': 'suspend',
    });
    const clean = [0, 1, 2, 3].map((n) => cleanRecord(scores.slice(0, n)));
    for (const outcomes of schedules(6))
      for (const [held, answered] of play(outcomes).confirmed)
        expect(held, outcomes.join()).toEqual(clean[answered]);
  });

  it('never leave a wrong or lower grade, wherever a resend is interrupted', () => {
    const earned = [0, 1, 2, 3].map((n) => percentOf(scores.slice(0, n)));
    for (const outcomes of schedules(6)) {
      const { history } = play(outcomes);
      const grades = history.map(moodleGrade);
      expect(grades, outcomes.join()).toEqual(grades.toSorted((a, b) => a - b));
      expect(earned).toEqual(expect.arrayContaining(grades));
      // A finished attempt reopens read-only, so it must already be exact.
      for (const held of history)
        if (/completed|passed|failed/.test(held['cmi.core.lesson_status'] ?? ''))
          expect(held['cmi.core.score.raw']).toBe(final['cmi.core.score.raw']);
    }
  });

  it('are completed by the next visit if only the placeholders arrived', () => {
    const first = moodle(['stored', 'request lost', 'request lost']);
    first.storage.write(workWith(scores), exercises, true);
    expect([first.storage.commit(), first.storage.commit()]).toEqual([false, false]);
    const { storage, stored } = moodle([], first.stored());
    expect(storage.read()).toEqual(workWith(scores));
    storage.write(storage.read(), exercises, true);
    expect([storage.commit(), stored()]).toEqual([true, final]);
  });

  it.each([1, 2, 3])('arrive when the session ends after %i failed requests', (failures) => {
    const { storage, stored, history } = moodle(Array.from({ length: failures }, () => 'request lost'));
    storage.write(workWith(scores), exercises, true);
    while (history.length <= Math.min(failures, 2)) storage.commit();
    storage.close!(true);
    expect(stored()).toEqual(final);
  });

  it('stay completed when a later save fails', () => {
    const { storage, history } = moodle(['request lost'], final);
    storage.write({ ...workWith(scores), stop: 9 }, exercises, true);
    expect([storage.commit(), storage.commit()]).toEqual([false, true]);
    for (const held of history)
      expect(held).toMatchObject({
        'cmi.core.lesson_status': 'completed',
        'cmi.core.score.raw': final['cmi.core.score.raw'],
      });
  });
});
