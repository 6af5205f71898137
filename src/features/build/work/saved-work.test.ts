import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { stubLocalStorage } from '../../../../tools/testing/local-storage.ts';
import {
  historyOf,
  importWork,
  isCleared,
  isHistory,
  isWork,
  keepVersions,
  saveWork,
  type Work,
  workIn,
} from './saved-work.ts';

const workOf = (code: string, changed: number, passed: readonly string[] = []): Work => ({
  code,
  changed,
  stage: 'a',
  passed,
  begun: [],
});
const codes = () => historyOf('raft').map(({ code }) => code);
beforeEach(() => void stubLocalStorage());
afterEach(() => vi.unstubAllGlobals());

it('accepts only records whose every field has the right type', () => {
  const [work, version] = [
    { ...workOf('x', 1), partial: ['b'] },
    { code: 'x', when: 1, why: '' },
  ];
  expect([isWork(work), isHistory([version])]).toEqual([true, true]);
  expect(Object.keys(work).filter((key) => isWork({ ...work, [key]: [1] }))).toEqual([]);
  expect(Object.keys(version).filter((key) => isHistory([version, { ...version, [key]: null }]))).toEqual([]);
  expect(['a', 'b', 'c'].map((stage) => isCleared({ passed: ['a'], partial: ['b'] }, stage))).toEqual([
    true,
    true,
    false,
  ]);
});

it('keeps stored code in the history only if it was changed elsewhere, and never forgets a passed stage', () => {
  saveWork('raft', workOf('first', 1, ['a']), undefined, '');
  saveWork('raft', workOf('edited', 2), 'first', '');
  saveWork('raft', workOf('edited', 3), 'first', '');
  saveWork('raft', workOf('other tab', 4, ['b']), 'first', 'Conflict');
  expect(historyOf('raft')).toEqual([{ code: 'edited', when: 3, why: 'Conflict' }]);
  expect(workIn('raft')).toEqual(workOf('other tab', 4, ['a', 'b']));
});

it('makes the newer code current on import, and keeps the other', () => {
  saveWork('raft', workOf('mine', 5), undefined, '');
  importWork('raft', workOf('older', 4, ['a']), []);
  expect(workIn('raft')).toMatchObject({ code: 'mine', passed: ['a'] });
  importWork('raft', workOf('newer', 6), [{ code: 'oldest', when: 1, why: '' }]);
  expect([workIn('raft')!.code, codes()]).toEqual(['newer', ['mine', 'older', 'oldest']]);
});

it('keeps the fifty newest distinct versions, and the newest however long it is', () => {
  keepVersions(
    'raft',
    Array.from({ length: 120 }, (_, when) => ({ code: String(when >> 1), when, why: '' })),
  );
  expect(historyOf('raft').map(({ when }) => when)).toEqual(
    Array.from({ length: 50 }, (_, i) => 119 - 2 * i),
  );
  keepVersions('raft', [{ code: 'x'.repeat(500_001), when: 200, why: '' }]);
  expect(historyOf('raft').map(({ when }) => when)).toEqual([200]);
});
