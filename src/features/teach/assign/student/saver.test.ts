import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { changedElements, type ScormValues } from '../../../../../tools/testing/moodle.ts';
import { mergedWork, NO_WORK, withKeys } from '../../../../stored/grades/scoring.ts';
import type { ScormApi } from './lms-record.ts';
import { createSaver } from './saver.ts';
import { lmsStorage } from './scorm.ts';

const exercises = withKeys(['a', 'b'].map((name, index) => ({ name, index, label: name, outOf: 1 })));

/** A visit to a Moodle that reports every commit as successful. */
async function visit({ allowsProbe = true } = {}) {
  const network = { onLine: true, carriesCommits: true, carriesProbes: allowsProbe };
  vi.stubGlobal('navigator', network);
  vi.stubGlobal('fetch', () =>
    network.carriesProbes ? Promise.resolve({ status: 200 }) : Promise.reject(new Error()),
  );
  const current: Record<string, string> = {};
  const changed = changedElements({});
  const seen = { stored: {} as ScormValues, isWarned: false };
  function request(): true {
    const sent = changed(current);
    if (network.carriesCommits) seen.stored = { ...seen.stored, ...sent };
    return true;
  }
  const api: ScormApi = {
    LMSInitialize: () => true,
    LMSGetLastError: () => 0,
    LMSGetValue: (element) => current[element] ?? '',
    LMSSetValue: (element, value) => (current[element] = value) === value,
    LMSCommit: request,
    LMSFinish: request,
  };
  const storage = lmsStorage(api);
  let work = NO_WORK;
  const saver = createSaver(
    storage,
    () => storage.write(work, exercises, work.entries.size === exercises.length),
    (hasFailed) => (seen.isWarned = hasFailed),
  );
  await vi.advanceTimersByTimeAsync(0);
  return {
    network,
    seen,
    saver,
    storage,
    grade: () => [seen.stored['cmi.core.score.raw'], seen.stored['cmi.core.lesson_status']],
    async answer(this: void, score: number) {
      const entries = new Map([[exercises[work.entries.size]!.key, { score, answers: ['x'] }]]);
      work = mergedWork(work, { entries });
      saver.save();
      await vi.advanceTimersByTimeAsync(0);
    },
  };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ['the browser is offline', true, { onLine: false, carriesProbes: false }],
  ['the Wi-Fi leads nowhere', true, { carriesProbes: false }],
  ['the browser is offline, in a player that allows no requests', false, { onLine: false }],
])('warns while %s, and then sends everything again', async (_, allowsProbe, outage) => {
  const { network, seen, saver, grade, answer } = await visit({ allowsProbe });
  await answer(1);
  expect([seen.isWarned, grade()]).toEqual([false, ['50', 'incomplete']]);
  const working = { ...network };
  Object.assign(network, outage, { carriesCommits: false });
  await answer(1);
  await vi.advanceTimersByTimeAsync(60_000);
  expect([seen.isWarned, saver.save(), await saver.saveAll()]).toEqual([true, false, false]);
  Object.assign(network, working);
  await vi.advanceTimersByTimeAsync(15_000);
  expect([seen.isWarned, grade()]).toEqual([false, ['100', 'completed']]);
});

it('sends a score that was lost unnoticed again on completion', async () => {
  const { network, grade, answer } = await visit();
  network.carriesCommits = false;
  await answer(1);
  network.carriesCommits = true;
  await answer(0);
  expect(grade()).toEqual(['50', 'completed']);
});

it.each([
  ['Exit', 'completed'],
  ['closing the page', 'incomplete'],
])('sends a last answer that was lost unnoticed again on %s', async (way, status) => {
  const { network, saver, storage, grade, answer } = await visit();
  await answer(1);
  network.carriesCommits = false;
  await answer(1);
  network.carriesCommits = true;
  if (way === 'Exit') await saver.saveAll();
  storage.close!(way !== 'Exit');
  expect(grade()).toEqual(['100', status]);
});

it('keeps warning if an earlier check succeeds after a later commit has failed', async () => {
  const results = [true, false];
  const onFailed = vi.fn();
  const remote = { isReachable: () => Promise.resolve(true), resendAll: vi.fn() };
  const saver = createSaver({ commit: () => results.shift()!, remote }, vi.fn(), onFailed);
  saver.save();
  saver.save();
  await vi.advanceTimersByTimeAsync(0);
  expect(onFailed.mock.calls).toEqual([[true]]);
});
