import { expect, it } from 'vitest';
import { join } from '../../../node/files/paths.ts';
import { LIMITS } from '../logic/sandbox/limits.ts';
import { folderWith } from '../../../../tools/testing/command-line.ts';
import { declaredBy, isExercise, noSuchExercise, readSource } from './exercise-file.ts';

const fileWith = (text: string) => join(folderWith({ 'a.ts': text }), 'a.ts');

it('finds the declaration, also with a type or in UTF-16, but not in a comment', () => {
  const line = "export const exercise: string = 'raft';";
  expect([line, [...line].join('\0'), `// ${line}`].map((text) => declaredBy(fileWith(text)))).toEqual([
    'raft',
    'raft',
    undefined,
  ]);
  expect(['raft', 'toString', undefined].map(isExercise)).toEqual([true, false, false]);
  expect(noSuchExercise('rafts')).toMatch(/did you mean .?raft/i);
});

it('reads a file up to the limit, and says why it cannot read another', () => {
  expect(readSource(fileWith('x'.repeat(LIMITS.source * 3))).ok).toBe(true);
  expect(
    [fileWith('x'.repeat(LIMITS.source * 3 + 1)), fileWith(' \n'), `${fileWith('')}.gone`].map(readSource),
  ).toEqual(
    ['the limit is', 'is empty', 'could not be read'].map((why) => ({
      ok: false,
      why: expect.stringContaining(why) as string,
    })),
  );
});
